import { expect, test } from "vitest";
import { sshUploadArchive } from "../../../../../src/grpc/services/ssh/ssh-upload-archive.ts";
import type { SSHUploadArchiveRequest__Output } from "../../../../../src/proto/gen/gitaly/SSHUploadArchiveRequest.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const first: SSHUploadArchiveRequest__Output = { repository: repositoryMessage("a.git"), stdin: Buffer.alloc(0) };

async function* stream(...texts: string[]) {
  yield first;
  for (const text of texts) yield { ...first, stdin: Buffer.from(text) };
}

const argument = (text: string) => `${(text.length + 13).toString(16).padStart(4, "0")}argument ${text}`;

function fixtureWith(): ServicesFixture {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git.uploadArchive = async function* (_view, request) {
    yield { to: "stdout", bytes: request };
  };
  return fixture;
}

test("git gets the whole request, and the exit status comes last", async () => {
  const fixture = fixtureWith();
  const text = argument("--format=zip") + argument("main");
  const answer = await collect(sshUploadArchive(fixture.deps)(stream(text.slice(0, 9), text.slice(9), "0000"), fixture.call()));
  expect(answer).toEqual([{ stdout: Buffer.from(`${text}0000`) }, { exitStatus: { value: 0 } }]);
  expect(fixture.openLeases).toBe(0);
});

test.each([["--format=tar.xz"], ["--fo=evil"], ["--format", "evil"], ["--f", "evil"]])(
  "the arguments %j %j name a format that no one but git may make",
  async (...texts) => {
    const fixture = fixtureWith();
    const answer = collect(sshUploadArchive(fixture.deps)(stream(...texts.map(argument), "0000"), fixture.call()));
    await expect(answer).rejects.toMatchObject({ code: "invalid_argument" });
  },
);

test("data in the first message is an invalid argument", async () => {
  const fixture = fixtureWith();
  const requests = (async function* () {
    yield { ...first, stdin: Buffer.from("x") };
  })();
  const answer = collect(sshUploadArchive(fixture.deps)(requests, fixture.call()));
  await expect(answer).rejects.toMatchObject({ code: "invalid_argument", message: "non-empty stdin in first request" });
});
