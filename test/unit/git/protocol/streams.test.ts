import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { feed } from "../../../../src/git/processes/feed.ts";
import { abortOnReturn, untilAborted } from "../../../../src/git/protocol/until-aborted.ts";
import { MessageQueue, progressFilter, pumpProgress } from "../../../../src/git/push/push-progress.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const never = new Promise<void>(() => {});

async function* bytesOf(...texts: string[]): AsyncGenerator<Uint8Array> {
  for (const text of texts) yield Buffer.from(text);
}

test("`feed` writes as fast as the child reads, then closes its stdin", async () => {
  const stdin = new PassThrough({ highWaterMark: 2 });
  const feeding = feed(bytesOf("one", "two", "three"), stdin, never);
  let text = "";
  for await (const chunk of stdin) text += chunk;
  expect(text).toBe("onetwothree");
  expect(await feeding).toEqual({ sourceEnded: true, error: undefined });
});

test("`feed` returns when the child has ended, even while it waits for the source or the child", async () => {
  const silent: AsyncIterator<Uint8Array> = { next: () => new Promise(() => {}) };
  expect(await feed(silent, new PassThrough(), Promise.resolve())).toEqual({ sourceEnded: false, error: undefined });
  const full = new PassThrough({ highWaterMark: 1 });
  let stop = () => {};
  const stopped = new Promise<void>((resolve) => {
    stop = resolve;
  });
  const feeding = feed(bytesOf("one", "two"), full, stopped);
  stop();
  expect(await feeding).toEqual({ sourceEnded: false, error: undefined });
});

test("`feed` returns the error of its source", async () => {
  const error = new Error("reset");
  const broken: AsyncIterator<Uint8Array> = { next: () => Promise.reject(error) };
  expect(await feed(broken, new PassThrough(), never)).toEqual({ sourceEnded: true, error });
});

test("a consumer that leaves while it waits aborts the work and waits until it has cleaned up", async () => {
  let cleaned = false;
  const stream = abortOnReturn(new AbortController().signal, async function* (signal) {
    try {
      await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
      yield 1;
    } finally {
      await Promise.resolve();
      cleaned = true;
    }
  });
  const iterator = stream[Symbol.asyncIterator]();
  const pending = expect(iterator.next()).rejects.toMatchObject({ code: "cancelled" });
  await iterator.return?.();
  expect(cleaned).toBe(true);
  await pending;
});

test("a read from a silent source rejects when the signal aborts", async () => {
  const controller = new AbortController();
  const silent = { [Symbol.asyncIterator]: () => ({ next: () => new Promise<IteratorResult<number>>(() => {}) }) };
  const reading = untilAborted(silent, controller.signal)[Symbol.asyncIterator]().next();
  controller.abort(new Error("enough"));
  await expect(reading).rejects.toThrow("enough");
});

test("only progress lines pass while index-pack runs", () => {
  const outbox = new MessageQueue();
  const filter = progressFilter(outbox);
  for (const piece of [
    "Resolving del",
    "tas:  50% (1/2)\rResolving deltas: 100% (2/2), done.\nfatal: /secret/p",
    "ath\nerror: object 12ab: badDate: x\n",
  ]) {
    filter(Buffer.from(piece));
  }
  expect(outbox.take().map((chunk) => Buffer.from(chunk).toString())).toEqual([
    "Resolving deltas:  50% (1/2)\r",
    "Resolving deltas: 100% (2/2), done.\n",
  ]);
});

test("a waiting client gets messages at once, and a keep-alive packet if there are none", async () => {
  const clock = new SimClock();
  const outbox = new MessageQueue();
  let finish = () => {};
  const work = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const pump = pumpProgress(work, outbox, { clock, keepAliveMs: 5000 });
  expect((await clock.until(pump.next())).value).toEqual(Buffer.from("0005\x01"));
  expect(clock.monotonic()).toBe(5000);
  const message = pump.next();
  outbox.put(Buffer.from("hi"));
  expect((await message).value).toEqual(Buffer.from("0007\x02hi"));
  const end = pump.next();
  finish();
  expect(await end).toEqual({ done: true, value: undefined });
  expect(clock.monotonic()).toBe(5000);
});
