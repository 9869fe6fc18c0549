import { fileDiffStats } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkCompared, comparedTrees } from "./compared.ts";
import { ignoredSpaces } from "./diff-messages.ts";

/** DiffStats: how many lines of each file differ between two commits. */
export function diffStats(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"DiffStats">, call: CallContext): AsyncGenerator<ResponseOf<"DiffStats">> {
    const name = targetRepository(request.repository, deps.storageNames);
    // A missing repository takes precedence over other errors.
    await using version = await openForRead(deps, name, call);
    checkCompared(request);
    const trees = await comparedTrees(request, version, call.signal);
    const files = fileDiffStats(version, { ...trees, ignoredSpace: ignoredSpaces[request.whitespaceChanges] }, call.signal);
    for await (const group of chunkedAsync(files, ({ path, oldPath = "" }) => path.length + oldPath.length + 24)) {
      const stats = group.map(({ path, oldPath, linesAdded, linesRemoved }) => ({
        path: Buffer.from(path, "latin1"),
        ...(oldPath === undefined ? {} : { oldPath: Buffer.from(oldPath, "latin1") }),
        additions: linesAdded,
        deletions: linesRemoved,
      }));
      yield { stats };
    }
  };
}
