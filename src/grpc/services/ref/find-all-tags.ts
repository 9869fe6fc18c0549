import { CodedError } from "../../../base/index.ts";
import { type RefOrder, sortRefs } from "../../../operations/read/index.ts";
import type { Tag } from "../../../proto/gen/gitaly/Tag.ts";
import { listRefs, type RefEntry } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunkedBatches } from "../chunked.ts";
import { commitBytes } from "../commit/commit-groups.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { readTags } from "./read-tags.ts";
import { paginateRefs, seekToPage, takeRefPage } from "./ref-page.ts";

type SortKey = NonNullable<RequestOf<"FindAllTags">["sortBy"]>["key"];
const orders: Readonly<Record<SortKey, RefOrder["by"]>> = { REFNAME: "name", VERSION_REFNAME: "version", CREATORDATE: "creator" };
const overheadBytes = 512;

/** FindAllTags: the tags with their messages and commits, sorted by name, version or date. */
export function findAllTags(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindAllTags">, call: CallContext): AsyncGenerator<ResponseOf<"FindAllTags">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkSort(request.sortBy);
    await using version = await openForRead(deps, name, call);
    const page = await pageOf(version, request, call.signal);
    for await (const tags of chunkedBatches(readTags(version, page, call.signal), sizeOf)) yield { tags };
  };
}

/** Refuses an order that the .proto file does not define: the decoder keeps its number. */
function checkSort(sortBy: RequestOf<"FindAllTags">["sortBy"]): void {
  for (const part of ["key", "direction"] as const) {
    if (typeof sortBy?.[part] === "number") throw new CodedError("invalid_argument", `unsupported sorting ${part}: ${sortBy[part]}`);
  }
}

async function pageOf(
  version: RepositoryVersion,
  { sortBy, paginationParams }: RequestOf<"FindAllTags">,
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  const descending = sortBy?.direction === "DESCENDING";
  const by = orders[sortBy?.key ?? "REFNAME"];
  if (by === "name" && !descending) return takeRefPage(seekToPage(version.refs, "refs/tags/", paginationParams), paginationParams);
  const sorted = await sortRefs(await listRefs(version.refs, ["refs/tags/"]), { by, descending }, version, signal);
  return paginateRefs(sorted, paginationParams, by === "name" ? { descending } : undefined).page;
}

function sizeOf({ name, message, targetCommit, tagger }: Tag): number {
  const texts = [name, message, tagger?.name, tagger?.email];
  return texts.reduce((sum, text) => sum + (text?.length ?? 0), overheadBytes) + (targetCommit ? commitBytes(targetCommit) : 0);
}
