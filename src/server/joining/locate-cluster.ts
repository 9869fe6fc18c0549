import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { CodedError } from "../../base/index.ts";
import type { Config, JoinAddress } from "../../config/index.ts";
import { type ClusterFacts, clusterFactsOf, readClusterFile, writeClusterFile } from "../data-dir/cluster-file.ts";
import { isOfCluster } from "../data-dir/cluster-id-file.ts";
import type { AskPeersDeps } from "./ask-peers.ts";
import type { DatabasePlace } from "./database-place.ts";
import { findCluster } from "./find-cluster.ts";

/** Where a node's cluster keeps its data. */
export interface ClusterPlace {
  readonly storeUrl: string;
  /** The store is a directory of one host. */
  readonly storeEmbedded: boolean;
  /** The id that a member named; undefined for a node with its own settings for the store, which reads the id there. */
  readonly clusterId: string | undefined;
  /** Undefined if no member named one. */
  readonly database: DatabasePlace | undefined;
  readonly replicas: number | undefined;
  readonly hashSeed: bigint | undefined;
}

/**
 * Finds the cluster's object store. In this order: the configured one; the embedded one in the data directory; the one that a member named
 * at an earlier start; for a node that joins, the one that a member names now, however long that takes.
 * Errors: `cluster_mismatch`, `bad_config`, `failed_precondition` if the store is a directory of another host.
 */
export async function locateCluster(
  config: Pick<Config, "objectStorage">,
  dataDir: string,
  targets: readonly JoinAddress[],
  deps: AskPeersDeps & { readonly onWaiting: (reason: string) => void },
  signal: AbortSignal,
): Promise<ClusterPlace> {
  const known = knownPlace(config, dataDir, targets.length > 0);
  if (known) return known;
  const answer = await findCluster(targets, deps, deps.onWaiting, signal);
  checkReachable(answer);
  writeClusterFile(dataDir, clusterFactsOf(answer));
  return placeOf(answer);
}

/** The store according to configuration and data directory alone. Undefined if a node that `joins` has to ask the members. */
export function knownPlace(config: Pick<Config, "objectStorage">, dataDir: string, joins: boolean): ClusterPlace | undefined {
  const ownDirectory = join(dataDir, "objects");
  const configured = config.objectStorage.url;
  const kept = readClusterFile(dataDir);
  if (configured !== undefined || existsSync(ownDirectory) || (!joins && !kept)) {
    return {
      storeUrl: configured ?? pathToFileURL(ownDirectory).href,
      storeEmbedded: configured === undefined,
      clusterId: undefined,
      database: undefined,
      replicas: undefined,
      hashSeed: undefined,
    };
  }
  if (!kept) return undefined;
  checkReachable(kept);
  return placeOf(kept);
}

function placeOf(facts: ClusterFacts): ClusterPlace {
  return {
    storeUrl: facts.objectStorageUrl,
    storeEmbedded: facts.objectStorageEmbedded,
    clusterId: facts.clusterId,
    database: databaseOf(facts),
    replicas: facts.replicas,
    hashSeed: BigInt(facts.hashSeed),
  };
}

/** The database that a member named; `none` if it is a directory that this node cannot reach. */
export function databaseOf(facts: ClusterFacts): DatabasePlace {
  const [primary, ...replicas] = facts.databaseUrls;
  if (primary !== undefined) return { kind: "urls", primary, replicas };
  if (facts.databaseDirectory !== "" && isOfCluster(facts.databaseDirectory, facts.clusterId))
    return { kind: "embedded", directory: facts.databaseDirectory };
  return { kind: "none" };
}

/** An embedded store is a directory of one host. Errors: `failed_precondition` on other hosts. */
function checkReachable(facts: ClusterFacts): void {
  if (!facts.objectStorageEmbedded || isOfCluster(fileURLToPath(facts.objectStorageUrl), facts.clusterId)) return;
  throw new CodedError(
    "failed_precondition",
    "the cluster's store is a directory that this node cannot read; give all nodes object_storage.url and database.url of servers they can reach",
    { directory: fileURLToPath(facts.objectStorageUrl), keys: "object_storage.url, database.url" },
  );
}
