import { EventEmitter } from "node:events";
import { join } from "node:path";
import { createCatalog } from "../../catalog/index.ts";
import {
  type ClusterLocation,
  type DatabaseLocation,
  databaseOf,
  locateCluster,
  type PeerResponse,
  peerCalls,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { PeerProbes } from "../../grpc/services/index.ts";
import { disposeAsync } from "../close-stack.ts";
import { NodeDatabase } from "../database/open-database.ts";
import type { Advertisement } from "../listeners/advertisement.ts";
import type { NodeMode, NodePresence } from "../node-mode.ts";
import type { NodeParts } from "../node-parts.ts";
import { clusteredPresence } from "./clustered-presence.ts";
import { joinCluster, type StartedGossip, startGossip } from "./enter-gossip.ts";
import { openRepositories } from "./open-repositories.ts";
import { openStorage, type StorageEvents } from "./open-storage.ts";

/** A node that serves repositories from an object store, as a member of a cluster. */
export class ClusteredMode implements NodeMode {
  readonly #config: Config;
  readonly #parts: NodeParts;
  #gossip: StartedGossip | undefined;
  #presence: NodePresence | undefined;

  constructor(config: Config, parts: NodeParts) {
    this.#config = config;
    this.#parts = parts;
  }

  get probes(): PeerProbes | undefined {
    return this.#gossip?.probes;
  }

  get presence(): NodePresence | undefined {
    return this.#presence;
  }

  /** Errors: `cluster_mismatch`, `failed_precondition`, `bad_config`, the signal's reason. */
  async start(signal: AbortSignal, advertisement: Advertisement): Promise<NodePresence> {
    const [config, parts] = [this.#config, this.#parts];
    const { clock, random, logger, metrics, tasks, closing, dataDir, name, targets, tls, status } = parts;
    const credentials = { token: config.auth.token, tls: tls.forCalls };
    const calls = peerCalls({ ...credentials, self: name, cluster: config.cluster }, { clock, random, logger });

    // 1. Find the cluster's store, in the configuration, in the data directory or at a member.
    const location = await locateCluster(config, dataDir, targets, { ...calls, onWaiting: status.waitFor }, signal);

    // 2. The catalog. Its database opens last, in the background, because a node serves without one.
    const database = closing.use("database", new NodeDatabase(parts), disposeAsync);
    const catalog = await createCatalog({ startTimeoutMs: 0 }, { clock, random, logger, metrics, tasks, database });
    closing.use("catalog", catalog, disposeAsync);

    // 3. The store and the cache. A node that does not know the others yet assumes that they read only the oldest format.
    const events: StorageEvents = new EventEmitter();
    const recordFormat = () => this.#gossip?.recordFormat() ?? 1;
    const clusterPin = () => this.#gossip?.membership.pins.lowest;
    const stored = await openStorage(config, parts, { location, credentials, calls, catalog, recordFormat, clusterPin, events }, signal);

    // 4. Gossip. The members probe this node while it joins.
    const entering = { config, parts, advertisement, location, credentials, calls, stored, databaseId: () => catalog.databaseId };
    const gossip = await startGossip(entering, signal);
    this.#gossip = gossip;
    await joinCluster(entering, gossip, signal);

    // 5. The repositories, and what maintains them.
    const served = await openRepositories(config, parts, { credentials, database, catalog, stored, gossip, events }, signal);
    const databaseLocation = locateDatabase(config, dataDir, location, gossip.contact.response);
    const opened = { location, credentials, database, databaseLocation, catalog, stored, gossip, served };
    this.#presence = clusteredPresence(config, parts, opened);

    // 6. The read lease, now that this node can confirm a recall.
    const announceLease = () => gossip.membership.setLease(stored.leases.lease);
    events.on("newLease", announceLease);
    if (stored.leases.lease) announceLease();
    return this.#presence;
  }
}

/** The configured database, the one that the members use, or an embedded one of this node's own. */
function locateDatabase(config: Config, dataDir: string, location: ClusterLocation, response: PeerResponse | undefined): DatabaseLocation {
  const { url, replicas, discovery: given } = config.database;
  const discovery = given && { discovery: { ...given, snapshotFile: join(dataDir, "database-hosts.json") } };
  if (url !== undefined) return { kind: "urls", primary: url, replicas, ...discovery };
  if (location.database) return location.database;
  const reported = response && databaseOf(response);
  return reported && reported.kind !== "none" ? reported : { kind: "embedded", directory: dataDir };
}
