import { expect, test } from "vitest";
import { abortable, CodedError } from "../../../src/base/index.ts";
import { reportWrite } from "../../../src/cluster/index.ts";
import { StandbyNotifier } from "../../../src/maintenance/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { packFiles } from "../../support/cache/cache-fixture.ts";
import { FakeRepositoryStorage } from "../../support/storage/fake-repository-storage.ts";

function setUp(respond: (node: string, signal: AbortSignal) => Promise<void> = async () => {}) {
  const [clock, storage, metrics] = [new SimClock(), new FakeRepositoryStorage(), createMetrics()];
  const standbys = ["n2", "n3"];
  const problems = new Map<string, string>();
  const requests: { readonly node: string; readonly paths: readonly string[] }[] = [];
  const notifier = new StandbyNotifier({
    ...{ clock, metrics, random: simRandom(1), logger: silentLogger },
    standbysOf: () => standbys,
    async *warmOn(node, paths, signal) {
      requests.push({ node, paths });
      await respond(node, signal);
      for (const relativePath of paths) yield { relativePath, problem: problems.get(relativePath) ?? "" };
    },
  });
  const write = async (path: string, packs = [packFiles(path)]) => {
    const previous = await storage.newest(path);
    const generation = storage.commit(path, { packs });
    reportWrite(notifier, generation, previous);
    return generation;
  };
  return {
    ...{ clock, standbys, problems, notifier, write },
    sentTo: (name: string) => requests.filter(({ node }) => node === name).map(({ paths }) => paths),
    dropped: async () => Number(/result="dropped"} (\d+)/.exec(await metrics.expose())?.[1] ?? 0),
    [Symbol.asyncDispose]: () => notifier[Symbol.asyncDispose](),
  };
}

test("the pushes of one second cost one request for each standby, and idle repositories cost nothing", async () => {
  await using scene = setUp();
  for (let i = 0; i < 50; i++) await scene.write(`${i % 2}.git`);
  await scene.clock.advance(3_600_000);
  expect([scene.sentTo("n2"), scene.sentTo("n3")]).toEqual([[["0.git", "1.git"]], [["0.git", "1.git"]]]);
  expect(scene.clock.pending).toBe(0);
});

test("nothing is sent for a write that adds no file, or for a repository that was removed since", async () => {
  await using scene = setUp();
  const pushed = await scene.write("a.git");
  reportWrite(scene.notifier, { ...pushed, state: "deleted", packs: [] }, pushed);
  await scene.write("a.git", []);
  await scene.clock.advance(60_000);
  expect(scene.sentTo("n2")).toEqual([]);
});

test("a slow standby gets one request at a time for a repository, delays no other, and then hears of what changed meanwhile", async () => {
  const gate = deferred();
  await using scene = setUp(async (node, signal) => (node === "n2" ? await abortable(gate.promise, signal) : undefined));
  for (let i = 0; i < 5; i++) {
    await scene.write("a.git");
    await scene.clock.advance(2000);
  }
  expect([scene.sentTo("n2").length, scene.sentTo("n3").length]).toEqual([1, 5]);
  gate.resolve();
  await scene.clock.advance(1);
  await scene.clock.advance(60_000);
  expect(scene.sentTo("n2")).toEqual([["a.git"], ["a.git"]]);
});

test("requests and queues are bounded", async () => {
  await using scene = setUp();
  scene.standbys.pop();
  for (let i = 0; i < 10_005; i++) scene.notifier.noteChange(`${i}.git`);
  await scene.clock.advance(60_000);
  expect(scene.sentTo("n2").map((paths) => paths.length)).toEqual(Array(100).fill(100));
  expect(await scene.dropped()).toBe(5);
});

test.each([
  ["is unreachable", "node_unavailable", 6],
  ["does not implement the RPC", "not_built_yet", 1],
] as const)("a standby that %s (%s) gets %i attempts", async (_, code, attempts) => {
  await using scene = setUp(async (node) => {
    if (node === "n2") throw new CodedError(code, "refused");
  });
  await scene.write("a.git");
  await scene.clock.advance(600_000);
  expect([scene.sentTo("n2").length, scene.sentTo("n3").length, await scene.dropped()]).toEqual([attempts, 1, 1]);
});

test("the retries end when the standby leaves the ring", async () => {
  await using scene = setUp(() => Promise.reject(new CodedError("node_unavailable", "refused")));
  await scene.write("a.git");
  await scene.clock.advance(1500);
  scene.standbys.shift();
  await scene.clock.advance(600_000);
  expect(scene.sentTo("n2")).toHaveLength(1);
});

test("a prefetch that fails is retried alone, and counts as dropped in the end", async () => {
  await using scene = setUp();
  scene.standbys.pop();
  scene.problems.set("a.git", "the disk is full");
  for (const path of ["a.git", "b.git"]) await scene.write(path);
  await scene.clock.advance(600_000);
  expect(scene.sentTo("n2")).toEqual([["a.git", "b.git"], ...Array(5).fill(["a.git"])]);
  expect([await scene.dropped(), scene.clock.pending]).toEqual([1, 0]);
});

test("slow repositories delay no others, up to four requests at a time", async () => {
  await using scene = setUp((_, signal) => abortable(deferred().promise, signal));
  for (let i = 0; i < 6; i++) {
    await scene.write(`${i}.git`);
    await scene.clock.advance(2000);
  }
  expect(scene.sentTo("n2")).toEqual([["0.git"], ["1.git"], ["2.git"], ["3.git"]]);
});
