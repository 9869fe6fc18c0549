import { type ByteString, CodedError, foldCase } from "../../base/index.ts";
import type { PaginationParameter__Output } from "../../proto/gen/gitaly/PaginationParameter.ts";
import type { RefEntry } from "../../refs/index.ts";
import { pageToken, pageTokenName } from "./page-token.ts";

/** How a listing by name is sorted. */
export interface NameOrder {
  readonly descending: boolean;
  readonly ignoreCase?: boolean;
}

/** A part of a listing, and the token for the part that follows; empty if that was the last. */
export interface RefPage {
  readonly page: readonly RefEntry[];
  readonly nextCursor: string;
}

/** With these words, ListRefs and FindLocalBranches begin an error about a page token. */
export const pageStep = "invalid page token: sending lines";

/**
 * Cuts a page from sorted refs: `limit` of them, or all if that is negative. `byName` says how they are sorted if that is by name. Then a page
 * can also follow a ref that was deleted since the last page. Errors: `invalid_argument` if the token names no place in the listing.
 */
export function cutRefPage(
  refs: readonly RefEntry[],
  pagination: PaginationParameter__Output | null,
  byName: NameOrder | undefined,
): RefPage {
  if (!pagination) return { page: refs, nextCursor: "" };
  const { pageToken: token, limit } = pagination;
  // Gitaly looks for the token only while it still wants refs.
  if (limit === 0 && token !== "") throw new CodedError("invalid_argument", "could not find page token");
  const start = token === "" ? 0 : startAfter(refs, pageTokenName(token), byName);
  const end = limit < 0 ? refs.length : Math.min(start + limit, refs.length);
  const last = limit === 0 ? undefined : refs[end - 1];
  return { page: refs.slice(start, end), nextCursor: end < refs.length && last ? pageToken(last.name) : "" };
}

/**
 * The same page of refs in ascending order by name. Looks at none that follow it, so that the first pages cost little however many refs there
 * are.
 */
export function takeRefPage(refs: Iterable<RefEntry>, pagination: PaginationParameter__Output | null): readonly RefEntry[] {
  if (!pagination || pagination.limit <= 0) return cutRefPage([...refs], pagination, { descending: false }).page;
  const after = pagination.pageToken === "" ? "" : pageTokenName(pagination.pageToken);
  const page: RefEntry[] = [];
  for (const ref of refs) {
    if (ref.name > after && page.push(ref) === pagination.limit) break;
  }
  return page;
}

function startAfter(refs: readonly RefEntry[], name: ByteString, byName: NameOrder | undefined): number {
  const found = refs.findIndex((ref) => ref.name === name);
  if (found >= 0) return found + 1;
  if (!byName) throw new CodedError("invalid_argument", "could not find page token");
  const key = byName.ignoreCase ? foldCase : (any: ByteString) => any;
  const next = refs.findIndex((ref) => (byName.descending ? key(ref.name) < key(name) : key(ref.name) > key(name)));
  return next === -1 ? refs.length : next;
}
