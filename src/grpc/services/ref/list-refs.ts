import { type ByteString, CodedError, onePerTurn } from "../../../base/index.ts";
import { compileRefPattern, matchingRefs, objectDates, type RefOrder, selectRefs, sortRefs } from "../../../operations/read/index.ts";
import type { _gitaly_ListRefsRequest_SortBy__Output as SortBy } from "../../../proto/gen/gitaly/ListRefsRequest.ts";
import type { ListRefsResponse, _gitaly_ListRefsResponse_Reference as Reference } from "../../../proto/gen/gitaly/ListRefsResponse.ts";
import { oidLength, type RefEntry } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, targetRepository } from "../../server/index.ts";
import { chunked, chunkedBatches } from "../chunked.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkExcluded } from "./check-patterns.ts";
import { pageTokenErrorPrefix, pageWindow, paginateRefs } from "./ref-page.ts";

const maxPatterns = 4096;
const maxGlobs = 64;
const maxPatternBytes = 1024;
const maxPointingAtOids = 4096;
const orders: Readonly<Record<SortBy["key"], RefOrder["by"]>> = {
  REFNAME: "name",
  CREATORDATE: "creator",
  AUTHORDATE: "author",
  COMMITTERDATE: "committer",
};

/** Upper bound for the encoded size of a reference's tags and lengths. */
const referenceOverheadBytes = 48;

/**
 * ListRefs: the refs of one generation that match any pattern, in messages below 1 MiB. If the request asks for HEAD
 * and its branch exists, HEAD comes first and does not count towards a page's limit.
 */
export function listRefs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListRefs">, call: CallContext): AsyncGenerator<ListRefsResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const { ignoreCase } = request;
    checkSort(request.sortBy);
    const patterns = includedPatterns(request.patterns).map((pattern) => compileRefPattern(pattern, ignoreCase));
    const excluded = excludedPatterns(request.excludePatterns).map((pattern) => compileRefPattern(pattern, ignoreCase));
    await using version = await openForRead(deps, name, call);
    const pointingAt = checkOids(request.pointingAtOids, oidLength(version.objectFormat));
    const pointsAtOid = ({ oid, peeled }: RefEntry) => pointingAt.has(oid) || (peeled !== undefined && pointingAt.has(peeled));
    const selection = { patterns, excluded, ignoreCase, wanted: pointingAt.size === 0 ? undefined : pointsAtOid };
    const by = orders[request.sortBy?.key ?? "REFNAME"];
    const descending = request.sortBy?.direction === "DESCENDING";
    const isInByteOrder = by === "name" && !descending && !ignoreCase;
    if (isInByteOrder && patterns.length === 1 && !request.paginationParams && !request.includeTaggerDate) {
      const head = request.head ? version.refs.get(version.head) : undefined;
      return yield* streamRefs(head, matchingRefs(version.refs, selection, call.signal), request.peelTags);
    }
    const window = isInByteOrder ? withErrorPrefix(pageTokenErrorPrefix, () => pageWindow(request.paginationParams)) : undefined;
    const selected = await selectRefs(version.refs, { ...selection, window }, call.signal);
    const sorted = await sortRefs(selected, { by, descending }, version, call.signal);
    const nameOrder = by === "name" ? { descending, ignoreCase } : undefined;
    const { page, nextCursor } = withErrorPrefix(pageTokenErrorPrefix, () => paginateRefs(sorted, request.paginationParams, nameOrder));
    const head = request.head && (page.length > 0 || !request.paginationParams) ? version.refs.get(version.head) : undefined;
    const listed = head ? [{ ...head, name: "HEAD" }, ...page] : page;

    const tags = request.includeTaggerDate ? page.filter(({ peeled }) => peeled !== undefined).map(({ oid }) => oid) : [];
    const taggedAt = tags.length > 0 ? await objectDates(version, new Set(tags), "creator", call.signal) : undefined;

    let remaining = listed.length;
    const toReference = (ref: RefEntry) => referenceOf(ref, request.peelTags, taggedAt?.get(ref.oid));
    for await (const refs of onePerTurn(chunked(listed, sizeOf))) {
      const references = refs.map(toReference);
      remaining -= references.length;
      yield { references, ...(remaining === 0 && nextCursor !== "" ? { paginationCursor: { nextCursor } } : {}) };
      call.signal.throwIfAborted();
    }
  };
}

