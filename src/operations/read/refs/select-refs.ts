import { type ByteString, foldCase, nextSlice, runInSlices, Slices, sortSteps } from "../../../base/index.ts";
import type { RefEntry, RefView } from "../../../refs/index.ts";
import type { RefPattern } from "./glob.ts";

interface Selection {
  readonly patterns: readonly RefPattern[];
  /** Leaves out the refs that match any of these. */
  readonly excluded: readonly RefPattern[];
  /** Whether names are sorted case-insensitively. */
  readonly ignoreCase: boolean;
  /** Default: all refs that match. */
  readonly wanted?: ((ref: RefEntry) => boolean) | undefined;
  /** Seeks to the name `from`, and takes only `limit` refs of each pattern. Default: all refs. */
  readonly window?: { readonly from: ByteString; readonly limit: number } | undefined;
}

/** Selects the refs that match any of `patterns`, without duplicates, sorted by name. */
export async function selectRefs(refs: RefView, selection: Selection, signal: AbortSignal): Promise<readonly RefEntry[]> {
  const { patterns, ignoreCase } = selection;
  const selected: RefEntry[] = [];
  const seen = patterns.length > 1 ? new Set<ByteString>() : undefined;
  for await (const batch of matchingRefs(refs, selection, signal)) {
    for (const ref of batch) {
      if (!seen?.has(ref.name)) selected.push(ref);
      seen?.add(ref.name);
    }
  }
  // The refs of a single pattern are sorted already.
  if (!seen && !ignoreCase) return selected;
  const byName = (a: RefEntry, b: RefEntry) => (ignoreCase && compare(foldCase(a.name), foldCase(b.name))) || compare(a.name, b.name);
  return await runInSlices(sortSteps(selected, byName), signal);
}

/** Yields the refs that match, pattern by pattern in byte order, and lets the event loop run between batches. */
export async function* matchingRefs(
  refs: RefView,
  { patterns, excluded, wanted = () => true, window = { from: "", limit: Number.POSITIVE_INFINITY } }: Selection,
  signal: AbortSignal,
): AsyncGenerator<readonly RefEntry[]> {
  const slices = new Slices();
  let batch: RefEntry[] = [];
  for (const { prefix, matches } of patterns) {
    const from = compare(window.from, prefix) > 0 ? window.from : prefix;
    let count = 0;
    for (const ref of from.startsWith(prefix) ? refs.withPrefix(prefix, from) : []) {
      if (wanted(ref) && matches(ref.name) && !excluded.some((pattern) => pattern.matches(ref.name))) {
        batch.push(ref);
        if (++count >= window.limit) break;
      }
      if (!slices.isOver()) continue;
      yield batch;
      batch = [];
      await nextSlice();
      signal.throwIfAborted();
    }
  }
  yield batch;
}

function compare(a: ByteString, b: ByteString): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
