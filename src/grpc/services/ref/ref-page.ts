import * as z from "zod";
import { type ByteString, CodedError, foldCase, toByteString } from "../../../base/index.ts";
import type { PaginationParameter__Output } from "../../../proto/gen/gitaly/PaginationParameter.ts";
import type { RefEntry, RefView } from "../../../refs/index.ts";

/** The longest name of a ref fits in any encoding. */
const maxTokenLength = 65_536;
const tokenSchema = z.object({ ref_name: z.string().min(1) });

/** How a listing by name is sorted. */
export interface NameOrder {
  readonly descending: boolean;
  readonly ignoreCase?: boolean;
}

/** A page of a listing, and the token for the next page; empty after the last. */
export interface RefPage {
  readonly page: readonly RefEntry[];
  readonly nextCursor: string;
}

/** The prefix of page token errors in ListRefs and FindLocalBranches. */
export const pageTokenErrorPrefix = "invalid page token: sending lines";

/**
 * Returns a page of sorted refs: `limit` of them, or all if that is negative. `byName` gives the order if they are sorted by name. Then the
 * token may also name a ref that was deleted since the last page. Errors: `invalid_argument` if the token is not found in the listing.
 */
export function paginateRefs(
  refs: readonly RefEntry[],
  pagination: PaginationParameter__Output | null,
  byName: NameOrder | undefined,
): RefPage {
  if (!pagination) return { page: refs, nextCursor: "" };
  const { pageToken: token, limit } = pagination;
  // Gitaly stops looking for the token once the limit is reached.
  if (limit === 0 && token !== "") throw new CodedError("invalid_argument", "could not find page token");
  const start = token === "" ? 0 : startAfter(refs, pageTokenName(token), byName);
  const end = limit < 0 ? refs.length : Math.min(start + limit, refs.length);
  const last = limit === 0 ? undefined : refs[end - 1];
  return { page: refs.slice(start, end), nextCursor: end < refs.length && last ? pageToken(last.name) : "" };
}

/** The part of a listing in ascending byte order that `paginateRefs` needs: the token's ref, the page and one more. Undefined for all. */
export function pageWindow(
  pagination: PaginationParameter__Output | null,
): { readonly from: ByteString; readonly limit: number } | undefined {
  if (!pagination || pagination.limit <= 0) return undefined;
  return { from: pagination.pageToken === "" ? "" : pageTokenName(pagination.pageToken), limit: pagination.limit + 2 };
}

/**
 * Like `paginateRefs`, for refs in ascending name order. Stops iterating at the end of the page, so that the first pages are cheap however
 * many refs there are.
 */
export function takeRefPage(refs: Iterable<RefEntry>, pagination: PaginationParameter__Output | null): readonly RefEntry[] {
  if (!pagination || pagination.limit <= 0) return paginateRefs([...refs], pagination, { descending: false }).page;
  const after = pagination.pageToken === "" ? "" : pageTokenName(pagination.pageToken);
  const page: RefEntry[] = [];
  for (const ref of refs) {
    if (ref.name > after && page.push(ref) === pagination.limit) break;
  }
  return page;
}

/** The refs that start with `prefix`, for `takeRefPage`. Seeks to the page token. */
export function seekToPage(refs: RefView, prefix: ByteString, pagination: PaginationParameter__Output | null): Iterable<RefEntry> {
  const from = pageWindow(pagination)?.from ?? "";
  if (from.startsWith(prefix)) return refs.withPrefix(prefix, from);
  return from < prefix ? refs.withPrefix(prefix) : [];
}

function startAfter(refs: readonly RefEntry[], name: ByteString, byName: NameOrder | undefined): number {
  const found = refs.findIndex((ref) => ref.name === name);
  if (found >= 0) return found + 1;
  if (!byName) throw new CodedError("invalid_argument", "could not find page token");
  const key = byName.ignoreCase ? foldCase : (any: ByteString) => any;
  const next = refs.findIndex((ref) => (byName.descending ? key(ref.name) < key(name) : key(ref.name) > key(name)));
  return next === -1 ? refs.length : next;
}

/**
 * Converts a ref name to a page token, which is JSON in base64 as Gitaly's. JSON holds text, but a ref name is bytes. A name that is not UTF-8
 * becomes a colon and hexadecimal digits; no ref name contains a colon.
 */
export function pageToken(name: ByteString): string {
  const bytes = Buffer.from(name, "latin1");
  const text = bytes.toString("utf8");
  const encoded = toByteString(text) === name ? text : `:${bytes.toString("hex")}`;
  return Buffer.from(JSON.stringify({ ref_name: encoded })).toString("base64");
}

/** Converts a page token back to the ref name. Clients may also send the name itself. Errors: `invalid_argument`. */
export function pageTokenName(token: string): ByteString {
  const encoded = nameIn(token) ?? token;
  return encoded.startsWith(":") ? Buffer.from(encoded.slice(1), "hex").toString("latin1") : toByteString(encoded);
}

function nameIn(token: string): string | undefined {
  if (token.length > maxTokenLength)
    throw new CodedError("invalid_argument", `the page token is too long: it may have at most ${maxTokenLength} characters`, {
      maxTokenLength,
    });
  try {
    return tokenSchema.parse(JSON.parse(Buffer.from(token, "base64").toString("utf8"))).ref_name;
  } catch {
    return undefined;
  }
}
