import { type ByteString, type Clock, foldCase } from "../../../base/index.ts";
import type { RefEntry, RefView } from "../../../refs/index.ts";
import type { RefPattern } from "./ref-pattern.ts";

/** Yields to the event loop after matching this many names against globs. */
const testsPerYield = 8192;

interface Selection {
  readonly patterns: readonly RefPattern[];
  /** Leaves out the refs that match any of these. */
  readonly excluded: readonly RefPattern[];
  /** Whether names are sorted case-insensitively. */
  readonly ignoreCase: boolean;
  /** Default: all refs that match. */
  readonly wanted?: ((ref: RefEntry) => boolean) | undefined;
}

/** Selects the refs that match any of `patterns`, without duplicates, sorted by name. */
export async function selectRefs(
  refs: RefView,
  { patterns, excluded, ignoreCase, wanted = () => true }: Selection,
  clock: Clock,
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  const mayTakeLong = ({ isGlob }: RefPattern) => isGlob || excluded.length > 0 || ignoreCase;
  const found = new Map<ByteString, RefEntry>();
  let tests = 0;
  for (const pattern of patterns) {
    for (const ref of refs.withPrefix(pattern.prefix)) {
      if (wanted(ref) && pattern.matches(ref.name) && !excluded.some(({ matches }) => matches(ref.name))) found.set(ref.name, ref);
      if (mayTakeLong(pattern) && ++tests % testsPerYield === 0) await clock.sleep(0, signal);
    }
  }
  const selected = [...found.values()];
  if (ignoreCase) return selected.sort((a, b) => compare(foldCase(a.name), foldCase(b.name)) || compare(a.name, b.name));
  // The refs of a single pattern are sorted already.
  return patterns.length === 1 ? selected : selected.sort((a, b) => compare(a.name, b.name));
}

function compare(a: ByteString, b: ByteString): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
