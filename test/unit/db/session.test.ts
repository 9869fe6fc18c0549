import { expect, test } from "vitest";
import { Frames, outermostFrame, Session } from "../../../src/db/session.ts";

const newFrame = () => outermostFrame(new Session());

test("blocks of two load balancers nest without seeing each other", async () => {
  const [one, other] = [new Frames(), new Frames()];
  const [outer, inner] = [newFrame(), newFrame()];
  await one.run(outer, async () => {
    expect(other.current).not.toBe(outer);
    await other.run(inner, async () => {
      expect(one.current).toBe(outer);
      expect(other.current).toBe(inner);
    });
    expect(other.current).not.toBe(inner);
  });
});

test("further load balancers add nothing to the promises of the process", async () => {
  // Older versions of Node copy the value of each storage to each new promise.
  const carried = () => new Frames().run(newFrame(), async () => Object.getOwnPropertySymbols(Promise.resolve()).length);
  const first = await carried();
  expect(await carried()).toBe(first);
});

test("a frame that does not follow late work stays for its block, and leaves the promises of the process alone afterwards", async () => {
  const frames = new Frames({ followsLateWork: false });
  const carried = () => Object.getOwnPropertySymbols(Promise.resolve()).length;
  const before = carried();
  const keepsFrame = (turns: number, frame = newFrame()) =>
    frames.run(frame, async () => {
      for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
      return frames.current === frame;
    });
  expect(await Promise.all([keepsFrame(1), keepsFrame(3)])).toEqual([true, true]);
  await expect(frames.run(newFrame(), () => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  expect(await keepsFrame(1)).toBe(true);
  expect(carried()).toBe(before);
});
