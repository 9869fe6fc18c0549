import { expect, test } from "vitest";
import { CodedError, neverAborted, sharedAbortController } from "../../../src/base/index.ts";
import { UseLog, type UseLogDeps } from "../../../src/maintenance/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";

function scene(publish: UseLogDeps["publish"] = async () => {}) {
  const clock = new SimClock();
  return { clock, log: new UseLog({ publish, clock, random: simRandom(1), logger: silentLogger }) };
}

test("the last used repository comes first, and the log forgets the oldest beyond 10,000", () => {
  const { log } = scene();
  for (const path of ["a", "b", "c", "a"]) log.note(path);
  expect(log.recent()).toEqual(["a", "c", "b"]);
  for (let i = 0; i < 9999; i++) log.note(`${i}`);
  expect(log.recent()).toHaveLength(10_000);
  expect(log.recent().slice(-2)).toEqual(["0", "a"]);
});

test("a use is published once in an hour, and again after a failure", async () => {
  const published: string[][] = [];
  let down = true;
  const { clock, log } = scene(async (paths) => {
    if (down) throw new CodedError("database_unavailable", "down");
    published.push([...paths]);
  });
  const stop = sharedAbortController();
  const running = log.task.run(stop.signal);
  log.note("a");
  await expect(log.publish(neverAborted)).rejects.toMatchObject({ code: "database_unavailable" });
  down = false;
  await clock.advance(90_000);
  expect(published).toEqual([["a"]]);
  log.note("b");
  for (let minute = 0; minute < 50; minute++) {
    log.note("a");
    await clock.advance(60_000);
  }
  expect(published).toEqual([["a"], ["b"]]);
  log.note("a");
  await clock.advance(15 * 60_000);
  expect(published).toEqual([["a"], ["b"], ["a"]]);
  stop.abort();
  await running;
});
