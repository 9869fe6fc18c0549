import { CodedError, errnoOf, neverAborted, type Random, randomHex, startDeadline } from "../../base/index.ts";
import { migrate } from "../migrate.ts";
import { beginFullPass, forgetCoverage, saveFullPass } from "./coverage.ts";
import { type Holder, readLease, releaseLease, renewLease, stealLease } from "./lease.ts";
import { type ReconcileCounts, type ReconcileDeps, reconcile } from "./reconcile.ts";
import { hasTables } from "./rows.ts";

export interface RebuildOptions {
  /** Id of the cluster that owns the object store. */
  readonly clusterId: string;
  /** Counts the repairs without writing them. */
  readonly dryRun: boolean;
  /** Rebuilds the catalog even if it belongs to another cluster. */
  readonly takeOver: boolean;
}

/** Another process may take over after this long without a renewal. */
const leaseMs = 60_000;
const endTimeoutMs = 2000;
/** PostgreSQL's SQLSTATE. */
const undefinedColumn = "42703";

/**
 * Migrates the schema and makes the catalog match the object store, by a thorough comparison. Errors: those of
 * `reconcile`; `cluster_mismatch` if the catalog belongs to another cluster; `failed_precondition` for a dry run on an older schema.
 */
export async function rebuild(
  { clusterId, dryRun, takeOver }: RebuildOptions,
  deps: ReconcileDeps & { readonly random: Random },
  signal: AbortSignal,
): Promise<ReconcileCounts> {
  const { database } = deps;
  if (!dryRun) await migrate(database, signal);
  const tables = !dryRun || (await hasTables(database, signal));
  const lease = tables ? await readLease(database, signal) : undefined;
  if (lease && lease.clusterId !== clusterId && !takeOver) {
    throw new CodedError("cluster_mismatch", "the catalog belongs to another cluster; --take-over assigns it to this one", {
      store: clusterId,
      database: lease.clusterId,
    });
  }
  const options = { thorough: true, dryRun, hasTables: tables };
  if (dryRun) return await reconcile(options, deps, signal).catch(explainOlderSchema);
  const by: Holder = { clusterId, holder: `rebuild ${randomHex(deps.random, 8)}`, leaseMs };
  await stealLease(database, by, signal);
  let whole = false;
  try {
    // If the rebuild is interrupted, the nodes finish it with a full pass.
    await forgetCoverage(database, signal);
    const counts = await reconcile(options, { ...deps, onPage: (sofar) => page(by, deps, sofar, signal) }, signal);
    await beginFullPass(database, by.holder, signal);
    await saveFullPass(database, by.holder, undefined, signal);
    whole = true;
    return counts;
  } finally {
    // The lease ends after an abort, too. Otherwise nodes would wait for it to expire.
    using deadline = startDeadline(deps.clock, endTimeoutMs, neverAborted);
    await releaseLease(database, by.holder, whole, deadline.signal).catch((error) =>
      deps.logger.warn("cannot release the lease of a catalog rebuild", { error }),
    );
  }
}

/** A dry run does not migrate, so it may read columns that the catalog does not have yet. */
function explainOlderSchema(cause: unknown): never {
  if (errnoOf(cause) !== undefinedColumn) throw cause;
  const message = "the catalog has the schema of an older release; start an upgraded node first, or run without --dry-run";
  throw new CodedError("failed_precondition", message, {}, { cause });
}

/** Ignores whether the lease was lost: a process that has taken over writes the same rows. */
async function page(by: Holder, { database, onPage }: ReconcileDeps, counts: ReconcileCounts, signal: AbortSignal): Promise<void> {
  await renewLease(database, by, signal);
  await onPage?.(counts);
}
