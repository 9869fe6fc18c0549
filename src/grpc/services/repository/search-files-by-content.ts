import { toByteString } from "../../../base/index.ts";
import { limitMatches, searchContent } from "../../../operations/read/index.ts";
import type { SearchFilesByContentRequest__Output } from "../../../proto/gen/gitaly/SearchFilesByContentRequest.ts";
import type { SearchFilesByContentResponse } from "../../../proto/gen/gitaly/SearchFilesByContentResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";
import { checkPathspecs } from "./check-pathspecs.ts";
import { checkSearch } from "./check-search.ts";

/** A size-limited match is buffered in memory, so larger limits are capped at this. */
const maxBufferedBytes = 64 * 1024 ** 2;

/** SearchFilesByContent: the lines of a revision that match a regular expression, with two lines of context. */
export function searchFilesByContent(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: SearchFilesByContentRequest__Output, call: CallContext): AsyncGenerator<SearchFilesByContentResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const displayName = checkSearch(request);
    const pattern = toByteString(request.query);
    const paths = checkPathspecs(request.pathspecs);
    await using version = await openForRead(deps, name, call);
    const tree = await version.describeObject(displayName, { as: "tree" }, call.signal);
    if (!tree) return;
    const parts = searchContent(version, { oid: tree.oid, displayName, pattern, paths }, call.signal);
    for await (const part of limitMatches(parts, {
      maxMatches: request.limit,
      maxMatchBytes: Math.min(request.maxMatchBytes, maxBufferedBytes),
    })) {
      if (part === "end") yield { endOfMatch: true };
      else for await (const { data } of dataMessages([part.data])) yield { matchData: data };
    }
  };
}
