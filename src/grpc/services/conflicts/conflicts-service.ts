import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { listConflictFiles } from "./list-conflict-files.ts";
import { resolveConflicts } from "./resolve-conflicts.ts";

/** The calls of gitaly.ConflictsService. */
export function conflictsService(deps: ServicesDeps): ServiceHandlers {
  return {
    ListConflictFiles: listConflictFiles(deps),
    ResolveConflicts: resolveConflicts(deps),
  };
}
