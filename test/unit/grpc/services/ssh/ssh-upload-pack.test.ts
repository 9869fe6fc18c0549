import { expect, test } from "vitest";
import { sshUploadPack } from "../../../../../src/grpc/services/ssh/ssh-upload-pack.ts";
import type { SSHUploadPackRequest__Output } from "../../../../../src/proto/gen/gitaly/SSHUploadPackRequest.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const first: SSHUploadPackRequest__Output = {
  ...{ repository: repositoryMessage("a.git"), stdin: Buffer.alloc(0), gitConfigOptions: [], gitProtocol: "version=2" },
};

async function* stream(...messages: SSHUploadPackRequest__Output[]) {
  yield* messages;
}

const said = (text: string) => ({ ...first, stdin: Buffer.from(text) });

test("in protocol version 2, each request is answered for itself until the client has finished", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git = {
    advertise: (_view, _service, _protocol, options) => [Buffer.from(`refs ${options?.staysOpen}`)],
    uploadPack: async function* (_view, body) {
      yield Buffer.concat([Buffer.from("<"), ...(await collect(body)), Buffer.from(">")]);
    },
  };
  const requests = stream(first, said("0006l"), said("s00000006f"), said("100010005x0000"), said("0000"));
  const answer = await collect(sshUploadPack(fixture.deps)(requests, fixture.call()));
  expect(answer.map(({ stdout }) => String(stdout))).toEqual(["refs true", "<0006ls0000>", "<0006f100010005x0000>"]);
  expect(fixture.openLeases).toBe(0);
});

test("long answers come in messages of at most 128 KiB", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git = { advertise: () => [Buffer.alloc(300_000)] };
  const answer = await collect(sshUploadPack(fixture.deps)(stream(first), fixture.call()));
  expect(answer.map(({ stdout }) => stdout?.length)).toEqual([131_072, 131_072, 37_856]);
});

test.each([
  ["data in the first message", { stdin: Buffer.from("x") }, "non-empty stdin in first request"],
  ["no repository", { repository: null }, "repository not set"],
  ["an option for git", { gitConfigOptions: ["core.hooksPath=/tmp"] }, "git_config_options: core.hookspath is not supported here"],
])("%s is an invalid argument", async (_, wrong, message) => {
  const fixture = new ServicesFixture();
  const answer = collect(sshUploadPack(fixture.deps)(stream({ ...first, ...wrong }), fixture.call()));
  await expect(answer).rejects.toMatchObject({ code: "invalid_argument", message });
});
