import type { CatalogChange } from "../statements.ts";

/** `added` a missing repository, `noted` a missing removal, `corrected` a row, or `removed` a repository that the store does not have. */
export type RepairKind = "added" | "noted" | "corrected" | "removed";

/** A row to write. It is valid only while the catalog still holds `seen`. */
export interface Repair {
  readonly kind: RepairKind;
  readonly row: CatalogChange;
  /** The row as it was read; undefined if there was none. */
  readonly seen: CatalogChange | undefined;
}

const compared: readonly (keyof CatalogChange)[] = [
  "objectFormat",
  "head",
  "sizeBytes",
  "refCount",
  "packCount",
  "replicas",
  "createdAtMs",
  "updatedAtMs",
  "expiresAtMs",
  "placement",
];

/**
 * Returns the repair that a row needs; undefined if the row is correct. `truth` must be read from the store **after**
 * the row: a row with a later generation is then not from this store. An undefined `truth` means that the store never
 * had the repository.
 */
export function planRepair(seen: CatalogChange | undefined, truth: CatalogChange | undefined): Repair | undefined {
  if (!seen) return truth && { kind: truth.removed ? "noted" : "added", row: truth, seen };
  // The row stays and is marked as removed, so that a delayed write from the store that had the repository cannot bring it back.
  if (!truth) return seen.removed ? undefined : { kind: "removed", row: { ...seen, removed: true }, seen };
  if (isRight(seen, truth)) return undefined;
  return { kind: truth.removed && !seen.removed ? "removed" : "corrected", row: truth, seen };
}

/** Whether a repair lowers a row's generation. Until the repair, the row has refused valid writes as outdated. */
export function goesBack({ row, seen }: Repair): boolean {
  return seen !== undefined && (row.generation < seen.generation || (row.removed && row.generation === seen.generation));
}

/** A healthy node has written a change to the catalog this long after it committed it. */
const writeDelayMs = 2000;

/** Whether a healthy cluster needs this repair too: the record's writer is about to make it, or the record changes nothing that is listed. */
export function isRoutine({ row, seen }: Repair, nowMs: number): boolean {
  if (seen && row.generation <= seen.generation) return false;
  return Math.abs(nowMs - row.updatedAtMs) < writeDelayMs || (seen !== undefined && isRight({ ...seen, generation: row.generation }, row));
}

function isRight(seen: CatalogChange, truth: CatalogChange): boolean {
  if (seen.removed !== truth.removed || seen.generation !== truth.generation || seen.repoId !== truth.repoId) return false;
  return truth.removed || compared.every((field) => seen[field] === truth[field]);
}
