import type { ByteString } from "../../../base/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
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

/**
 * Orders names as `git tag --sort=version:refname` does: numbers are compared by value. Digits with a leading zero are treated as a
 * fraction, so that 001 comes before 01, and both before 0 and 1.
 */
export function compareVersions(a: ByteString, b: ByteString): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  let start = at;
  while (start > 0 && isDigit(a, start - 1)) start--;
  const common = a.slice(start, at);
  const [inLeft, inRight] = [isDigit(a, at), isDigit(b, at)];
  const byByte = byteAt(a, at) - byteAt(b, at);
  const isInteger = common === "" ? a[at] !== "0" && b[at] !== "0" : common[0] !== "0";
  if (isInteger && inLeft && inRight) return digitsEnd(a, at) - digitsEnd(b, at) || byByte;
  if (common === "" || inLeft === inRight) return byByte;
  // One number ends here and the other goes on.
  if (isInteger) return inLeft ? 1 : -1;
  return /^0+$/.test(common) ? (inLeft ? -1 : 1) : byByte;
}

function isDigit(text: ByteString, at: number): boolean {
  const byte = text.charCodeAt(at);
  return byte >= 0x30 && byte <= 0x39;
}

function digitsEnd(text: ByteString, at: number): number {
  let end = at;
  while (isDigit(text, end)) end++;
  return end;
}

/** The end of a name comes before every byte. */
function byteAt(text: ByteString, at: number): number {
  return at < text.length ? text.charCodeAt(at) : -1;
}
