import { setTimeout as delay } from "node:timers/promises";
import { type Figure, figureAlone, median } from "../figures.ts";
import type { SlowStore } from "../slow-store.ts";

/** The cleanup after one trial ends in this time, so that it does not count for the next. */
const pauseMs = 100;

/** The median number of sequential round trips to the store. `prepare` returns the operation to count. */
export async function roundTripFigure(
  { name, aim }: Pick<Figure, "name" | "aim">,
  store: SlowStore,
  trials: number,
  prepare: (trial: number) => Promise<() => Promise<unknown>>,
): Promise<Figure> {
  const counts: number[] = [];
  for (let trial = 0; trial < trials; trial++) {
    const operation = await prepare(trial);
    await delay(pauseMs);
    counts.push((await store.count(operation)).roundTrips);
  }
  return figureAlone(name, "round trips", median(counts), aim);
}
