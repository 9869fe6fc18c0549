import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import { sshUploadPackWithSidechannel } from "../../../../../src/grpc/services/ssh/ssh-upload-pack-with-sidechannel.ts";
import { callWithSidechannel } from "../../../../support/grpc/fake-sidechannel.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const request = { repository: repositoryMessage("a.git"), gitConfigOptions: [], gitProtocol: "" };

function fixtureWith(git: ServicesFixture["git"]): ServicesFixture {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git = { advertise: () => [Buffer.from("refs")], ...git };
  return fixture;
}

test("what git writes comes in bands, and the response counts what the client has said", async () => {
  const fixture = fixtureWith({
    negotiatedFetch: async function* (_view, stdin) {
      for await (const _chunk of stdin);
      yield { to: "stderr", bytes: Buffer.from("counting") };
      yield { to: "stdout", bytes: Buffer.from("PACK") };
    },
  });
  const scene = callWithSidechannel(fixture.call(), "0011want 1 a b c\n", "0000", "0009done\n");
  const response = await sshUploadPackWithSidechannel(fixture.deps)(request, scene.call);
  expect(scene.sent).toEqual(["0009\x01refs", "000d\x02counting", "0009\x01PACK"]);
  expect(scene.isEnded).toBe(true);
  expect(response.packfileNegotiationStatistics).toMatchObject({ packets: 2, caps: ["a", "b", "c"], wants: 1 });
  expect(fixture.openLeases).toBe(0);
});

test.each([
  ["fatal: not our ref", "internal", 'running upload-pack: cmd wait: exit status 128, stderr: "fatal: not our ref\\n"'],
  ["fatal: the remote end hung up unexpectedly", "cancelled", "running upload-pack: user canceled the request"],
])("if git ends with %j, the call fails in Gitaly's words once the client has everything", async (stderr, code, message) => {
  const fixture = fixtureWith({
    // biome-ignore lint/correctness/useYield: it fails at once
    negotiatedFetch: async function* () {
      throw new CodedError("git_failed", "git command failed", { exitCode: 128, stderr });
    },
  });
  const scene = callWithSidechannel(fixture.call());
  await expect(sshUploadPackWithSidechannel(fixture.deps)(request, scene.call)).rejects.toMatchObject({ code, message });
  expect(scene.isEnded).toBe(true);
});

test("a client that does not say what it wants is sent away after ten minutes", async () => {
  const fixture = fixtureWith({
    negotiatedFetch: async function* (_view, stdin) {
      for await (const bytes of stdin) yield { to: "stdout", bytes };
    },
  });
  let fire = () => {};
  let waitedMs = 0;
  const { clock } = fixture;
  fixture.clock = {
    ...{ now: () => clock.now(), monotonic: () => clock.monotonic(), sleep: (ms, signal) => clock.sleep(ms, signal) },
    timer: (ms, fn) => {
      [waitedMs, fire] = [ms, fn];
      return { [Symbol.dispose]: () => {} };
    },
  };
  const scene = callWithSidechannel(fixture.call());
  const silent = {
    ...(await scene.call.openSidechannel()),
    requests: { [Symbol.asyncIterator]: () => ({ next: () => new Promise<never>(() => {}) }) },
  };
  const answer = sshUploadPackWithSidechannel(fixture.deps)(request, { ...scene.call, openSidechannel: async () => silent });
  await expect.poll(() => scene.sent.length).toBe(1);
  fire();
  await expect(answer).rejects.toMatchObject({ code: "deadline_exceeded" });
  expect(waitedMs).toBe(600_000);
  expect(fixture.openLeases).toBe(0);
});
