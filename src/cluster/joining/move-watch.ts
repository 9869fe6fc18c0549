import type { JoinAddress } from "../../config/index.ts";
import type { StoreIdentity, WriteFence } from "../../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { addMovedFrom, checkNotMovedFrom, movedFromRefusal, readMovedFrom } from "../state/cluster-id-file.ts";
import { rememberedPeers } from "../state/persisted-peers.ts";
import { gossipTarget, type PeerResponse, type QueryPeersDeps, queryPeer, type StoreLineage } from "./query-peers.ts";

const intervalMs = 2000;

export interface MoveWatchOptions {
  readonly identity: StoreIdentity;
  readonly dataDir: string;
  /** Whether the node had served this store before its start. */
  readonly hasServed: boolean;
}

export interface MoveWatchDeps extends QueryPeersDeps, TaskDeps {
  readonly fence: Pick<WriteFence, "externalRefusal" | "refusal" | "isProvisional">;
  /** The id in the node's database; undefined until it has read one. */
  readonly databaseId: () => string | undefined;
  /** The gossip addresses of this node and the live members. */
  readonly liveAddresses: () => readonly string[];
}

/** Stops this node's writes once a peer has moved to a copy of its store. That covers a move without `--move`, as far as peers respond. */
export class MoveWatch {
  /** Queries the remembered peers that are no members. */
  readonly task: PeriodicTask;
  readonly #options: MoveWatchOptions;
  readonly #deps: MoveWatchDeps;
  /** Whether `moved-from` holds the refusal. On a full disk, it lasts until the node stops. */
  #isPersisted = false;

  constructor(options: MoveWatchOptions, deps: MoveWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.task = new PeriodicTask({ name: "move_watch", intervalMs, work: (signal) => this.#round(signal) }, deps);
  }

  /** What this node tells its peers. */
  get lineage(): StoreLineage {
    const { identity, dataDir } = this.#options;
    const { isProvisional, refusal } = this.#deps.fence;
    const { originId, sourceId = "" } = identity;
    const left = readMovedFrom(dataDir);
    return {
      originId,
      sourceId: isProvisional ? "" : sourceId,
      // The source of a restore is a backup, which the node has not served.
      movedFrom: left.includes(sourceId) ? left : [],
      databaseId: this.#deps.databaseId() ?? "",
      isFenced: refusal !== "",
    };
  }

  /** Queries the remembered peers before the node serves. Errors: `cluster_mismatch` if one has moved. */
  async checkAtStart(signal: AbortSignal): Promise<void> {
    await this.task.runOnce(signal);
    checkNotMovedFrom(this.#options.dataDir, this.#options.identity.clusterId);
  }

  /** Call this with each response of a node that may serve another store. */
  note(other: PeerResponse): void {
    if (!this.#replacesStore(other)) return;
    const { fence, logger } = this.#deps;
    if (fence.externalRefusal === "") {
      logger.error("this node takes no more writes", { reason: movedFromRefusal, peer: other.node, copy: other.objectStorageUrl });
    }
    fence.externalRefusal = movedFromRefusal;
    addMovedFrom(this.#options.dataDir, this.#options.identity.clusterId);
    this.#isPersisted = true;
  }

  /**
   * Whether the node may start although a join address leads to this node of another cluster: one that a move has left behind, or a trial
   * on a copy. `hasMember` says that another join address leads to the node's own cluster.
   */
  isTolerated(other: PeerResponse, hasMember: boolean): boolean {
    const { identity, hasServed } = this.#options;
    if (other.lineage?.originId !== identity.originId || this.#replacesStore(other)) return false;
    const isAncestor = [identity.originId, identity.sourceId].includes(other.clusterId);
    return other.lineage.isFenced || (!isAncestor && (hasServed || hasMember));
  }

  async #round(signal: AbortSignal): Promise<void> {
    const { identity, dataDir } = this.#options;
    const { clock, fence, liveAddresses } = this.#deps;
    const live = liveAddresses();
    const absent = rememberedPeers(dataDir, identity.originId, clock.now()).filter((address) => !live.includes(address));
    const query = async (target: JoinAddress) => {
      const response = await queryPeer(target, this.#deps, signal).catch(() => undefined);
      if (response) this.note(response);
    };
    await Promise.all(absent.map((address) => query(gossipTarget(address))));
    signal.throwIfAborted();
    if (!this.#isPersisted || readMovedFrom(dataDir).includes(identity.clusterId)) return;
    this.#isPersisted = false;
    fence.externalRefusal = "";
  }

  /** A trial has neither this cluster's data directories nor its database, and its store is usually a copy of a backup. */
  #replacesStore({ clusterId, lineage }: PeerResponse): boolean {
    const { identity } = this.#options;
    if (!lineage || clusterId === identity.clusterId) return false;
    const hasDatabase = lineage.databaseId !== "" && lineage.databaseId === this.#deps.databaseId();
    return lineage.movedFrom.includes(identity.clusterId) || (lineage.sourceId === identity.clusterId && hasDatabase);
  }
}
