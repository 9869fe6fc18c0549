import type { Clock, Placement } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Catalog } from "../../catalog/index.ts";
import type { ClusterLocation, DatabaseLocation, MemberViews, NodeState, RevokedTokens, Takeover } from "../../cluster/index.ts";
import {
  confirmDrain,
  endpointsMessage,
  grpcPeerOf,
  lacksStoreProbe,
  leaseChecks,
  type PeerCredentials,
  parsePeerAddress,
  peerClient,
} from "../../cluster/index.ts";
import type { Compactor } from "../../maintenance/index.ts";
import type { BootstrapResponse } from "../../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import type { RepositoryCheck } from "../../repository/index.ts";
import { type ObjectStore, type ReadLeases, redactStoreUrl } from "../../storage/index.ts";
import { describeDatabase, urlsForPeers } from "../database/open-database.ts";
import type { NodePresence } from "../node-presence.ts";
import type { EnteredGossip } from "./enter-gossip.ts";

export interface ClusteredPresenceOptions {
  readonly node: string;
  readonly clusterId: string;
  readonly storageName: string;
  readonly location: ClusterLocation;
  readonly database: DatabaseLocation;
}

export interface ClusteredPresenceDeps extends Pick<EnteredGossip, "membership" | "own" | "boundPort" | "check"> {
  readonly clock: Clock;
  readonly credentials: PeerCredentials;
  readonly views: MemberViews;
  readonly store: ObjectStore;
  readonly cache: RepositoryCache;
  readonly catalog: Catalog;
  readonly background: readonly Promise<unknown>[];
  readonly revokedTokens: Pick<RevokedTokens, "checks">;
  readonly leases: ReadLeases;
  /** The newest record format that the node may write now. */
  readonly writableFormat: () => number;
  readonly compactor: Pick<Compactor, "check">;
  readonly takeover: Pick<Takeover, "check" | "whenWarm" | "handOver">;
}

/** A node in its cluster. */
export class ClusteredPresence implements NodePresence {
  readonly clusterId: string;
  readonly locations: NodePresence["locations"];
  readonly background: readonly Promise<unknown>[];
  readonly #options: ClusteredPresenceOptions;
  readonly #deps: ClusteredPresenceDeps;

  constructor(options: ClusteredPresenceOptions, deps: ClusteredPresenceDeps) {
    this.clusterId = options.clusterId;
    this.locations = { objectStorage: redactStoreUrl(options.location.storeUrl), database: describeDatabase(options.database) };
    this.background = deps.background;
    this.#options = options;
    this.#deps = deps;
  }

  get gossipAddress(): string {
    return this.#deps.membership.address;
  }

  get gossipPort(): number {
    return this.#deps.boundPort;
  }

  get membershipProblems(): readonly string[] {
    return this.#deps.check.problems;
  }

  get alone(): boolean {
    return this.#deps.membership.alone;
  }

  get cacheBytes(): number {
    return this.#deps.cache.sizeBytes;
  }

  get checks(): readonly RepositoryCheck[] {
    const { check, compactor, takeover, revokedTokens, leases, writableFormat } = this.#deps;
    return [check.check, compactor.check, takeover.check, ...revokedTokens.checks, ...leaseChecks(leases, writableFormat())];
  }

  placementOf(relativePath: string): Placement {
    return this.#deps.catalog.placementOf(relativePath);
  }

  async bootstrap(storeProbe: string, signal: AbortSignal): Promise<BootstrapResponse> {
    const { node, clusterId, storageName, location, database } = this.#options;
    const { replicas, seed } = this.#deps.views.current.ring;
    const decided = this.#deps.membership.ring;
    return {
      clusterId,
      node,
      storageName,
      objectStorageUrl: redactStoreUrl(location.storeUrl),
      objectStorageEmbedded: location.storeEmbedded,
      databaseDirectory: database.kind === "embedded" ? database.directory : "",
      databaseUrls: database.kind === "urls" ? urlsForPeers([database.primary, ...database.replicas]) : [],
      gossipAddresses: this.#deps.membership.liveAddresses,
      replicas,
      hashSeed: String(seed),
      replicasUndecided: decided.replicas === undefined,
      hashSeedUndecided: decided.hashSeed === undefined,
      endpoints: endpointsMessage(this.#deps.own.current),
      lacksStoreProbe: await lacksStoreProbe(storeProbe, this.#deps, signal),
    };
  }

  async whenWarm(signal: AbortSignal): Promise<void> {
    await this.#deps.takeover.whenWarm(signal);
  }

  async handOver(signal: AbortSignal): Promise<void> {
    await this.#deps.takeover.handOver(signal);
  }

  announce(state: NodeState): void {
    this.#deps.membership.setState(state);
    if (state === "draining") void this.#deps.leases.release();
  }

  confirmDrain(signal: AbortSignal): Promise<readonly string[]> {
    const { clock, views, membership, credentials } = this.#deps;
    return confirmDrain(
      {
        clock,
        views,
        pushPull: ({ gossipAddress }, limited) => membership.pushPull(parsePeerAddress(gossipAddress), limited),
        ownStatusAt: async (member, limited) => {
          await using client = peerClient(grpcPeerOf(member), credentials);
          const { members } = await client.cluster.listMembers({}, { signal: limited });
          return members.find(({ name }) => name === this.#options.node)?.status;
        },
      },
      signal,
    );
  }

  async leave(signal: AbortSignal): Promise<void> {
    // Members that see this node leave look for the marks at once.
    await this.#deps.leases.release();
    await this.#deps.membership.leave(signal);
  }

  async destroy(): Promise<void> {
    await this.#deps.membership.destroy();
  }
}
