import { expect, test } from "vitest";
import { CodedError, neverAborted, sharedAbortController } from "../../../src/base/index.ts";
import { type WarmedRepository, Warmer, type WarmerDeps, type WarmerOptions } from "../../../src/maintenance/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

function warmer(fetch: WarmerDeps["fetch"], options: Partial<WarmerOptions> = {}) {
  const clock = new SimClock();
  const metrics = createMetrics();
  return {
    clock,
    metrics,
    warmer: new Warmer({ maxParallel: 2, bytesPerSecond: 0, maxBytes: 1e9, ...options }, { fetch, clock, metrics, logger: silentLogger }),
  };
}

async function all(results: AsyncIterable<WarmedRepository>): Promise<WarmedRepository[]> {
  const found: WarmedRepository[] = [];
  for await (const result of results) found.push(result);
  return found;
}

test("repositories are fetched in their order, as many at once as permitted, and one that fails does not stop the others", async () => {
  const begun: string[] = [];
  const gates = new Map(["a", "b", "c", "d"].map((path) => [path, deferred()]));
  const { warmer: subject, metrics } = warmer(async (path) => {
    begun.push(path);
    await gates.get(path)?.promise;
    if (path === "b") throw new CodedError("repository_not_found", "repository not found");
    return path === "c" ? 0 : 7;
  });
  const done = all(subject.warm(["a", "b", "c", "d"], neverAborted));
  await new Promise(setImmediate);
  expect(begun).toEqual(["a", "b"]);
  gates.get("b")?.resolve();
  await new Promise(setImmediate);
  expect(begun).toEqual(["a", "b", "c"]);
  for (const gate of gates.values()) gate.resolve();
  expect(await done).toEqual([
    { relativePath: "a", fetchedBytes: 7, problem: "" },
    { relativePath: "b", fetchedBytes: 0, problem: "repository not found" },
    { relativePath: "c", fetchedBytes: 0, problem: "" },
    { relativePath: "d", fetchedBytes: 7, problem: "" },
  ]);
  const page = await metrics.expose();
  for (const count of ['{result="fetched"} 2', '{result="present"} 1', '{result="failed"} 1']) expect(page).toContain(count);
});

test("the average speed stays below the limit, also if two callers ask", async () => {
  const startedMs: number[] = [];
  const { warmer: subject, clock } = warmer(
    async () => {
      startedMs.push(clock.monotonic());
      return 1000;
    },
    { bytesPerSecond: 500, maxParallel: 1 },
  );
  const both = Promise.all([all(subject.warm(["a", "b"], neverAborted)), all(subject.warm(["c"], neverAborted))]);
  await clock.until(both);
  expect(startedMs).toEqual([0, 2000, 4000]);
});

test("when the caller gives up, what runs is cancelled and nothing else begins", async () => {
  const begun: string[] = [];
  const { warmer: subject } = warmer((path, signal) => {
    begun.push(path);
    return new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  });
  const stop = sharedAbortController();
  const done = all(subject.warm(["a", "b", "c"], stop.signal));
  await new Promise(setImmediate);
  stop.abort(new CodedError("cancelled", "enough"));
  await expect(done).rejects.toMatchObject({ message: "enough" });
  expect(begun).toEqual(["a", "b"]);
});

test("one caller gets only so many bytes, and another one gets as many again", async () => {
  const { warmer: subject } = warmer(async () => 60, { maxBytes: 100, maxParallel: 1 });
  for (let round = 0; round < 2; round++) {
    const results = await all(subject.warm(["a", "b", "c"], neverAborted));
    expect(results.map(({ fetchedBytes }) => fetchedBytes)).toEqual([60, 60, 0]);
    expect(results[2]?.problem).toContain("cache budget");
  }
});

test("a node that shuts down ends what it fetches and takes nothing more", async () => {
  const { warmer: subject } = warmer(
    (_, signal) => new Promise((_resolve, reject) => signal.addEventListener("abort", () => reject(signal.reason))),
  );
  const running = all(subject.warm(["a"], neverAborted));
  await new Promise(setImmediate);
  subject.close();
  await expect(running).rejects.toMatchObject({ code: "node_unavailable" });
  await expect(all(subject.warm(["b"], neverAborted))).rejects.toMatchObject({ code: "node_unavailable" });
});

test("only a strict budget limits each fetch to what is left of it", async () => {
  const limits: number[] = [];
  const fetch: WarmerDeps["fetch"] = async (_path, _signal, maxBytes) => {
    limits.push(maxBytes);
    return 60;
  };
  const { warmer: subject } = warmer(fetch, { maxBytes: 100, maxParallel: 1 });
  for (const strictBudget of [true, false]) await all(subject.warm(["a", "b"], neverAborted, { strictBudget }));
  expect(limits).toEqual([100, 40, Infinity, Infinity]);
});
