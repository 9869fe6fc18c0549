import { expect, test } from "vitest";
import { CodedError, deferred, neverAborted } from "../../../src/base/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { PeriodicTask, TaskMonitor, TaskTracker } from "../../../src/tasks/index.ts";
import { settle } from "../../support/base/settle.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter, simRandom } from "../../support/base/sim-random.ts";

/** A task that runs every second, and does what `scene.work` says. */
function start(options: Partial<ConstructorParameters<typeof PeriodicTask>[0]> = {}, random = noJitter) {
  const clock = new SimClock();
  const metrics = createMetrics();
  const tasks = new TaskMonitor({ clock, metrics });
  const log: string[] = [];
  const note = (level: string) => (message: string) => void log.push(`${level}: ${message}`);
  const logger = { ...silentLogger, info: note("info"), warn: note("warn"), error: note("error") };
  const scene = { runs: [] as number[], work: (_signal: AbortSignal): Promise<void> | void => {} };
  const work = (signal: AbortSignal) => {
    scene.runs.push(clock.monotonic());
    return scene.work(signal);
  };
  const task = new PeriodicTask({ name: "sweep", intervalMs: 1000, work, ...options }, { clock, random, logger, tasks });
  const stop = new AbortController();
  return Object.assign(scene, { clock, metrics, tasks, log, task, stop, stopped: task.run(stop.signal) });
}

const fail =
  (message: string, fields = {}) =>
  () =>
    Promise.reject(new CodedError("store_unavailable", message, fields));

test("the interval counts from the end of a run, so runs never overlap", async () => {
  const scene = start({ firstDelayMs: 0 });
  scene.work = (signal) => scene.clock.sleep(2500, signal);
  await scene.clock.advance(8000);
  expect(scene.runs).toEqual([0, 3500, 7000]);
});

test.each([
  [undefined, 900, 1100],
  [0.5, 500, 1500],
])("with jitter %s the pauses spread from %d to %d ms", async (jitter, minMs, maxMs) => {
  const { clock, runs } = start(jitter === undefined ? {} : { jitter }, simRandom(1));
  await clock.advance(300_000);
  const pauses = runs.map((atMs, i) => atMs - (runs[i - 1] ?? 0));
  expect(Math.min(...pauses) - minMs).toSatisfy((ms: number) => ms >= 0 && ms < 20);
  expect(maxMs - Math.max(...pauses)).toSatisfy((ms: number) => ms >= 0 && ms < 20);
});

test("a wake-up brings the next run forward and never delays it, and several share one run", async () => {
  const { clock, task, runs } = start();
  await clock.advance(100);
  task.wake();
  task.wake();
  await clock.advance(100);
  task.wake(300);
  task.wake(400);
  await clock.advance(400);
  task.wake(5000);
  await clock.advance(1000);
  expect(runs).toEqual([100, 500, 1500]);
});

test("a wake-up during a run causes another, which sees what woke it", async () => {
  const scene = start({ intervalMs: Number.POSITIVE_INFINITY, firstDelayMs: 0 });
  scene.work = (signal) => scene.clock.sleep(500, signal);
  await scene.clock.advance(100);
  scene.task.wake();
  await scene.clock.advance(60_000);
  expect([scene.runs, scene.clock.pending]).toEqual([[0, 500], 0]);
});

test("runOnce waits for the run in progress, runs again, and passes the error on", async () => {
  const scene = start({ firstDelayMs: 0 });
  const held = deferred();
  scene.work = () => held.promise;
  await settle();
  scene.work = fail("no store");
  const once = scene.task.runOnce();
  await settle();
  expect(scene.runs).toHaveLength(1);
  held.resolve();
  await expect(once).rejects.toThrow("no store");
  await scene.clock.advance(1000);
  expect(scene.runs).toEqual([0, 0, 1000]);
});

test("failures back off, which no wake-up shortens, and a success restores the interval", async () => {
  const scene = start({ intervalMs: 10_000, firstDelayMs: 0, retry: { firstMs: 400, maxMs: 1600 } });
  scene.work = () => {
    scene.task.wake();
    throw new Error("no store");
  };
  await scene.clock.advance(2500);
  scene.task.wake();
  scene.work = () => {};
  await scene.clock.advance(11_000);
  expect(scene.runs).toEqual([0, 300, 900, 2100, 3300, 13_300]);
});

