import { expect, test } from "vitest";
import { CacheWatch } from "../../../../src/cluster/health/cache-watch.ts";
import { NodeStatus } from "../../../../src/cluster/node-status.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { deferred } from "../../../support/base/deferred.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";

test("a full cache and a frozen disk both show in the status, and a frozen disk gets one check at a time", async () => {
  const clock = new SimClock();
  const status = new NodeStatus();
  const stop = new AbortController();
  const thawed = deferred();
  let checks = 0;
  const trouble = async () => (++checks === 1 ? "no room" : checks === 2 ? "" : await thawed.promise.then(() => ""));
  const running = new CacheWatch({ clock, random: noJitter, status, logger: silentLogger, probe: trouble }).task.run(stop.signal);
  await clock.advance(4000);
  expect(status.cacheError).toBe("no room");
  await clock.advance(16_000);
  expect(status.cacheError).toBe("");
  await clock.advance(60_000);
  expect([status.cacheError, checks]).toEqual([expect.stringContaining("does not respond"), 3]);
  thawed.resolve();
  await clock.advance(4000);
  expect(status.cacheError).toBe("");
  stop.abort();
  await running;
});
