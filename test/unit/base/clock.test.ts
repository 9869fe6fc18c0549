import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { backgroundClock, neverAborted, systemClock } from "../../../src/base/index.ts";

const hourMs = 3_600_000;

// Like the platform's timers, these take a delay over 24.8 days for 1 ms.
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

test.each<[string, (ms: number, fn: () => void) => unknown]>([
  ["timer", (ms, fn) => systemClock.timer(ms, fn)],
  ["sleep", (ms, fn) => systemClock.sleep(ms, neverAborted).then(fn)],
  ["sleep in the background", (ms, fn) => backgroundClock(systemClock).sleep(ms, neverAborted).then(fn)],
])("a %s of 2000 hours ends after 2000 hours", async (_kind, start) => {
  const ended = vi.fn();
  start(2000 * hourMs, ended);
  await vi.advanceTimersByTimeAsync(2000 * hourMs - 1);
  expect(ended).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(ended).toHaveBeenCalledOnce();
});

test("an endless timer never fires, and can be disposed after any time", async () => {
  const fired = vi.fn();
  const timer = systemClock.timer(Number.POSITIVE_INFINITY, fired);
  await vi.advanceTimersByTimeAsync(5000 * hourMs);
  timer[Symbol.dispose]();
  expect(fired).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

test("a long sleep can be aborted after its first 24.8 days", async () => {
  const controller = new AbortController();
  const sleeping = systemClock.sleep(2000 * hourMs, controller.signal).catch((reason: unknown) => reason);
  await vi.advanceTimersByTimeAsync(1000 * hourMs);
  controller.abort("stopped");
  expect(await sleeping).toBe("stopped");
  expect(vi.getTimerCount()).toBe(0);
});
