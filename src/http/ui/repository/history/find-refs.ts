import { afterPollPhase, type ByteString, foldCase } from "../../../../base/index.ts";
import { sortRefs } from "../../../../operations/read/index.ts";
import type { RefEntry, RefView } from "../../../../refs/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";

const refsPerYield = 4096;

/** More refs than this are sorted by name, because reading their dates would take too long. */
const maxSortedByDate = 1000;

interface RefQuery {
  /** For example `refs/heads/`. */
  readonly prefix: ByteString;
  /** A case-insensitive substring of the names; "" for all. */
  readonly search: ByteString;
  /** A ref to leave out. */
  readonly except: ByteString | undefined;
  readonly start: number;
  readonly count: number;
}

/** One page of branches or tags. */
export interface FoundRefs {
  readonly refs: readonly RefEntry[];
  /** Across all pages. */
  readonly total: number;
  /** Whether the newest come first. */
  readonly isByDate: boolean;
}

/** Finds a page of the refs that match. */
export async function findRefs(
  version: RepositoryVersion,
  { prefix, search, except, start, count }: RefQuery,
  signal: AbortSignal,
): Promise<FoundRefs> {
  const substring = foldCase(search);
  const first: RefEntry[] = [];
  const page: RefEntry[] = [];
  let total = 0;
  for await (const ref of eachRef(version.refs, prefix)) {
    if (ref.name === except || !foldCase(ref.name.slice(prefix.length)).includes(substring)) continue;
    if (total < maxSortedByDate) first.push(ref);
    if (total >= start && total < start + count) page.push(ref);
    total++;
  }
  if (total > maxSortedByDate) return { refs: page, total, isByDate: false };
  const sorted = await sortRefs(first, { by: "creator", descending: true }, version, signal);
  return { refs: sorted.slice(start, start + count), total, isByDate: true };
}

/** Iterates over refs in name order, yielding to the event loop periodically. */
export async function* eachRef(refs: Pick<RefView, "withPrefix">, prefix: ByteString): AsyncGenerator<RefEntry> {
  let count = 0;
  for (const ref of refs.withPrefix(prefix)) {
    if (++count % refsPerYield === 0) await afterPollPhase();
    yield ref;
  }
}

/** Finds the branches and tags that point to commits, by the id of the commit. */
export async function refsAt(
  refs: Pick<RefView, "withPrefix">,
  oids: Iterable<string>,
): Promise<ReadonlyMap<string, readonly ByteString[]>> {
  const found = new Map(Array.from(oids, (oid) => [oid, [] as ByteString[]]));
  for (const prefix of ["refs/heads/", "refs/tags/"]) {
    for await (const { name, oid, peeled } of eachRef(refs, prefix)) found.get(peeled ?? oid)?.push(name);
  }
  return found;
}
