import type { Placement } from "../../base/index.ts";
import {
  confirmDrain,
  endpointsMessage,
  grpcPeerOf,
  lacksStoreProbe,
  leaseChecks,
  type NodeState,
  parsePeerAddress,
  peerClient,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { LoadBalancer } from "../../db/index.ts";
import type { LfsService } from "../../lfs/index.ts";
import type { Warmer } from "../../maintenance/index.ts";
import { redactStoreUrl } from "../../objectstore/index.ts";
import type { TokenRevocations } from "../../policy/auth/index.ts";
import type { BootstrapResponse } from "../../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import { AuditedRepositories, type Repositories, type RepositoryCheck } from "../../repository/index.ts";
import type { PublicObjects, ReadLeases } from "../../storage/index.ts";
import { describeDatabase, urlsForPeers } from "../database/open-database.ts";
import type { NodePresence } from "../node-mode.ts";
import type { NodeParts } from "../node-parts.ts";
import { type ClusterParts, runTasks } from "./run-tasks.ts";

/** A node in its cluster. */
export class ClusteredPresence implements NodePresence {
  readonly clusterId: string;
  readonly locations: NodePresence["locations"];
  readonly repositories: Repositories;
  readonly lfs: LfsService;
  readonly revocations: TokenRevocations;
  readonly leases: ReadLeases;
  readonly warmer: Warmer;
  readonly publicObjects: PublicObjects | undefined;
  readonly storageError = "";
  readonly #config: Config;
  readonly #parts: NodeParts;
  readonly #cluster: ClusterParts;

  constructor(config: Config, parts: NodeParts, cluster: ClusterParts) {
    const { location, databaseLocation, stored, served } = cluster;
    this.clusterId = stored.clusterId;
    this.locations = { objectStorage: redactStoreUrl(location.storeUrl), database: describeDatabase(databaseLocation) };
    this.repositories = parts.audit ? new AuditedRepositories(served.repositories, parts.audit) : served.repositories;
    this.lfs = served.lfs;
    this.revocations = served.revokedTokens;
    this.leases = stored.leases;
    this.warmer = served.takeover.warmer;
    this.publicObjects = served.publicObjects;
    this.#config = config;
    this.#parts = parts;
    this.#cluster = cluster;
  }

  get database(): LoadBalancer | undefined {
    return this.#cluster.database.balancer;
  }

  get gossipAddress(): string {
    return this.#cluster.gossip.membership.address;
  }

  get gossipPort(): number {
    return this.#cluster.gossip.boundPort;
  }

  get membershipProblems(): readonly string[] {
    return this.#cluster.gossip.check.problems;
  }

  get alone(): boolean {
    return this.#cluster.gossip.membership.alone;
  }

  get cacheBytes(): number {
    return this.#cluster.stored.cache.sizeBytes;
  }

  get checks(): readonly RepositoryCheck[] {
    const { check, writableFormat } = this.#cluster.gossip;
    const { compactor, takeover, revokedTokens } = this.#cluster.served;
    return [check.check, compactor.check, takeover.check, ...revokedTokens.checks, ...leaseChecks(this.leases, writableFormat())];
  }

  placementOf(relativePath: string): Placement {
    return this.#cluster.catalog.placementOf(relativePath);
  }

  async bootstrap(storeProbe: string, signal: AbortSignal): Promise<BootstrapResponse> {
    const { clock, name: node, views } = this.#parts;
    const { location, databaseLocation: database, stored } = this.#cluster;
    const { replicas, seed } = views.current.ring;
    const decided = this.#cluster.gossip.membership.ring;
    return {
      clusterId: this.clusterId,
      node,
      storageName: this.#config.cluster.storageName,
      objectStorageUrl: redactStoreUrl(location.storeUrl),
      objectStorageEmbedded: location.storeEmbedded,
      databaseDirectory: database.kind === "embedded" ? database.directory : "",
      databaseUrls: database.kind === "urls" ? urlsForPeers([database.primary, ...database.replicas]) : [],
      gossipAddresses: this.#cluster.gossip.membership.liveAddresses,
      replicas,
      hashSeed: String(seed),
      replicasUndecided: decided.replicas === undefined,
      hashSeedUndecided: decided.hashSeed === undefined,
      endpoints: endpointsMessage(this.#cluster.gossip.own.current),
      lacksStoreProbe: await lacksStoreProbe(storeProbe, { clock, store: stored.store }, signal),
    };
  }

  async runTasks(signal: AbortSignal): Promise<void> {
    await runTasks(this.#config, this.#parts, this.#cluster, signal);
  }

  async whenWarm(signal: AbortSignal): Promise<void> {
    await this.#cluster.served.takeover.whenWarm(signal);
  }

  async handOver(signal: AbortSignal): Promise<void> {
    await this.#cluster.served.takeover.handOver(signal);
  }

  announce(state: NodeState): void {
    this.#cluster.gossip.membership.setState(state);
    if (state === "draining") void this.leases.release();
  }

  confirmDrain(signal: AbortSignal): Promise<readonly string[]> {
    const { clock, views, name: self } = this.#parts;
    const { credentials, gossip } = this.#cluster;
    return confirmDrain(
      {
        clock,
        views,
        pushPull: ({ gossipAddress }, limited) => gossip.membership.pushPull(parsePeerAddress(gossipAddress), limited),
        ownStatusAt: async (member, limited) => {
          await using client = peerClient(grpcPeerOf(member), credentials);
          const { members } = await client.cluster.listMembers({}, { signal: limited });
          return members.find(({ name }) => name === self)?.status;
        },
      },
      signal,
    );
  }

  async leave(signal: AbortSignal): Promise<void> {
    // Members that see this node leave look for its lease flags at once.
    await this.leases.release();
    await this.#cluster.gossip.membership.leave(signal);
  }

  async destroy(): Promise<void> {
    await this.#cluster.gossip.membership.destroy();
  }
}
