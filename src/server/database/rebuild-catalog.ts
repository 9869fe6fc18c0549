import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { CodedError, systemClock, systemRandom } from "../../base/index.ts";
import { type ReconcileCounts, rebuild } from "../../catalog/index.ts";
import { belongsToCluster, type ClusterLocation, type DatabaseLocation, knownLocation } from "../../cluster/index.ts";
import { type Config, defaultDataDir } from "../../config/index.ts";
import { createLoadBalancer } from "../../db/index.ts";
import { openObjectStore } from "../../objectstore/index.ts";
import { type Logger, noMetrics, silentLogger } from "../../observability/index.ts";
import { createRepositorySource } from "../../repository/index.ts";
import { RepositoryScan, readStoreIdentity } from "../../storage/index.ts";
import { CloseStack, disposeAsync } from "../close-stack.ts";
import { serversOf } from "./open-database.ts";

/** Options of `rebuildCatalog`. */
export interface RebuildCatalogOptions {
  /** Counts the changes and writes nothing. */
  readonly dryRun: boolean;
  /** Rebuild even if the database lists another cluster's repositories. */
  readonly takeOver: boolean;
  /** Called with the counts so far after each page. */
  readonly onProgress: (counts: ReconcileCounts) => void;
  /** Called for each repository that cannot be read. */
  readonly onDamaged: (repository: string) => void;
}

/**
 * Makes the catalog list exactly the repositories in the object store. Nodes may run meanwhile, but none is needed: the configuration or the
 * data directory names the store and the database. Errors: `failed_precondition` if there is no store or no database, `cluster_mismatch`,
 * `store_unavailable`, `database_unavailable`.
 */
export async function rebuildCatalog(config: Config, options: RebuildCatalogOptions, signal: AbortSignal): Promise<ReconcileCounts> {
  if (config.storages.length > 0) {
    throw new CodedError("failed_precondition", "a node with [[storage]] directories has no catalog: it lists what is on its disks");
  }
  const parts = { clock: systemClock, random: systemRandom, logger: damageLogger(options.onDamaged), metrics: noMetrics };
  const { clock, random, logger } = parts;
  const closing = new CloseStack(silentLogger);
  try {
    const dataDir = config.dataDir ?? defaultDataDir(process.env);
    const location = knownLocation(config, dataDir, false);
    if (!location || (location.storeEmbedded && !existsSync(fileURLToPath(location.storeUrl)))) throw noStore();
    const store = closing.use("object store", await openObjectStore(location.storeUrl, parts), disposeAsync);
    const identity = await readStoreIdentity({ clock, random, store }, signal);
    if (!identity) throw noStore();
    const databaseLocation = databaseOf(config, dataDir, location, identity.clusterId);
    const servers = await serversOf(databaseLocation, parts, closing, signal);
    const opened = await createLoadBalancer({ ...config.database.balancer, ...servers, applicationName: "gitaly catalog rebuild" }, parts);
    const database = closing.use("database", opened, disposeAsync);
    const source = createRepositorySource(new RepositoryScan({ clock, random, store }));
    return await rebuild(
      { ...options, clusterId: identity.originId },
      { clock, random, logger, database, source, onPage: options.onProgress },
      signal,
    );
  } finally {
    await closing.close();
  }
}

/** The database of a node with this configuration and data directory. An embedded one is created only if that node would create it too. */
function databaseOf(
  config: Config,
  dataDir: string,
  location: ClusterLocation,
  clusterId: string,
): Exclude<DatabaseLocation, { kind: "none" }> {
  const { url, replicas, discovery } = config.database;
  if (url !== undefined) return { kind: "urls", primary: url, replicas, ...(discovery && { discovery }) };
  if (location.database && location.database.kind !== "none") return location.database;
  const isOwn = belongsToCluster(dataDir, clusterId) && (location.storeEmbedded || existsSync(join(dataDir, "postgres")));
  if (!location.database && isOwn) return { kind: "embedded", directory: dataDir };
  throw new CodedError(
    "failed_precondition",
    "the database of the catalog is not known; give database.url, or the data directory of its node",
    {
      dataDir,
    },
  );
}

function noStore(): CodedError {
  return new CodedError("failed_precondition", "there is no object store of a cluster; give --config, --data-dir or --object-storage");
}

/** A logger that reports damaged repositories and drops the rest: anything important reaches the caller as an error. */
function damageLogger(onDamaged: (repository: string) => void): Logger {
  return {
    ...silentLogger,
    error: (_message, fields) => {
      if (typeof fields?.["repository"] === "string") onDamaged(fields["repository"]);
    },
  };
}
