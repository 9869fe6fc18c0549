import { CodedError } from "../../base/index.ts";
import type { StoreIdentity, WriteFence } from "../../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { addMovedFrom, checkNotMovedFrom, markServed, movedFromRefusal, readMovedFrom } from "../state/cluster-id-file.ts";
import { rememberedPeers } from "../state/persisted-peers.ts";
import { gossipTarget, type PeerResponse, type QueryPeersDeps, queryPeer, type StoreLineage } from "./query-peers.ts";

const intervalMs = 2000;
/** The delay between two queries of an absent peer is a tenth of its absence, up to this. */
const maxQueryDelayMs = 60_000;
const servedMarkIntervalMs = 60_000;

const provisionalRefusal =
  "a peer serves a copy of this object store; after a move, set object_storage.url to the copy; if the copy is a backup, stop that peer";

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
  /** Whether a peer on a provisional copy has responded since the last round began. It stops writes only as long as it runs. */
  #sawProvisional = false;
  /** By gossip address: since when a remembered peer is no member, and when it is queried next. */
  #absent = new Map<string, { readonly sinceMs: number; dueAtMs: number }>();
  #markedAtMs: number;

  constructor(options: MoveWatchOptions, deps: MoveWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#markedAtMs = deps.clock.monotonic();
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
      sourceId,
      // The source of a restore is a backup, which the node has not served.
      movedFrom: left.includes(sourceId) ? left : [],
      databaseId: this.#deps.databaseId() ?? "",
      isFenced: refusal !== "",
      isProvisional,
    };
  }

  /** Queries the remembered peers before the node serves. Errors: `cluster_mismatch` if one has moved. */
  async checkAtStart(signal: AbortSignal): Promise<void> {
    await this.task.runOnce(signal);
    checkNotMovedFrom(this.#options.dataDir, this.#options.identity.clusterId);
    if (this.#sawProvisional) throw new CodedError("cluster_mismatch", provisionalRefusal);
  }

  /** Call this with each response of a node that may serve another store. */
  note(other: PeerResponse): void {
    const { fence, logger } = this.#deps;
    // The store's own mark is enough, and its removal must free this node.
    if (!this.#replacesStore(other) || fence.refusal !== fence.externalRefusal || this.#isPersisted) return;
    const isProvisional = other.lineage?.isProvisional === true;
    const reason = isProvisional ? provisionalRefusal : movedFromRefusal;
    if (fence.externalRefusal !== reason)
      logger.error("this node takes no more writes", { reason, peer: other.node, copy: other.objectStorageUrl });
    fence.externalRefusal = reason;
    this.#sawProvisional ||= isProvisional;
    if (isProvisional) return;
    addMovedFrom(this.#options.dataDir, this.#options.identity.clusterId);
    this.#isPersisted = true;
  }

  /**
   * Whether the node may start although a join address leads to this node of another cluster: one that a move has left behind, a trial
   * on a copy, or a stranger that has taken the address of an earlier member.
   * `hasMember` says that another join address leads to the node's own cluster.
   */
  isTolerated(other: PeerResponse, hasMember: boolean): boolean {
    const { identity, hasServed, dataDir } = this.#options;
    if (this.#replacesStore(other)) return false;
    if (other.lineage?.originId !== identity.originId) {
      const isStranger = ![identity.originId, identity.sourceId].includes(other.clusterId);
      return isStranger && hasServed && rememberedPeers(dataDir, identity.originId, this.#deps.clock.now()).length > 0;
    }
    const isAncestor = [identity.originId, identity.sourceId].includes(other.clusterId);
    // Nodes with new data directories may have moved to a direct copy.
    const isDirectCopy = other.lineage.sourceId === identity.clusterId;
    return other.lineage.isFenced || (!isAncestor && (hasMember || (hasServed && !isDirectCopy)));
  }

  async #round(signal: AbortSignal): Promise<void> {
    const { identity, dataDir } = this.#options;
    const { clock, fence } = this.#deps;
    this.#sawProvisional = false;
    if (clock.monotonic() - this.#markedAtMs >= servedMarkIntervalMs) {
      this.#markedAtMs = clock.monotonic();
      markServed(dataDir, clock.now());
    }
    const query = async (address: string) => {
      const response = await queryPeer(gossipTarget(address), this.#deps, signal).catch(() => undefined);
      if (!response) return;
      // It runs, and may yet begin to replace this store.
      if (response.clusterId !== identity.clusterId && response.lineage?.originId === identity.originId) this.#absent.delete(address);
      this.note(response);
    };
    await Promise.all(this.#duePeers().map(query));
    signal.throwIfAborted();
    if (fence.externalRefusal === provisionalRefusal && !this.#sawProvisional) fence.externalRefusal = "";
    if (!this.#isPersisted || readMovedFrom(dataDir).includes(identity.clusterId)) return;
    this.#isPersisted = false;
    fence.externalRefusal = "";
  }

  /** The remembered peers that are no members, and whose turn it is. */
  #duePeers(): readonly string[] {
    const { identity, dataDir } = this.#options;
    const { clock, liveAddresses } = this.#deps;
    const [live, nowMs] = [liveAddresses(), clock.monotonic()];
    const addresses = rememberedPeers(dataDir, identity.originId, clock.now()).filter((address) => !live.includes(address));
    this.#absent = new Map(addresses.map((address) => [address, this.#absent.get(address) ?? { sinceMs: nowMs, dueAtMs: nowMs }]));
    const due = [...this.#absent].filter(([, { dueAtMs }]) => dueAtMs <= nowMs + intervalMs);
    for (const [, peer] of due) peer.dueAtMs = nowMs + Math.min(maxQueryDelayMs, (nowMs - peer.sinceMs) / 10);
    return due.map(([address]) => address);
  }

  /** A trial has neither this cluster's data directories nor its database, and its store is usually a copy of a backup. */
  #replacesStore({ clusterId, lineage }: PeerResponse): boolean {
    const { identity } = this.#options;
    if (!lineage || clusterId === identity.clusterId) return false;
    const hasDatabase = lineage.databaseId !== "" && lineage.databaseId === this.#deps.databaseId();
    return lineage.movedFrom.includes(identity.clusterId) || (lineage.sourceId === identity.clusterId && hasDatabase);
  }
}
