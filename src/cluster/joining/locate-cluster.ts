import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { CodedError } from "../../base/index.ts";
import type { Config, JoinAddress } from "../../config/index.ts";
import { type ClusterFacts, clusterFactsOf, readClusterFile, writeClusterFile } from "../state/cluster-file.ts";
import { belongsToCluster } from "../state/cluster-id-file.ts";
import type { DatabaseLocation } from "./database-location.ts";
import { findCluster } from "./find-cluster.ts";
import type { QueryPeersDeps } from "./query-peers.ts";

/** Where a node's cluster stores its data. */
export interface ClusterLocation {
  readonly storeUrl: string;
  /** The store is a directory of one host. */
  readonly storeEmbedded: boolean;
  /** The id that a member reported; undefined for a node with its own settings for the store, which reads the id there. */
  readonly clusterId: string | undefined;
  /** Undefined if no member reported one. */
  readonly database: DatabaseLocation | undefined;
  readonly replicas: number | undefined;
  readonly hashSeed: bigint | undefined;
}

/**
 * Finds the cluster's object store. In this order: the configured one; the embedded one in the data directory; the one that a member
 * reported at an earlier start; for a joining node, the one that a member reports now, however long that takes.
 * Errors: `cluster_mismatch`, `bad_config`, `failed_precondition` if the store is a directory of another host.
 */
export async function locateCluster(
  config: Pick<Config, "objectStorage">,
  dataDir: string,
  targets: readonly JoinAddress[],
  deps: QueryPeersDeps & { readonly onWaiting: (reason: string) => void },
  signal: AbortSignal,
): Promise<ClusterLocation> {
  const known = knownLocation(config, dataDir, targets.length > 0);
  if (known) return known;
  const response = await findCluster(targets, deps, deps.onWaiting, signal);
  checkReachable(response);
  writeClusterFile(dataDir, clusterFactsOf(response));
  return locationOf(response);
}

/** The store according to configuration and data directory alone. Undefined if a node that `joins` has to query the members. */
export function knownLocation(config: Pick<Config, "objectStorage">, dataDir: string, joins: boolean): ClusterLocation | undefined {
  const ownDirectory = join(dataDir, "objects");
  const configured = config.objectStorage.url;
  const persisted = readClusterFile(dataDir);
  if (configured !== undefined || existsSync(ownDirectory) || (!joins && !persisted)) {
    return {
      storeUrl: configured ?? pathToFileURL(ownDirectory).href,
      storeEmbedded: configured === undefined,
      clusterId: undefined,
      database: undefined,
      replicas: undefined,
      hashSeed: undefined,
    };
  }
  if (!persisted) return undefined;
  checkReachable(persisted);
  return locationOf(persisted);
}

function locationOf(facts: ClusterFacts): ClusterLocation {
  return {
    storeUrl: facts.objectStorageUrl,
    storeEmbedded: facts.objectStorageEmbedded,
    clusterId: facts.clusterId,
    database: databaseOf(facts),
    replicas: facts.replicas,
    hashSeed: BigInt(facts.hashSeed),
  };
}

/** The database that a member reported; `none` if it is a directory that this node cannot reach. */
export function databaseOf(facts: ClusterFacts): DatabaseLocation {
  const [primary, ...replicas] = facts.databaseUrls;
  if (primary !== undefined) return { kind: "urls", primary, replicas };
  if (facts.databaseDirectory !== "" && belongsToCluster(facts.databaseDirectory, facts.clusterId))
    return { kind: "embedded", directory: facts.databaseDirectory };
  return { kind: "none" };
}

/** An embedded store is a directory of one host. Errors: `failed_precondition` on other hosts. */
function checkReachable(facts: ClusterFacts): void {
  if (!facts.objectStorageEmbedded || belongsToCluster(fileURLToPath(facts.objectStorageUrl), facts.clusterId)) return;
  throw new CodedError(
    "failed_precondition",
    "the cluster's store is a directory that this node cannot read; give all nodes object_storage.url and database.url of servers they can reach",
    { directory: fileURLToPath(facts.objectStorageUrl), keys: "object_storage.url, database.url" },
  );
}
