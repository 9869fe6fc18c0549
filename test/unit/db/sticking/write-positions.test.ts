import { expect, test } from "vitest";
import { type Position, unknownPosition } from "../../../../src/db/position/position.ts";
import { WritePositions } from "../../../../src/db/sticking/write-positions.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const at = (lsn: bigint): Position => ({ systemId: "1", timeline: 1, lsn });

/** The primary gives the `responses` in turn, and then repeats the last one. */
function scene(...responses: Position[]) {
  const clock = new SimClock();
  const primary = { queries: 0 };
  const positions = new WritePositions(async () => responses[Math.min(primary.queries++, responses.length - 1)] as Position, clock);
  const write = () => {
    const batch = positions.acknowledged();
    positions.locateNow();
    return batch;
  };
  return { clock, primary, write };
}

test("at 200 writes a second, each position is known before the next write", async () => {
  const { clock, write } = scene(at(100n));
  for (let i = 0; i < 50; i++) {
    const batch = write();
    await clock.advance(5);
    expect(batch.position).toEqual(at(100n));
  }
});

test("frequent writes share queries, and the last one is still located", async () => {
  const { clock, primary, write } = scene(at(100n));
  for (let i = 0; i < 1000; i++) {
    write();
    await clock.advance(1);
  }
  const last = write();
  await clock.advance(25);
  expect(last.position).toEqual(at(100n));
  expect(primary.queries).toBeLessThan(50);
});

test("a write that is acknowledged during a query does not get that query's position", async () => {
  const { clock, write } = scene(at(100n), at(200n));
  const batches = [write(), write()];
  await clock.advance(1);
  expect(batches.map(({ position }) => position)).toEqual([at(100n), at(200n)]);
});

test("a failed query is retried, but not forever", async () => {
  for (const [later, queries, position] of [
    [at(100n), 2, at(100n)],
    [unknownPosition, 4, undefined],
  ] as const) {
    const { clock, primary, write } = scene(unknownPosition, later);
    const batch = write();
    await clock.advance(60_000);
    expect([primary.queries, batch.position]).toEqual([queries, position]);
  }
});
