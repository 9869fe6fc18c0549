import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { BackgroundJobs } from "../../../src/lfs/background-jobs.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

test("a client that waits too long is asked to come back, and then learns how the work ended", async () => {
  const clock = new SimClock();
  await using work = new BackgroundJobs({ maxWaitMs: 20_000 }, { clock });
  const end = deferred();
  const run = async () => {
    await end.promise;
    throw new Error("disk full");
  };
  expect(work.start("a", run)).toBe(true);
  expect(work.start("a", () => Promise.reject(new Error("not started")))).toBe(false);
  const early = work.join("a", neverAborted).catch((error: unknown) => error);
  await clock.advance(20_000);
  expect(await early).toMatchObject({ code: "limit_exceeded", fields: { busy: true }, retryAfterMs: 5000 });
  end.resolve();
  await clock.advance(1);
  await expect(work.join("a", neverAborted)).rejects.toThrow("disk full");
  expect(await work.join("a", neverAborted)).toBe(false);
});

test("work goes on when its client leaves, and ends when the node stops", async () => {
  const work = new BackgroundJobs({ maxWaitMs: 20_000 }, { clock: new SimClock() });
  const client = new AbortController();
  const stopped = deferred();
  let hasStopped = false;
  work.start("a", async (signal) => {
    signal.addEventListener("abort", () => stopped.resolve());
    await stopped.promise;
    hasStopped = true;
  });
  const waiting = work.join("a", client.signal);
  client.abort(new Error("left"));
  await expect(waiting).rejects.toThrow("left");
  expect(hasStopped).toBe(false);
  await work[Symbol.asyncDispose]();
  expect(hasStopped).toBe(true);
});
