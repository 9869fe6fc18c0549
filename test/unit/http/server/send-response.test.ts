import { EventEmitter, once } from "node:events";
import type { ServerResponse } from "node:http";
import { expect, test } from "vitest";
import { type Clock, CodedError, systemClock } from "../../../../src/base/index.ts";
import { sendResponse } from "../../../../src/http/server/send-response.ts";

/** A response whose client takes what it is told to take. */
class FakeResponse extends EventEmitter {
  headersSent = false;
  writableFinished = false;
  ended = false;
  readonly written: number[] = [];

  writeHead(): void {
    this.headersSent = true;
  }

  write(chunk: Uint8Array): boolean {
    this.written.push(chunk.length);
    return false;
  }

  end(): void {
    this.ended = true;
    this.emit("ended");
  }
}

function start(chunks: readonly Uint8Array[]) {
  const response = new FakeResponse();
  const timers = new Set<() => void>();
  const time = { ms: 0 };
  const clock: Clock = {
    ...systemClock,
    monotonic: () => time.ms,
    timer: (_ms, fn) => {
      timers.add(fn);
      return { [Symbol.dispose]: () => void timers.delete(fn) };
    },
  };
  const client = new AbortController();
  const onIdle = () => client.abort(new CodedError("deadline_exceeded", "idle"));
  const source = (async function* () {
    yield* chunks;
  })();
  const sent = sendResponse(
    response as unknown as ServerResponse,
    {},
    source,
    { idleTimeoutMs: 1000, onIdle, signal: client.signal },
    clock,
  );
  sent.catch(() => {});
  return { response, timers, time, sent };
}

test.each([
  ["a slow client gets small pieces", 200_000, [1000, 1000, 1000, 1000], [65_536, 65_536, 65_536, 3392]],
  ["pieces grow while a client takes them quickly", 3_000_000, [1, 1, 1, 1, 1, 1], [65_536, 131_072, 262_144, 524_288, 1_048_576, 968_384]],
  ["pieces are small again once the client is slow", 300_000, [1, 1000, 1, 1], [65_536, 131_072, 65_536, 37_856]],
])("%s, and the client's time begins anew with each", async (_, sizeBytes, takesMs, expected) => {
  const { response, timers, time, sent } = start([Buffer.alloc(sizeBytes)]);
  for (const [i, ms] of takesMs.entries()) {
    await new Promise(setImmediate);
    expect(response.written).toHaveLength(i + 1);
    expect(timers.size).toBe(1);
    time.ms += ms;
    response.emit("drain");
  }
  await once(response, "ended");
  response.emit("finish");
  expect(await sent).toBe(sizeBytes);
  expect(response.written).toEqual(expected);
  expect(timers.size).toBe(0);
});

test("a client that never takes the end of an answer is given up like any other", async () => {
  const { response, timers, sent } = start([]);
  await once(response, "ended");
  await new Promise(setImmediate);
  expect(timers.size).toBe(1);
  for (const timer of timers) timer();
  await expect(sent).rejects.toMatchObject({ code: "deadline_exceeded" });
  expect(timers.size).toBe(0);
});
