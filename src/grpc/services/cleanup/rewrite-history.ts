import { CodedError, forEachInSlices, type MemoryReservation } from "../../../base/index.ts";
import type { HistoryFilter } from "../../../git/index.ts";
import { rewriteHistory as rewrite } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import { checkObjectId } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Request = RequestOf<"RewriteHistory">;

const maxFilterBytes = 16 * 1024 ** 2;

/** RewriteHistory: removes blobs from the history of all refs, and replaces text in it. */
export function rewriteHistory(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "filterHistory" | "memory">) {
  return async (requests: AsyncIterable<Request>, call: CallContext): Promise<ResponseOf<"RewriteHistory">> => {
    const messages = requests[Symbol.asyncIterator]();
    const first: Request | undefined = (await messages.next()).value;
    const name = targetRepository(first?.repository, deps.storageNames);
    using memory = deps.memory?.reserve();
    const filter = await readFilter(first, messages, memory);
    const repositories = deps.repositories();
    await using version = await repositories.open(name, call.signal, { toWrite: true });
    if (version.objectFormat !== "sha1") {
      throw new CodedError("invalid_argument", "git-filter-repo does not support repositories using the SHA256 object format");
    }
    await forEachInSlices(filter.blobs, (oid) => withErrorPrefix("validating object ID", () => checkObjectId(oid, version.objectFormat)));
    const caller = programCallerOf(call, first?.repository ?? null);
    await rewrite({ repositories, name, caller, filterHistory: deps.filterHistory }, version, filter, call.signal);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

async function readFilter(
  first: Request | undefined,
  rest: AsyncIterator<Request>,
  memory: MemoryReservation | undefined,
): Promise<HistoryFilter> {
  const parts: Request[] = [];
  let bytes = 0;
  for (let request = first; request; request = (await rest.next()).value) {
    if (request !== first && request.repository)
      throw new CodedError("invalid_argument", "subsequent requests must not contain repository");
    await forEachInSlices(request.redactions, (pattern) => {
      if (pattern.includes("\n")) throw new CodedError("invalid_argument", "redaction pattern contains newline");
    });
    // Empty items and messages take memory too.
    const size = [...request.blobs, ...request.redactions].reduce((sum, { length }) => sum + length + 16, 64);
    bytes += size;
    if (bytes > maxFilterBytes) throw new CodedError("limit_exceeded", "too many object IDs and text replacements", { maxFilterBytes });
    memory?.grow(4 * size);
    parts.push(request);
  }
  const filter = { blobs: parts.flatMap(({ blobs }) => blobs), redactions: parts.flatMap(({ redactions }) => redactions) };
  if (filter.blobs.length + filter.redactions.length > 0) return filter;
  throw new CodedError("invalid_argument", "no object IDs or text replacements specified");
}