test("a wake-up during a retry that succeeds is not lost", async () => {
  const scene = start({ intervalMs: 10_000, firstDelayMs: 0, retry: { firstMs: 400, maxMs: 400 } });
  scene.work = fail("no store");
  await scene.clock.advance(100);
  scene.work = () => {
    scene.work = () => {};
    scene.task.wake(50);
  };
  await scene.clock.advance(1000);
  expect(scene.runs).toEqual([0, 300, 350]);
});

test("the schedule goes on after a caller of runOnce has given up", async () => {
  const { task, clock, runs, log } = start();
  await expect(task.runOnce(AbortSignal.abort(new Error("gone")))).rejects.toThrow("gone");
  await clock.advance(1000);
  expect([runs, log]).toEqual([[1000], []]);
});

test("a failure is logged once, again when the error changes, and so is the recovery", async () => {
  const scene = start({ failureLog: { level: "error", message: "garbage stays" } });
  for (const work of [fail("no store", { key: "a" }), fail("no store", { key: "b" }), () => {}]) {
    scene.work = work;
    await scene.clock.advance(3000);
  }
  expect(scene.log).toEqual(["error: garbage stays", "error: garbage stays", "info: a background task works again"]);
});

test("the monitor names a task after three failures in a row that span ten seconds, until it succeeds", async () => {
  for (const [intervalMs, quietRuns] of [
    [1000, 10],
    [60_000, 2],
  ] as const) {
    const scene = start({ intervalMs });
    scene.work = fail("no store", { answer: "HTTP 403" });
    await scene.clock.advance(quietRuns * intervalMs);
    expect(scene.tasks.problems).toEqual([]);
    await scene.clock.advance(intervalMs);
    expect(scene.tasks.problems).toEqual([`sweep has failed ${quietRuns + 1} times in a row: no store (HTTP 403)`]);
    scene.work = () => {};
    await scene.clock.advance(intervalMs);
    expect(scene.tasks.problems).toEqual([]);
  }
});

test("metrics have the time of the last success and the number of failures", async () => {
  const scene = start();
  const sample = async (name: string) => Number(new RegExp(`^${name}{task="sweep"} (.*)$`, "m").exec(await scene.metrics.expose())?.[1]);
  const samples = async () => [await sample("gitaly_task_last_success_timestamp_seconds"), await sample("gitaly_task_failures_total")];
  expect(await samples()).toEqual([0, 0]);
  await scene.clock.advance(1000);
  const succeededAt = scene.clock.now() / 1000;
  scene.work = fail("no store");
  await scene.clock.advance(2000);
  expect(await samples()).toEqual([succeededAt, 2]);
});

test("a stop aborts the run, awaits it and what it has started, and is no failure", async () => {
  const order: string[] = [];
  const scene = start({ firstDelayMs: 0, onStop: async () => void order.push("onStop") });
  const cleanup = deferred();
  scene.work = (signal) => scene.clock.sleep(5000, signal).finally(() => cleanup.promise.then(() => order.push("run")));
  await settle();
  scene.stop.abort(new Error("stopping"));
  await settle();
  cleanup.resolve();
  await scene.stopped;
  scene.task.wake();
  await scene.clock.advance(10_000);
  expect([order, scene.runs, scene.log, scene.clock.pending, scene.tasks.periodic]).toEqual([["run", "onStop"], [0], [], 0, []]);
});

test("a run learns how late it began", async () => {
  const clock = new SimClock();
  const slow = {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    sleep: clock.sleep,
    timer: (ms: number, fn: () => void) => clock.timer(ms + 70, fn),
  };
  const late: number[] = [];
  const work = (_: AbortSignal, lateMs: number) => void late.push(lateMs);
  void new PeriodicTask({ name: "load", intervalMs: 1000, work }, { clock: slow, random: noJitter, logger: silentLogger }).run(
    neverAborted,
  );
  await clock.advance(1500);
  expect(late).toEqual([70]);
});

test("tracked work counts as running, except while it pauses", async () => {
  const { clock, tasks } = start({ intervalMs: Number.POSITIVE_INFINITY });
  const running = () => tasks.all.filter(({ isRunning }) => isRunning).map(({ name }) => name);
  const tracker = new TaskTracker("cleanup", { tasks });
  const held = deferred();
  tracker.spawn(tracker.pause(clock.sleep(1000, neverAborted)).then(() => held.promise));
  expect(running()).toEqual([]);
  await clock.advance(1000);
  expect(running()).toEqual(["cleanup"]);
  held.resolve();
  await tracker.settled();
  expect(running()).toEqual([]);
});
