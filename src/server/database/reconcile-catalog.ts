import { type ChangeSource, Reconciler, type RequiredReconcilerOptions } from "../../catalog/index.ts";
import type { MemberViews } from "../../cluster/index.ts";
import type { LoadBalancer } from "../../db/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { createRepositorySource } from "../../repository/index.ts";
import { changedRepositories, RepositoryScan } from "../../storage/index.ts";
import type { NodeParts } from "../node-parts.ts";

/**
 * Reconciles the catalog with the object store, until `signal` aborts. An interval of 0 disables it.
 * Never rejects.
 */
export async function reconcileCatalog(
  options: RequiredReconcilerOptions,
  deps: Pick<NodeParts, "clock" | "random" | "logger" | "metrics" | "tasks" | "views" | "status"> & {
    readonly database: LoadBalancer;
    readonly store: ObjectStore;
    readonly areMarksComplete: () => boolean;
    readonly isReplaced: () => boolean;
  },
  signal: AbortSignal,
): Promise<void> {
  const { clock, random, logger, metrics, tasks, views, database, store, isReplaced } = deps;
  if (options.intervalMs === 0 || signal.aborted) return;
  const source = createRepositorySource(new RepositoryScan({ store, clock, random }));
  const changes: ChangeSource = {
    areComplete: deps.areMarksComplete,
    since: (ageMs, limited) => changedRepositories(ageMs, deps, limited),
  };
  const onOwner = (isForeign: boolean) => {
    deps.status.catalogError = isForeign
      ? "the database has another cluster's catalog; correct database.url, or run gitaly catalog rebuild"
      : "";
  };
  await using reconciler = new Reconciler(options, {
    database,
    source,
    changes,
    clock,
    random,
    logger,
    metrics,
    tasks,
    onOwner,
    isReplaced,
  });
  // A member that fails may have committed changes without recording them in the catalog.
  using _watch = onMemberFailed(views, () => reconciler.ask());
  await new Promise((resolve) => signal.addEventListener("abort", resolve, { once: true }));
}

/** Calls `listener` whenever another member fails. */
function onMemberFailed(views: MemberViews, listener: () => void): Disposable {
  let known: ReadonlySet<string> = failedMembers(views);
  return views.onChange(() => {
    const failed = failedMembers(views);
    if ([...failed].some((name) => !known.has(name))) listener();
    known = failed;
  });
}

function failedMembers({ current }: MemberViews): ReadonlySet<string> {
  return new Set(current.members.filter(({ status }) => status === "failed").map(({ name }) => name));
}
