import { getEventListeners } from "node:events";
import { describe, expect, test } from "vitest";
import { abortable, offAbort, onAbort, sharedAbortController } from "../../../src/base/index.ts";

describe.each([
  ["any", () => new AbortController()],
  ["a shared", sharedAbortController],
])("%s signal", (_, make) => {
  test("calls each callback once when it aborts, except those that were removed", () => {
    const controller = make();
    const called: string[] = [];
    const kept = () => called.push("kept");
    const taken = () => called.push("taken");
    onAbort(controller.signal, kept);
    onAbort(controller.signal, taken);
    offAbort(controller.signal, taken);
    controller.abort();
    controller.abort();
    expect(called).toEqual(["kept"]);
  });

  test("ends a wait with its reason, and keeps no listener of a wait that is over", async () => {
    const controller = make();
    await abortable(Promise.resolve(1), controller.signal);
    const pending = abortable(new Promise(() => {}), controller.signal).catch((error: unknown) => error);
    controller.abort("enough");
    expect(await pending).toBe("enough");
    expect(getEventListeners(controller.signal, "abort")).toHaveLength(0);
  });
});

test("waits add no listeners to a shared signal", () => {
  const { signal } = sharedAbortController();
  for (let i = 0; i < 100; i++) onAbort(signal, () => {});
  expect(getEventListeners(signal, "abort")).toHaveLength(0);
});

test("a callback may remove another one, which is then not called", () => {
  const controller = sharedAbortController();
  const called: string[] = [];
  const second = () => called.push("second");
  onAbort(controller.signal, () => {
    called.push("first");
    offAbort(controller.signal, second);
  });
  onAbort(controller.signal, second);
  controller.abort();
  expect(called).toEqual(["first"]);
});
