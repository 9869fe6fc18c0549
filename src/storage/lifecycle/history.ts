import { CodedError, runInSlices } from "../../base/index.ts";
import type { RefChange } from "../../refs/index.ts";
import type { RefTables } from "../artifacts/ref-tables.ts";
import { damageError, ifDamaged } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { encodeRepositoryPath } from "../records/keys.ts";
import { readableUpTo, type SlotReadDeps } from "../records/stored-slot.ts";
import { noRefs } from "./ref-diff.ts";

/** One generation of a repository, with what its transaction did to the refs. */
export interface HistoryEntry {
  readonly generation: Generation;
  /**
   * At most 100 of the refs that changed, by name. Moves are chosen first, then deletions. Undefined if the refs of a generation were
   * collected or are damaged.
   */
  readonly changes: readonly RefChange[] | undefined;
  /** Whether a ref that is not listed may have been moved or deleted. Default false. */
  readonly omitsLosses?: boolean;
  /**
   * The generation to restore for an undo. Undefined if the repository begins here, or unless the path's newest record belongs to it: a
   * restore would then overwrite another repository.
   */
  readonly previous?: number | undefined;
}

/** A generation whose record is damaged or lost. */
export interface UnreadableEntry {
  readonly unreadable: number;
}

type HistoryDeps = SlotReadDeps & { readonly refTables: RefTables };

const maxChanges = 100;
/** So that a page of the history does not read all refs of a large repository. */
const maxComparedChanges = 10_000;

export interface HistoryRequest {
  /** The newest generation to read. Default: the repository's newest. */
  readonly from?: number;
  readonly limit: number;
  /** Whether to leave out the records that change only the holders of read leases. Default false. */
  readonly skipsLeaseRecords?: boolean;
  /** Whether to read no refs, so that an entry has only its generation. Default false. */
  readonly skipsRefs?: boolean;
}

/** Reads generations of a path, newest first. Errors: `corrupt` if one of them is damaged or lost. */
export async function readHistory(
  path: string,
  request: HistoryRequest,
  deps: HistoryDeps,
  signal: AbortSignal,
): Promise<readonly HistoryEntry[]> {
  return (await readHistoryPastDamage(path, request, deps, signal)).map((entry) => {
    if ("unreadable" in entry) throw damageError("a generation record is damaged", { path, n: entry.unreadable });
    return entry;
  });
}

/** Like `readHistory`, but lists damaged and lost generations. The changes of the next one are relative to the last readable one. */
export async function readHistoryPastDamage(
  path: string,
  { from = Number.MAX_SAFE_INTEGER, limit, skipsLeaseRecords = false, skipsRefs = false }: HistoryRequest,
  deps: HistoryDeps,
  signal: AbortSignal,
): Promise<readonly (HistoryEntry | UnreadableEntry)[]> {
  const { reader, refTables } = deps;
  const newest = await reader.newest(path, signal).catch(ifDamaged("damaged" as const));
  if (!newest) return [];
  const newestN = newest === "damaged" ? ((await reader.newestNumber(encodeRepositoryPath(path), signal)) ?? 0) : newest.n;
  const first = Math.min(newestN, Math.max(1, from));
  const entries: (HistoryEntry | UnreadableEntry)[] = [];
  let generation = newest !== "damaged" && first === newest.n ? newest : await readableUpTo(path, first, deps, signal);
  for (let n = first; n >= 1 && entries.length < limit; n--) {
    if (generation?.n === n) {
      const before = await readableUpTo(path, n - 1, deps, signal);
      const isSkipped = skipsLeaseRecords && generation.sameAs !== undefined;
      if (!isSkipped) {
        const base = before?.repoId === generation.repoId ? before : undefined;
        const isCurrent = newest !== "damaged" && newest.repoId === generation.repoId;
        const previous = isCurrent && base?.state === "live" ? base.n : undefined;
        const refs = skipsRefs ? undefined : await changedRefs(base, generation, refTables, signal);
        entries.push(refs ? { generation, ...refs, previous } : { generation, changes: undefined });
      }
      generation = before;
    } else entries.push({ unreadable: n });
  }
  return entries;
}

/** Undefined if the refs of either generation were collected or are damaged. */
async function changedRefs(
  before: Generation | undefined,
  generation: Generation,
  refTables: RefTables,
  signal: AbortSignal,
): Promise<Pick<HistoryEntry, "changes" | "omitsLosses"> | undefined> {
  try {
    using refs = await refTables.hold(generation, signal);
    using old = before && (await refTables.hold(before, signal));
    const steps = refs.resolved.changesSince(old?.resolved ?? noRefs(generation.objectFormat), old ? maxComparedChanges : maxChanges);
    const all = await runInSlices(steps, signal);
    const rank = (change: RefChange) => (change.before ? (change.after ? 0 : 1) : 2);
    const ranked = all.toSorted((a, b) => rank(a) - rank(b));
    const listed = new Set(ranked.slice(0, maxChanges));
    const omitsLosses = all.length === maxComparedChanges || ranked[maxChanges]?.before !== undefined;
    return { changes: all.filter((change) => listed.has(change)), omitsLosses };
  } catch (error) {
    if (CodedError.is(error, "artifact_missing") || CodedError.is(error, "corrupt")) return undefined;
    throw error;
  }
}
