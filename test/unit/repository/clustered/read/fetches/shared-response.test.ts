import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../../../../src/base/index.ts";
import { ResponseUsage } from "../../../../../../src/repository/clustered/read/fetches/response-log.ts";
import { SharedResponse } from "../../../../../../src/repository/clustered/read/fetches/shared-response.ts";

/** An answer of the numbers from 0 to `length` - 1, a byte each. */
function answerOf(length: number, failure?: Error) {
  const usage = new ResponseUsage();
  const seen = { computed: 0, ends: [] as string[], signal: neverAborted };
  const compute = async function* (signal: AbortSignal) {
    seen.signal = signal;
    for (; seen.computed < length; seen.computed++) yield Uint8Array.of(seen.computed);
    if (failure) throw failure;
  };
  const answer = new SharedResponse({ compute, usage, onGrown: async () => {}, onEnd: (end) => seen.ends.push(end) });
  return { answer, seen, usage };
}

const start = (answer: SharedResponse, signal = neverAborted) => answer.read(signal)[Symbol.asyncIterator]();

async function rest(reader: AsyncIterator<Uint8Array>): Promise<number[]> {
  const bytes: number[] = [];
  for (let next = await reader.next(); !next.done; next = await reader.next()) bytes.push(...next.value);
  return bytes;
}

test("every reader gets the whole answer, and a slow one holds up nobody", async () => {
  const { answer, seen } = answerOf(5);
  const slow = start(answer);
  expect((await slow.next()).value).toEqual(Uint8Array.of(0));
  expect(await rest(start(answer))).toEqual([0, 1, 2, 3, 4]);
  expect(await rest(slow)).toEqual([1, 2, 3, 4]);
  expect(await rest(start(answer))).toEqual([0, 1, 2, 3, 4]);
  expect(seen.ends).toEqual(["complete"]);
});

test("an answer is computed only as fast as somebody reads it", async () => {
  const { answer, seen } = answerOf(5);
  const reader = start(answer);
  await reader.next();
  await reader.next();
  expect(seen.computed).toBe(1);
  await reader.return?.();
});

test("the first reader may leave, and the computation ends when the last one does", async () => {
  const { answer, seen } = answerOf(5);
  const [first, second] = [start(answer), start(answer)];
  await Promise.all([first.next(), second.next()]);
  await first.return?.();
  expect(seen.signal.aborted).toBe(false);
  expect((await second.next()).value).toEqual(Uint8Array.of(1));
  await second.return?.();
  expect(seen.signal.aborted).toBe(true);
  expect(seen.ends).toEqual(["abandoned"]);
});

test("a reader whose signal aborts leaves at once, while the others wait on", async () => {
  const controller = new AbortController();
  let finish = (_: Uint8Array) => {};
  const compute = async function* () {
    yield await new Promise<Uint8Array>((resolve) => {
      finish = resolve;
    });
  };
  const answer = new SharedResponse({ compute, usage: new ResponseUsage(), onGrown: async () => {}, onEnd: () => {} });
  const [first, second] = [start(answer, controller.signal).next(), rest(start(answer))];
  const gone = expect(first).rejects.toThrow("gone");
  controller.abort(new CodedError("cancelled", "gone"));
  await gone;
  finish(Uint8Array.of(9));
  expect(await second).toEqual([9]);
});

test("a failure reaches every reader after what came before it", async () => {
  const { answer, seen } = answerOf(2, new Error("broken"));
  const readers = [start(answer), start(answer)];
  for (const reader of readers) {
    expect([(await reader.next()).value, (await reader.next()).value]).toEqual([Uint8Array.of(0), Uint8Array.of(1)]);
    await expect(reader.next()).rejects.toThrow("broken");
  }
  expect(seen.ends).toEqual(["failed"]);
});

test("a closed answer keeps only what its readers still need, and the fastest waits for the slowest", async () => {
  const { answer, seen, usage } = answerOf(5);
  const [fast, slow] = [start(answer), start(answer)];
  await slow.next();
  for (let i = 0; i < 3; i++) await fast.next();
  answer.close();
  expect(usage.memoryBytes).toBe(2);
  const fourth = fast.next();
  expect((await slow.next()).value).toEqual(Uint8Array.of(1));
  expect(seen.computed).toBe(2);
  expect((await slow.next()).value).toEqual(Uint8Array.of(2));
  // Asking for more shows that it has used what it got.
  const [, next] = await Promise.all([fourth, slow.next()]);
  expect(next.value).toEqual(Uint8Array.of(3));
  expect(await Promise.all([rest(fast), rest(slow)])).toEqual([[4], [4]]);
  expect(usage.memoryBytes).toBe(0);
});
