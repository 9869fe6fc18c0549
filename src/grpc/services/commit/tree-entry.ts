import { CodedError, trimTrailing } from "../../../base/index.ts";
import { typeOfMode } from "../../../git/index.ts";
import { TreeEntryFinder } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { blobMessages } from "../blob-messages.ts";
import { lineRangeOf, openLines } from "../open-lines.ts";
import type { ServicesDeps } from "../services-deps.ts";

/**
 * TreeEntry: the entry at a path of a revision. Files come with their content, a symbolic link with its target, submodules without a size.
 */
export function treeEntry(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"TreeEntry">, call: CallContext): AsyncGenerator<ResponseOf<"TreeEntry">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    const path = trimTrailing(request.path.toString("latin1"), "/");
    if (request.path.length === 0) throw new CodedError("invalid_argument", "empty Path");
    const [limit, maxSize] = [Number(request.limit), Number(request.maxSize)];
    if (limit < 0) throw new CodedError("invalid_argument", "negative Limit");
    if (maxSize < 0) throw new CodedError("invalid_argument", "negative MaxSize");
    const range = lineRangeOf(request.lineRange);

    await using version = await openForRead(deps, name, call);
    const entry = await new TreeEntryFinder(version).find(revision, path, call.signal);
    if (!entry) throw new CodedError("not_found", "tree entry not found");
    const { oid, mode } = entry;
    const type = typeOfMode(mode);
    if (type === "commit") {
      yield { type: "COMMIT", oid, mode };
      return;
    }
    const object = await openLines(version, oid, { range, limitBytes: limit || -1 }, call.signal);
    if (object?.type !== type) throw new CodedError("corrupt", "git does not find the object that a tree names", { oid });
    const size = String(object.sizeBytes);
    if (type === "tree") {
      yield { type: "TREE", oid, size, mode };
      return;
    }
    if (maxSize > 0 && object.sizeBytes > maxSize) {
      throw new CodedError("failed_precondition", `object size (${size}) is bigger than the maximum allowed size (${maxSize})`);
    }
    yield* blobMessages({ type: "BLOB" as const, oid, size, mode }, object.chunks);
  };
}
