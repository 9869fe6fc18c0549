import { CodedError } from "../../base/index.ts";
import { maxProtectedBranches } from "../../refs/index.ts";
import type { Generation } from "../records/generation.ts";

type Settings = Pick<Generation, "protectedBranches" | "settings">;

/**
 * The protection and placement after a restore. `newest` is the path's newest record, which may be a removal. The patterns are those of
 * both. The placement is the current one, and the restored one fills in what another repository at the path has not set. Errors:
 * `limit_exceeded`, since no pattern may be dropped.
 */
export function keptSettings(newest: Generation | undefined, restored: Generation): Settings {
  // Under a new name, the repository inherits nothing from one that was removed there.
  const current = newest?.path === restored.path ? newest : restored;
  const protectedBranches = [...new Set([...current.protectedBranches, ...restored.protectedBranches])].sort();
  if (protectedBranches.length > maxProtectedBranches) {
    const first = current.state === "live" ? "" : "restore the last generation before the removal, ";
    throw new CodedError(
      "limit_exceeded",
      `the current and the restored protected patterns are more than ${maxProtectedBranches}; ${first}remove some with gitaly repo set --unprotect, and try again`,
      { relativePath: current.path, patterns: protectedBranches.length },
    );
  }
  if (current.repoId === restored.repoId) return { protectedBranches, settings: current.settings };
  const { replicas, placement } = current.settings;
  const settings = { replicas: replicas || restored.settings.replicas, placement: placement || restored.settings.placement };
  return { protectedBranches, settings };
}
