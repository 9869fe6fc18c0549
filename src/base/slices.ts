import { afterPollPhase } from "./clock.ts";

/** At a few microseconds for each item, a slice takes about a millisecond. A small request needs several turns of the event loop. */
const itemsPerSlice = 512;

/** Resolves when the last caller of `nextSlice` may resume. There is one event loop, so all long computations of the process share this. */
let lastSlice: Promise<void> = Promise.resolve();
let pausedCount = 0;

/** Whether a computation waits for its next slice. A simulation must not take the process for idle then. */
export function hasPausedSlices(): boolean {
  return pausedCount > 0;
}

/** Pauses a long computation. One of them resumes in each turn of the event loop, so a turn stays short however many there are. */
export function nextSlice(): Promise<void> {
  pausedCount++;
  lastSlice = lastSlice.then(afterPollPhase).then(() => void pausedCount--);
  return lastSlice;
}

/** Counts the work of a long loop, which lets the event loop run between slices: `if (slices.isOver()) await nextSlice()`. */
export class Slices {
  #items = 0;

  /** Counts work as large as that for so many ordinary items. Returns true if it ends a slice. */
  isOver(items = 1): boolean {
    this.#items += items;
    if (this.#items < itemsPerSlice) return false;
    this.#items = 0;
    return true;
  }
}

/** Calls `visit` for each item, and lets the event loop run between slices. */
export async function forEachInSlices<T>(items: Iterable<T>, visit: (item: T, index: number) => void): Promise<void> {
  const slices = new Slices();
  let index = 0;
  for (const item of items) {
    visit(item, index++);
    if (slices.isOver()) await nextSlice();
  }
}

/** As `Array.from(items, convert)`, but lets the event loop run between slices. */
export async function mapInSlices<T, U>(items: Iterable<T>, convert: (item: T, index: number) => U): Promise<U[]> {
  const converted: U[] = [];
  await forEachInSlices(items, (item, index) => void converted.push(convert(item, index)));
  return converted;
}

/** A computation that can pause. It yields the work since its last pause, in ordinary items. */
export type Steps<T> = Generator<number, T, undefined>;

/** Runs a computation without a pause, for inputs that are known to be small. */
export function runSteps<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** Runs a computation, and lets the event loop run between slices. It ends at the next pause once `signal` aborts. */
export async function runInSlices<T>(steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  const slices = new Slices();
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    if (!slices.isOver(step.value)) continue;
    await nextSlice();
    signal?.throwIfAborted();
  }
}

/** As `items.toSorted(compare)`. */
export function* sortSteps<T>(items: readonly T[], compare: (a: T, b: T) => number): Steps<T[]> {
  if (items.length <= 8 * itemsPerSlice) return items.toSorted(compare);
  const middle = items.length >> 1;
  const first = yield* sortSteps(items.slice(0, middle), compare);
  yield middle;
  const second = yield* sortSteps(items.slice(middle), compare);
  yield middle;
  const merged: T[] = [];
  for (let i = 0, j = 0; merged.length < items.length; ) {
    const takesFirst = j === second.length || (i < first.length && compare(first[i] as T, second[j] as T) <= 0);
    merged.push((takesFirst ? first[i++] : second[j++]) as T);
    if (merged.length % (8 * itemsPerSlice) === 0) yield itemsPerSlice;
  }
  return merged;
}

/** Lets the event loop run between items that each take long to make. */
export async function* onePerTurn<T>(items: Iterable<T>): AsyncGenerator<T, void, undefined> {
  let isFirst = true;
  for (const item of items) {
    if (!isFirst) await nextSlice();
    isFirst = false;
    yield item;
  }
}
