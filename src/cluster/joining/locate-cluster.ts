import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Backoff, CodedError } from "../../base/index.ts";
import type { Config, JoinAddress } from "../../config/index.ts";
import type { DiscoveryOptions } from "../../db/index.ts";
import { unopenedCopy } from "../../storage/index.ts";
import { isAuthError } from "../peer-client.ts";
import { type ClusterFacts, clusterFactsOf, readClusterFile, writeClusterFile } from "../state/cluster-file.ts";
import { belongsToCluster } from "../state/cluster-id-file.ts";
import { explainJoinFailure, type PeerResponse, type QueryPeersDeps, queryPeer, setupHint } from "./query-peers.ts";

/** Where the catalog's database is. */
export type DatabaseLocation =
  /** In the data directory of this node, or of another one on the same host. */
  | { readonly kind: "embedded"; readonly directory: string }
  | {
      readonly kind: "urls";
      readonly primary: string;
      readonly replicas: readonly string[];
      /** How this node discovers additional servers. Other nodes may do it differently. */
      readonly discovery?: DiscoveryOptions;
    }
  | { readonly kind: "none" };

const reminderIntervalMs = 60_000;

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
  if (!facts.objectStorageEmbedded) return;
  // A provisional copy does not show its id in that file.
  if ([facts.clusterId, unopenedCopy].some((id) => belongsToCluster(fileURLToPath(facts.objectStorageUrl), id))) return;
  throw new CodedError(
    "failed_precondition",
    "the cluster's store is a directory that this node cannot read; give all nodes object_storage.url and database.url of servers they can reach",
    { directory: fileURLToPath(facts.objectStorageUrl), keys: "object_storage.url, database.url" },
  );
}

/**
 * Queries all join targets, with backoff between the rounds, until one responds. A joining node never founds its own cluster, however long
 * it waits. Calls `onWaiting` after each round with the reason why no target responded.
 * Errors: `unauthenticated` or `permission_denied` if no target responds and one rejects this node's token.
 */
export async function findCluster(
  targets: readonly JoinAddress[],
  deps: QueryPeersDeps,
  onWaiting: (reason: string) => void,
  signal: AbortSignal,
): Promise<PeerResponse> {
  const backoff = new Backoff({ firstMs: 100, maxMs: 3000 }, deps);
  let remindedAtMs = Number.NEGATIVE_INFINITY;
  for (;;) {
    const failures: string[] = [];
    let refusal: CodedError | undefined;
    let hasResponse = false;
    for (const target of targets) {
      try {
        return await queryPeer(target, deps, signal);
      } catch (error) {
        signal.throwIfAborted();
        if (CodedError.is(error, "cluster_mismatch")) throw error;
        if (isAuthError(error)) refusal = error;
        hasResponse ||= CodedError.is(error) && "node" in error.fields;
        failures.push(explainJoinFailure(target, error) + setupHint(error));
      }
    }
    if (refusal) throw refusal;
    onWaiting(`no member responds yet (${failures.join("; ")})`);
    if (deps.clock.monotonic() - remindedAtMs >= reminderIntervalMs) {
      remindedAtMs = deps.clock.monotonic();
      // A node that responds and names no store is waiting too.
      const remedy = hasResponse ? ": one node must be started without --join-addr or with object_storage.url" : "";
      deps.logger.warn(`waiting for a member that knows the cluster's store${remedy}`, { failures });
    }
    await backoff.wait(signal);
  }
}
