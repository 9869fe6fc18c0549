import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { compareVersions } from "./compare-versions.ts";
import { type DateKind, objectDates } from "./object-dates.ts";

export interface RefOrder {
  /** By name, by the versions in the names, or by a date of the objects. */
  readonly by: "name" | "version" | DateKind;
  readonly descending: boolean;
}

/**
 * Sorts `refs`, which are ordered by name. Refs with equal dates stay in the order of their names, and one without a date counts as the oldest.
 * Errors: `corrupt` if git does not find an object.
 */
export async function sortRefs(
  refs: readonly RefEntry[],
  { by, descending }: RefOrder,
  version: Pick<RepositoryVersion, "readObject" | "output">,
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  if (by === "name" || by === "version") {
    const sorted = by === "name" ? refs : refs.toSorted((a, b) => compareVersions(a.name, b.name));
    return descending ? sorted.toReversed() : sorted;
  }
  const dates = await objectDates(version, new Set(refs.map(({ oid }) => oid)), by, signal);
  const sign = descending ? -1 : 1;
  return refs.toSorted((a, b) => sign * ((dates.get(a.oid) ?? 0) - (dates.get(b.oid) ?? 0)));
}
