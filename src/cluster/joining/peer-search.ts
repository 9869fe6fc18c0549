import { CodedError, startDeadline } from "../../base/index.ts";
import { isLoopback } from "../../config/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { clusterIdCodec } from "../membership/node-meta.ts";
import { parsePeerAddress } from "../peer-client.ts";
import type { AddressRecord } from "./address-records.ts";
import type { JoinLoopDeps } from "./join-loop.ts";
import { gossipTarget, otherToken, type PeerResponse, type QueryPeersDeps, queryPeer, TokenRefusal } from "./query-peers.ts";

export interface PeerSearchDeps extends QueryPeersDeps, TaskDeps, Pick<JoinLoopDeps, "clusterId" | "isMember" | "join" | "inherit"> {
  readonly storageName: string;
  readonly own: () => AddressRecord;
  /** The gossip addresses of earlier members. */
  readonly remembered: () => readonly string[];
  /** The store's records of other nodes, newest first. */
  readonly recorded: () => readonly AddressRecord[];
  /** The gossip addresses of this node and the live members. */
  readonly liveAddresses: () => readonly string[];
  /** Whether the responding node has proved that it uses this node's store. Errors: `cluster_mismatch` if it uses a copy. */
  readonly sharesStore: (response: PeerResponse, signal: AbortSignal) => Promise<boolean>;
  /** A node that leaves must not join again. */
  readonly isLeaving: () => boolean;
}

/** What the last query of an address found. */
type Finding =
  | { readonly kind: "nothing" | "starting" }
  /** A node of another cluster, or of a copy of the store. It has a message if it may be a misconfigured node of this one. */
  | { readonly kind: "stranger"; readonly message?: string }
  /** A node of this cluster that is no member: because a join failed, or because the two are not configured as peers. */
  | { readonly kind: "split" | "independent"; readonly message: string; readonly cause?: string };

/** An address at which no member is. */
interface Missing {
  readonly sinceMs: number;
  isSolo: boolean;
  isOverdue: boolean;
  dueAtMs: number;
  finding: Finding;
}

const intervalMs = 1000;
/** The delay between two queries of an address is a tenth of the time that it has been missing, up to this. */
const maxDelayMs = 30_000;
const strangerDelayMs = 600_000;
const maxRecorded = 64;
const maxConcurrent = 16;
const joinTimeoutMs = 30_000;
/** How long a start waits for nodes that are starting too, and how often it queries them. */
const settleTimeoutMs = 5000;
const settleIntervalMs = 200;

/**
 * Joins the nodes of this cluster that neither gossip nor a join address leads to: earlier members, and those that have recorded their
 * address in the store. Such an address may belong to anybody by now, so only a node with this cluster's id can fail this one.
 */
export class PeerSearch {
  readonly task: PeriodicTask;
  readonly #deps: PeerSearchDeps;
  #missing = new Map<string, Missing>();