/** Holds only one message's refs in memory. */
async function* streamRefs(
  head: RefEntry | undefined,
  batches: AsyncIterable<readonly RefEntry[]>,
  peelTags: boolean,
): AsyncGenerator<ListRefsResponse> {
  async function* withHead(): AsyncGenerator<readonly RefEntry[]> {
    if (head) yield [{ ...head, name: "HEAD" }];
    yield* batches;
  }
  for await (const refs of chunkedBatches(withHead(), sizeOf)) yield { references: refs.map((ref) => referenceOf(ref, peelTags)) };
}

/** Refuses an order that the .proto file does not define: the decoder keeps its number. */
function checkSort(sortBy: SortBy | null): void {
  if (typeof sortBy?.key === "number") throw new CodedError("invalid_argument", `sorting key "${sortBy.key}" is not supported`);
  if (typeof sortBy?.direction === "number") throw new CodedError("invalid_argument", "sorting direction is not supported");
}

function includedPatterns(patterns: readonly Buffer[]): readonly ByteString[] {
  if (patterns.length === 0) throw new CodedError("invalid_argument", "patterns must have at least one entry");
  if (patterns.some((pattern) => pattern.length === 0)) throw new CodedError("invalid_argument", "a pattern is empty");
  return checkPatterns(patterns);
}

function excludedPatterns(patterns: readonly Buffer[]): readonly ByteString[] {
  const checked = checkPatterns(patterns);
  checkExcluded(checked, "refs/");
  return checked;
}

function checkPatterns(patterns: readonly Buffer[]): readonly ByteString[] {
  if (patterns.length > maxPatterns)
    throw new CodedError("invalid_argument", `too many patterns: the limit is ${maxPatterns}`, { limit: maxPatterns });
  if (patterns.some((pattern) => pattern.length > maxPatternBytes)) {
    throw new CodedError("invalid_argument", `a pattern is too long: the limit is ${maxPatternBytes} bytes`, {
      limitBytes: maxPatternBytes,
    });
  }
  const unique = [...new Set(patterns.map((pattern) => pattern.toString("latin1")))];
  if (unique.filter((pattern) => /[*?[\\]/.test(pattern)).length > maxGlobs) {
    throw new CodedError("invalid_argument", `too many patterns are globs: the limit is ${maxGlobs}`, { limit: maxGlobs });
  }
  return unique;
}

function checkOids(oids: readonly Buffer[], hexLength: number): ReadonlySet<string> {
  if (oids.length > maxPointingAtOids) {
    throw new CodedError("invalid_argument", "too many entries in pointing_at_oids", { limit: maxPointingAtOids });
  }
  const checked = oids.map((oid) => oid.toString("latin1").toLowerCase());
  if (checked.some((oid) => oid.length !== hexLength || !/^[0-9a-f]+$/.test(oid))) {
    throw new CodedError("invalid_argument", "pointing_at_oids must be full object ids");
  }
  return new Set(checked);
}

function referenceOf({ name, oid, peeled }: RefEntry, peelTags: boolean, taggedAtSeconds?: number): Reference & { name: Buffer } {
  const reference: Reference & { name: Buffer } = { name: Buffer.from(name, "latin1"), target: oid };
  if (peelTags && peeled !== undefined) reference.peeledTarget = peeled;
  if (taggedAtSeconds) reference.taggerDate = { seconds: taggedAtSeconds };
  return reference;
}

function sizeOf({ name, oid, peeled }: RefEntry): number {
  return name.length + oid.length + (peeled?.length ?? 0) + referenceOverheadBytes;
}
