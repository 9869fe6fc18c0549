import { CodedError } from "../../base/index.ts";
import { findObject } from "../../objectstore/index.ts";
import { ifDamaged } from "./damage-error.ts";
import { artifactsOf, type Generation } from "./generation.ts";
import { encodeRepositoryPath, slotKey } from "./keys.ts";
import type { SlotReadDeps } from "./stored-slot.ts";
import { needsUpgrade } from "./successor.ts";

/** What one incarnation of a repository still needs. */
export interface Retained {
  readonly names: ReadonlySet<string>;
  /** Whether a live generation of it may still be read. */
  readonly held: boolean;
  /** The incarnations whose LFS objects it may read. */
  readonly ancestors: readonly string[];
}

/**
 * How much longer than the retention a collector keeps a removed repository that has LFS objects. A restore inherits them without a copy,
 * so it must not succeed once a collector has released them, and two readings of the store's time differ by less than this.
 */
export const restoreMarginMs = 60_000;

/**
 * Gathers the artifacts that an incarnation references in its `last` generation, and in those that were superseded after `sinceMs` (by the
 * store's clock), since a slow reader may still use them. Reads one record for each generation that dropped something. Errors: `corrupt` if
 * one of those is lost or damaged.
 */
export async function readRetained(
  last: Generation,
  newest: Pick<Generation, "n">,
  sinceMs: number,
  deps: SlotReadDeps,
  signal: AbortSignal,
): Promise<Retained> {
  const { path, repoId } = last;
  const isRecent = async (n: number) => (await writtenAtMs(path, n, newest, deps, signal)) >= sinceMs;
  const retained = { names: new Set<string>(), held: false, ancestors: [] as readonly string[] };
  if (last.n < newest.n && !(await isRecent(last.n + 1))) return retained;
  for (let generation = last; generation.repoId === repoId; ) {
    // An unknown field may reference artifacts.
    if (generation.later) throw needsUpgrade(generation);
    for (const { name } of artifactsOf(generation)) retained.names.add(name);
    if (generation.state === "live") {
      retained.held = true;
      retained.ancestors = generation.ancestors;
    }
    // Between two drops the lists only grow, so the record before a drop references everything that its predecessors do.
    const dropped = generation.lastDrop ?? generation.n;
    if (dropped <= 1 || !(await isRecent(dropped))) break;
    const before = await deps.reader.slot(path, dropped - 1, signal).catch(ifDamaged(undefined));
    if (!before) throw lostRecord(path, dropped - 1);
    generation = before;
  }
  return retained;
}

/** When the record of slot `n` was stored. If it is lost, the time of the next one, which is an upper bound. */
export async function writtenAtMs(
  path: string,
  n: number,
  newest: Pick<Generation, "n">,
  { store }: SlotReadDeps,
  signal: AbortSignal,
): Promise<number> {
  for (let slot = n; slot <= newest.n; slot++) {
    const found = await findObject(store, slotKey(encodeRepositoryPath(path), slot), signal);
    if (found) return found.lastModifiedMs;
  }
  return Number.POSITIVE_INFINITY;
}

function lostRecord(path: string, n: number): CodedError {
  return new CodedError(
    "corrupt",
    "the store lost the record of a retained generation; nothing in its pool is deleted until it is copied back or its retention ends",
    { relativePath: path, generation: n },
  );
}
