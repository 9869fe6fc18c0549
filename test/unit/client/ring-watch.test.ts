import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { type Address, parseAddress } from "../../../src/client/address.ts";
import { OwnerCache } from "../../../src/client/owner-cache.ts";
import { RingWatch } from "../../../src/client/ring-watch.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { ringMessageOf } from "../../support/client/ring-message.ts";

/** A watch whose streams the test scripts: each call gets the next function. */
function watchOf(...streams: ((signal: AbortSignal) => AsyncIterable<object>)[]) {
  const clock = new SimClock();
  const memory = new OwnerCache(10);
  const asked: string[][] = [];
  const watch = new RingWatch({
    clock,
    random: simRandom(1),
    ownerCache: memory,
    closed: neverAborted,
    watch: (nodes: readonly Address[], signal) => {
      asked.push(nodes.map(({ host }) => host).sort());
      return (streams[asked.length - 1] ?? fails)(signal);
    },
  });
  return { clock, memory, asked, watch };
}

// biome-ignore lint/correctness/useYield: a stream that fails at once
async function* fails(): AsyncGenerator<object> {
  throw new Error("no node answers");
}

const describes = (...names: string[]) =>
  async function* (signal: AbortSignal): AsyncGenerator<object> {
    yield ringMessageOf(names);
    await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason), { once: true }));
  };

test("a client that is not redirected watches only if it stays", async () => {
  const { clock, asked, watch } = watchOf(describes("n1"));
  for (let i = 0; i < 9; i++) watch.recordCall();
  await clock.advance(60_000);
  expect(asked).toEqual([]);
  watch.recordCall();
  await clock.advance(100);
  expect(asked).toEqual([[]]);
});

test("after a redirect the client asks the redirector, and later any node of the ring", async () => {
  const { clock, memory, asked, watch } = watchOf(async function* () {
    yield ringMessageOf(["n1", "n2"]);
  }, describes("n3"));
  watch.recordRedirect(parseAddress("n9:1"));
  watch.recordRedirect(parseAddress("n9:1"));
  await clock.advance(1000);
  expect(asked).toEqual([["n9"], ["n1", "n2", "n9"]]);
  expect(memory.ring?.nodes.map(({ host }) => host)).toEqual(["n3"]);
});

test("a client without calls stops watching, and begins again with the next call", async () => {
  const { clock, asked, watch } = watchOf(describes("n1"), describes("n2"));
  watch.recordRedirect(parseAddress("n9:1"));
  await clock.advance(9000);
  watch.recordCall();
  await clock.advance(9000);
  expect(clock.pending).toBe(1);
  await clock.advance(60_000);
  expect([asked.length, clock.pending]).toEqual([1, 0]);
  watch.recordCall();
  await clock.advance(100);
  expect(asked.length).toBe(2);
});

test("a client whom nobody answers asks less and less often", async () => {
  const { clock, asked, watch } = watchOf();
  watch.recordRedirect(parseAddress("n9:1"));
  for (let second = 0; second < 600; second++) {
    watch.recordCall();
    await clock.advance(1000);
  }
  expect(asked.length).toBeGreaterThan(10);
  expect(asked.length).toBeLessThan(50);
});
