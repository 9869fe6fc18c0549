import { type Clock, systemRandom } from "../../../src/base/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { SweepMarks } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "../storage/memory-object-store.ts";

/** The dependencies of a garbage sweep that visits all pools, as it does beside a member that leaves no change marks. */
export function sweepOfAllPools(clock: Clock, store: ObjectStore = new MemoryObjectStore()) {
  const parts = { clock, random: systemRandom, logger: silentLogger };
  return { ...parts, marks: new SweepMarks({ ...parts, store }), isMine: () => true, areMarksComplete: () => false };
}
