import { fileDiffStats } from "../../../operations/read/index.ts";
import type { DiffStatsRequest__Output } from "../../../proto/gen/gitaly/DiffStatsRequest.ts";
import type { DiffStatsResponse } from "../../../proto/gen/gitaly/DiffStatsResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkCompared, comparedTrees } from "./compared.ts";
import { ignoredSpaces } from "./ignored-space.ts";

/** DiffStats: how many lines of each file differ between two commits. */
export function diffStats(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: DiffStatsRequest__Output, call: CallContext): AsyncGenerator<DiffStatsResponse> {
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
