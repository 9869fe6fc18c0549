import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { VersionPin } from "../../../../../src/cache/index.ts";
import { acquireToPush } from "../../../../../src/repository/clustered/write/acquire-to-push.ts";
import type { Pack } from "../../../../../src/storage/index.ts";
import { SimClock } from "../../../../support/base/sim-clock.ts";
import { fakeGeneration } from "../../../../support/grpc/services-fixture.ts";

const artifact = { name: "p", sizeBytes: 1 };
const pack: Pack = { pack: artifact, index: artifact, objectCount: 1 };
let clock: SimClock;
let packs: number;
let open: number;
let seen: number[];

beforeEach(() => {
  clock = new SimClock();
  open = 0;
  seen = [];
});

function acquire(step: "advertise" | "receive" = "receive") {
  const lease = async () => {
    open++;
    const generation = fakeGeneration("a", { packs: Array.from({ length: packs }, () => pack) });
    return { generation, [Symbol.asyncDispose]: async () => void open-- } as unknown as VersionPin;
  };
  const onUsed = (generation: { readonly packs: readonly unknown[] }) => void seen.push(generation.packs.length);
  return acquireToPush(
    "a",
    step,
    { cache: { acquire: lease, acquireGeneration: lease }, storage: { leasedToWrite: async () => undefined }, clock, onUsed },
    neverAborted,
  );
}

test.each([
  [99, 0],
  [100, 2000],
  [8999, 2000],
])("a push to a repository with %i packs waits %i ms for the compaction", async (count, waitMs) => {
  packs = count;
  await clock.until(acquire());
  expect([clock.monotonic(), open, seen[0]]).toEqual([waitMs, 1, count]);
});

test("the advertisement before a push waits only if the push would be refused", async () => {
  packs = 8999;
  await clock.until(acquire("advertise"));
  expect(clock.monotonic()).toBe(0);
  packs = 9000;
  await expect(clock.until(acquire("advertise"))).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a push goes on as soon as the packs are merged", async () => {
  packs = 10_000;
  const acquiring = acquire();
  await clock.advance(20_000);
  packs = 40;
  expect((await clock.until(acquiring)).pin.generation.packs).toHaveLength(40);
  expect([clock.monotonic(), open]).toEqual([20_250, 1]);
});

test("a push is refused with a time to try again if there is hardly room for another pack", async () => {
  packs = 9000;
  await expect(clock.until(acquire())).rejects.toMatchObject({ code: "limit_exceeded", retryAfterMs: 60_000, fields: { packs: 9000 } });
  expect([clock.monotonic(), open]).toEqual([30_000, 0]);
});