  constructor(deps: PeerSearchDeps) {
    this.#deps = deps;
    this.task = new PeriodicTask({ name: "peer_search", intervalMs, firstDelayMs: 0, work: (signal) => this.#round(signal) }, deps);
  }

  /** The nodes of this cluster that run and could not be joined, unless one of the `reported` problems gives the same cause. */
  problemsBesides(reported: readonly string[]): readonly string[] {
    const isReported = (cause: string | undefined) => cause !== undefined && reported.some((problem) => problem.includes(cause));
    return messagesOf(this.#found("split").filter((finding) => !("cause" in finding && isReported(finding.cause))));
  }

  /** The nodes that serve this store separately: under another storage name, like this one without a join address, or with other keys. */
  get notes(): readonly string[] {
    return messagesOf([...this.#found("independent"), ...this.#found("stranger")]);
  }

  /** Waits a few seconds for the nodes that were found while they were starting, so that nodes that start together are ready as one ring. */
  async settle(signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps;
    const endMs = clock.monotonic() + settleTimeoutMs;
    while (this.#found("starting").length > 0 && clock.monotonic() < endMs) {
      await clock.sleep(settleIntervalMs, signal);
      await this.task.runOnce(signal);
    }
  }

  #found(kind: Finding["kind"]): readonly Finding[] {
    const live = this.#deps.liveAddresses();
    return [...this.#missing].flatMap(([address, { finding }]) => (finding.kind === kind && !live.includes(address) ? [finding] : []));
  }

  async #round(signal: AbortSignal): Promise<void> {
    const { clock, logger, isLeaving } = this.#deps;
    if (isLeaving()) return;
    this.#updateMissing();
    const due = [...this.#missing].filter(([, { dueAtMs }]) => dueAtMs <= clock.monotonic());
    // One join usually makes the other nodes members too, so the joins take turns.
    let lastJoin: Promise<unknown> = Promise.resolve();
    const inTurn = (work: () => Promise<Finding>) => {
      const result = lastJoin.then(work);
      lastJoin = result.catch(() => {});
      return result;
    };
    const search = async ([address, missing]: [string, Missing]) => {
      missing.finding = await queryPeer(gossipTarget(address), this.#deps, signal)
        .then((response) => inTurn(() => this.#join(response, missing.isSolo, signal)))
        .catch((error: unknown): Finding => {
          logger.debug("no node of this cluster responds at an earlier address", { address, error });
          return findingOf(error, address, missing, this.#deps.clusterId);
        });
      missing.dueAtMs = clock.monotonic() + delayOf(missing, clock.monotonic());
    };
    due.sort(([, a], [, b]) => a.dueAtMs - b.dueAtMs);
    await Promise.all(due.slice(0, maxConcurrent).map(search));
    signal.throwIfAborted();
  }

  #updateMissing(): void {
    const { clock, remembered, recorded, liveAddresses } = this.#deps;
    const [own, live, nowMs] = [this.#deps.own(), new Set(liveAddresses()), clock.monotonic()];
    const isOnLoopback = (address: string) => isLoopback(parsePeerAddress(address).host);
    // Another host's loopback address means nothing here.
    const records = recorded().filter(({ address }) => !live.has(address) && (!isOnLoopback(address) || isOnLoopback(own.address)));
    const earlier = remembered().flatMap((address) => (live.has(address) ? [] : [{ address, isSolo: false, isOverdue: false }]));
    const before = this.#missing;
    this.#missing = new Map();
    for (const { address, isSolo, isOverdue = false } of [...records.slice(0, maxRecorded), ...earlier]) {
      const missing = before.get(address) ?? { sinceMs: nowMs, isSolo, isOverdue, dueAtMs: nowMs, finding: { kind: "nothing" } };
      missing.isSolo = isSolo && own.isSolo;
      missing.isOverdue = isOverdue;
      this.#missing.set(address, missing);
    }
  }

  /** Call this when the store's records or this node's address have changed. Every missing address is queried at once. */
  restart(): void {
    for (const [address, missing] of this.#missing) {
      const nowMs = this.#deps.clock.monotonic();
      this.#missing.set(address, { ...missing, sinceMs: nowMs, dueAtMs: nowMs });
    }
    this.task.wake();
  }

  /** Errors: those of `sharesStore`. */
  async #join(response: PeerResponse, isSolo: boolean, signal: AbortSignal): Promise<Finding> {
    const { clock, logger, clusterId, storageName, isMember, sharesStore, isLeaving, join, inherit } = this.#deps;
    if (response.clusterId !== clusterId) return { kind: "stranger" };
    if (isMember(response)) return { kind: "nothing" };
    using deadline = startDeadline(clock, joinTimeoutMs, signal);
    if (!(await sharesStore(response, deadline.signal)) || isLeaving()) return { kind: "nothing" };
    const split = `${response.node} at ${response.endpoints.gossipAddress} serves this cluster's store in a separate ring`;
    if (response.storageName !== storageName) return { kind: "independent", message: `${split}, with another cluster.storage_name` };
    if (isSolo) return { kind: "independent", message: `${split}; give one of the nodes a join address` };
    try {
      if (!(await join(response, deadline.signal))) return { kind: "split", message: split };
    } catch (error) {
      const cause = error instanceof Error ? error.message : String(error);
      return { kind: "split", message: `${split}: ${cause}`, cause };
    }
    logger.info("joined a node that was missing from the cluster", { member: response.node });
    inherit(response);
    return { kind: "nothing" };
  }
}

function messagesOf(findings: readonly Finding[]): readonly string[] {
  return [...new Set(findings.flatMap((finding) => ("message" in finding ? (finding.message ?? []) : [])))].sort();
}

function findingOf(error: unknown, address: string, { isSolo, isOverdue }: Missing, clusterId: string): Finding {
  if (error instanceof TokenRefusal) {
    const { member } = error;
    // Without the token, only the record's age tells this store from a byte copy, which has the same id.
    if (member.metaId !== clusterIdCodec.metaIdOf(clusterId) || isOverdue) return { kind: "stranger" };
    return {
      kind: isSolo ? "independent" : "split",
      message: `${member.name} at ${member.gossipAddress} shares this store but ${otherToken}`,
    };
  }
  if (CodedError.is(error, "cluster_mismatch")) {
    if (error.fields["reason"] !== "key" || isOverdue) return { kind: "stranger" };
    // Without the key, the node's cluster id is unknown.
    return { kind: "stranger", message: `the node at ${address} has other cluster.encryption_keys; a node of this store had that address` };
  }
  return { kind: !isSolo && CodedError.is(error, "node_unavailable") && "node" in error.fields ? "starting" : "nothing" };
}

function delayOf({ sinceMs, finding }: Missing, nowMs: number): number {
  if (finding.kind === "stranger") return strangerDelayMs;
  const missingMs = nowMs - sinceMs;
  return finding.kind === "starting" && missingMs < settleTimeoutMs ? 0 : Math.min(maxDelayMs, missingMs / 10);
}
