import { type HookedRepositories, PushHooks, type PushHooksDeps } from "../../../hooks/index.ts";
import type { HookCopies } from "../../custom-hooks/hook-copies.ts";
import type { QuarantineRegistry } from "../../quarantine-registry.ts";
import type { StoredCustomHooks } from "./stored-custom-hooks.ts";
import { StoredOutbox, type StoredOutboxDeps } from "./stored-outbox.ts";

export interface ClusteredHooksDeps extends StoredOutboxDeps, Omit<PushHooksDeps, "repositories"> {
  readonly copies: Pick<HookCopies, "with">;
  readonly quarantines: QuarantineRegistry;
  readonly stored: Pick<StoredCustomHooks, "directoryToRun" | "warnIfSkipped">;
}

/** The hooks of repositories in an object store. They see copies of the repositories, in which they cannot move refs. */
export function clusteredHooks(deps: ClusteredHooksDeps): PushHooks {
  const { hooks, copies, cluster, quarantines, stored, logger } = deps;
  const showObjects: HookedRepositories["showObjects"] = (repository, objectDir) => {
    const nodes = cluster.withoutRelay?.() ?? [];
    if (nodes.length === 0) return quarantines.register(repository, objectDir, cluster.self);
    // Those nodes would fail every callback that names a quarantine, including callbacks that need no new objects.
    if (hooks.asksGitlab) logger.warn("GitLab cannot read the objects of a push until all nodes are upgraded", { ...repository, nodes });
    return undefined;
  };
  return new PushHooks({
    ...deps,
    repositories: {
      node: cluster.self,
      showObjects,
      outbox: new StoredOutbox(deps),
      hooksDirs: async (repository, incarnation) => {
        // Stored hooks come from GitLab. Without it, no push pays for the lookup.
        if (hooks.asksGitlab && incarnation) stored.warnIfSkipped(repository, incarnation);
        return [hooks.dirOf(repository.relativePath), await stored.directoryToRun(repository, incarnation)].filter(
          (dir) => dir !== undefined,
        );
      },
      withDirectories:
        ({ relativePath }) =>
        (work, signal) =>
          copies.with(relativePath, work, signal),
    },
  });
}
