import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import { sshReceivePack } from "../../../../../src/grpc/services/ssh/ssh-receive-pack.ts";
import type { SSHReceivePackRequest__Output } from "../../../../../src/proto/gen/gitaly/SSHReceivePackRequest.ts";
import type { SSHReceivePackResponse } from "../../../../../src/proto/gen/gitaly/SSHReceivePackResponse.ts";
import { fakePushGit, pushOfCreation } from "../../../../support/git/fake-push.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const first: SSHReceivePackRequest__Output = {
  ...{ repository: repositoryMessage("a.git"), stdin: Buffer.alloc(0), glId: "key-1", glRepository: "", glUsername: "ann" },
  ...{ gitProtocol: "", gitConfigOptions: [] },
};

async function* stream(...messages: SSHReceivePackRequest__Output[]) {
  yield* messages;
}

const said = (text: string | Buffer) => ({ ...first, stdin: Buffer.from(text) });

function fixtureWith(receivePack = fakePushGit().receivePack): ServicesFixture {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git = { ...fakePushGit(), advertise: () => [Buffer.from("refs")], receivePack };
  return fixture;
}

test("a push gets the refs first, and its user's name is on what it writes", async () => {
  const fixture = fixtureWith();
  // The client waits for the report without ending its stream.
  const requests = async function* () {
    yield* stream(first, said(pushOfCreation.subarray(0, 50)), said(pushOfCreation.subarray(50)));
    await new Promise(() => {});
  };
  const answer = await collect(sshReceivePack(fixture.deps)(requests(), fixture.call()));
  expect(answer.map(({ stdout }) => String(stdout))).toEqual(["refs", "000eunpack ok\n0014ok refs/heads/a\n0000"]);
  expect(fixture.published).toMatchObject([{ path: "a.git", actor: "ann" }]);
  expect(fixture.openLeases).toBe(0);
});

test("a client that only reads the refs begins no write", async () => {
  const fixture = fixtureWith(() => {
    throw new Error("not expected");
  });
  expect(await collect(sshReceivePack(fixture.deps)(stream(first), fixture.call()))).toHaveLength(1);
  expect(fixture.openLeases).toBe(0);
});

test.each([
  [{ clientText: "protocol error: expected old/new/ref, got 'x'" }, "internal", "cmd wait: exit status 128"],
  [{ clientText: "the remote end hung up unexpectedly" }, "cancelled", "user canceled the push"],
])("nonsense ends the push with %j, and the exit status comes before the error", async (fields, code, message) => {
  const fixture = fixtureWith(() => {
    throw new CodedError("protocol_error", "nonsense", fields);
  });
  const answer: SSHReceivePackResponse[] = [];
  const reading = (async () => {
    for await (const response of sshReceivePack(fixture.deps)(stream(first, said("x")), fixture.call())) answer.push(response);
  })();
  await expect(reading).rejects.toMatchObject({ code, message });
  expect(answer.slice(1)).toEqual([{ stderr: Buffer.from(`fatal: ${fields.clientText}\n`) }, { exitStatus: { value: 128 } }]);
});

test.each([
  ["data in the first message", { stdin: Buffer.from("x") }, "non-empty data in first request"],
  ["no user", { glId: "" }, "empty GlId"],
  ["no repository", { repository: null }, "repository not set"],
])("%s is an invalid argument", async (_, wrong, message) => {
  const fixture = new ServicesFixture();
  const answer = collect(sshReceivePack(fixture.deps)(stream({ ...first, ...wrong }), fixture.call()));
  await expect(answer).rejects.toMatchObject({ code: "invalid_argument", message });
});
