import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitDelta } from "./commit-delta.ts";
import { commitDiff } from "./commit-diff.ts";
import { diffBlobs } from "./diff-blobs.ts";
import { diffStats } from "./diff-stats.ts";
import { findChangedPaths } from "./find-changed-paths.ts";
import { getPatchId } from "./get-patch-id.ts";
import { rawDiff } from "./raw-diff.ts";
import { rawPatch } from "./raw-patch.ts";

/** The calls of gitaly.DiffService. */
export function diffService(deps: ServicesDeps): ServiceHandlers {
  return {
    CommitDiff: commitDiff(deps),
    CommitDelta: commitDelta(deps),
    RawDiff: rawDiff(deps),
    RawPatch: rawPatch(deps),
    DiffStats: diffStats(deps),
    FindChangedPaths: findChangedPaths(deps),
    DiffBlobs: diffBlobs(deps),
    GetPatchID: getPatchId(deps),
  };
}
