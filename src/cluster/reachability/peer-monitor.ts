import { PeriodicTask, type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import type { StoreWatch } from "../health/store-watch.ts";
import type { MemberViews } from "../membership/member-view.ts";
import type { NodeStatus } from "../node-status.ts";
import type { GrpcPeer } from "../peer-client.ts";
import { explainInbound, explainOutbound } from "./explain-failure.ts";
import { blocksClients, type Endpoints } from "./paths.ts";
import type { Peer } from "./peer.ts";
import { checkPeer, isCutOff, type PeerCheckDeps } from "./peer-check.ts";
import { PeerTable } from "./peer-table.ts";

export interface PeerMonitorDeps extends Omit<PeerCheckDeps, "suspects">, TaskDeps {
  readonly store: Pick<StoreWatch, "reachesNow" | "failure">;
  readonly views: Pick<MemberViews, "current" | "onChange" | "setUnreachable">;
  readonly status: Pick<NodeStatus, "state">;
}

/** Without jitter, which would make a check miss the tick at which it is due. */
const tickMs = 500;
const checkIntervalMs = 3000;
/** The interval while a failure awaits confirmation. */
const recheckIntervalMs = 1000;
const maxConcurrentChecks = 8;
/** Maximum number of suspects in a request or response. */
const maxSuspects = 8;
/** A new suspicion goes to this many peers at once, and the same one is followed up only this often. */
const rumorFanOut = 4;
const rumorIntervalMs = 15_000;
/** A node that runs and is still no member after this time is a problem, even if every path works. */
const joinTimeoutMs = 10_000;

/**
 * Tests the network paths between this node and its peers, and takes unreachable peers out of this node's routing. Its traffic does not
 * grow with the cluster: a node checks its two neighbours, one random peer at a time, and the peers that it or another node suspects.
 */
export class PeerMonitor implements Disposable {
  readonly task: PeriodicTask;
  readonly #deps: PeerMonitorDeps;
  readonly #table: PeerTable;
  readonly #checks: TaskTracker;
  readonly #subscription: Disposable;
  #ticks = 0;

  constructor(deps: PeerMonitorDeps) {
    this.#deps = deps;
    this.#checks = new TaskTracker("peer_check", deps);
    const onStop = () => this.#checks.settled();
    this.task = new PeriodicTask(
      { name: "peer_monitor", intervalMs: tickMs, jitter: 0, firstDelayMs: 0, work: (signal) => this.#tick(signal), onStop },
      deps,
    );
    this.#table = new PeerTable(deps);
    this.#table.update(deps.views.current);
    this.#subscription = deps.views.onChange(() => this.#table.update(deps.views.current));
  }

  /** The confirmed failures, each with its address and remedy. */
  get problems(): readonly string[] {
    const peers = this.#table.all;
    const isAlone = peers.every(({ role }) => role !== "member");
    // A failed member is left to gossip, unless it is still running or this node may be the one that is cut off.
    return peers
      .filter((peer) => peer.role === "member" || this.#table.wasSeenRecently(peer) || isAlone)
      .flatMap((peer) => this.#problemsOf(peer));
  }

  /** The members that cannot test the paths to this node. */
  get olderPeers(): readonly string[] {
    return this.#members.filter(({ endpoints }) => !endpoints.supportsProbe).map(({ name }) => name);
  }

  /** The members that other nodes should check too. */
  get suspects(): readonly string[] {
    const suspects = this.#members.filter((peer) => peer.isRumored || this.#isSuspect(peer));
    return suspects.slice(0, maxSuspects).map(({ name }) => name);
  }

  /**
   * Why requests cannot reach this node, if that is its own fault; else "". It is if the node reaches two hosts on a path on which they do
   * not reach it, and no other host does. A single witness may have the fault itself.
   */
  get ownFault(): string {
    const { clock, own } = this.#deps;
    const members = this.#members;
    const recent = members.filter((peer) => clock.monotonic() - peer.checkedAtMs < 3 * checkIntervalMs && !own.isLocal(peer.host));
    for (const path of ["grpc", "http"] as const) {
      const failureOf = ({ inbound }: Peer) => inbound?.failures.find((failure) => failure.path === path && blocksClients(failure));
      const witnesses = members.filter((peer) => failureOf(peer) && peer.outbound.works(path));
      const [first] = witnesses;
      const failure = first && failureOf(first);
      const isCertain = new Set(witnesses.map(({ host }) => host)).size >= 2 && !recent.some(({ inbound }) => inbound?.works(path));
      if (failure && isCertain) return explainInbound(first.name, own.current, failure);
    }
    return "";
  }

  /** Whether the member reported in its last response that it cannot serve. */
  cannotServe(name: string): boolean {
    const { storeFailing = false, cacheFailing = false } = this.#table.get(name)?.report ?? {};
    return storeFailing || cacheFailing;
  }

  /** Whether the member has responded to a probe that began after `sinceMs`. One of version 0.1.0 cannot, and need not. */
  hasResponded(name: string, sinceMs: number): boolean {
    const peer = this.#table.get(name);
    return peer !== undefined && (!peer.endpoints.supportsProbe || (peer.report !== undefined && peer.reportAtMs > sinceMs));
  }

  /** Whether {@link problems} has a failed path to or from the node. */
  hasFailuresWith(name: string): boolean {
    const { outbound, inbound } = this.#table.get(name) ?? {};
    return (outbound?.failures.length ?? 0) + (inbound?.failures.length ?? 0) > 0;
  }

  /** Records a node of this cluster that has probed this one, and whom it suspects. */
  probedBy(caller: Endpoints, suspects: readonly string[]): void {
    this.#table.markSeen(caller, "caller");
    this.#recordSuspects(suspects);
  }

  /** Verifies both directions with the node behind a join address. Returns false if that node cannot gossip to this one. */
  async verifySeed(endpoints: Endpoints, via: GrpcPeer, signal: AbortSignal): Promise<boolean> {
    const peer = this.#table.markSeen(endpoints, "seed");
    if (!peer) return true;
    peer.via = via;
    await (peer.checking ?? this.#check(peer, signal));
    signal.throwIfAborted();
    return !isCutOff(peer);
  }

  [Symbol.dispose](): void {
    this.#subscription[Symbol.dispose]();
  }

  /** Starts the checks that are due. */
  #tick(signal: AbortSignal): void {
    if (this.#ticks++ % (checkIntervalMs / tickMs) === 0) this.#checkRandomPeers(1);
    if (this.#deps.status.state !== "draining") for (const peer of this.#due()) void this.#check(peer, signal);
    this.#publish();
  }

  get #members(): readonly Peer[] {
    return this.#table.all.filter(({ role }) => role === "member");
  }

  /** During a store outage that also affects this node, a peer's failure to reach the store is expected. */
  #isSuspect({ outbound, report }: Peer): boolean {
    return outbound.isSuspect || (report?.storeFailing === true && this.#deps.store.failure === "");
  }

  /** Tests the members that another node suspects, and passes the rumor on without waiting for the result. */
  #recordSuspects(names: readonly string[]): void {
    const nowMs = this.#deps.clock.monotonic();
    for (const name of names.slice(0, maxSuspects)) {
      const peer = this.#table.get(name);
      if (!peer || this.#isSuspect(peer) || nowMs - peer.rumoredAtMs < rumorIntervalMs) continue;
      peer.isRumored = true;
      peer.rumoredAtMs = nowMs;
      this.#checkRandomPeers(rumorFanOut);
    }
  }

  #checkRandomPeers(count: number): void {
    for (const peer of this.#table.sample(count)) peer.isCheckRequested = true;
  }

  #due(): readonly Peer[] {
    const nowMs = this.#deps.clock.monotonic();
    const peers = this.#table.all;
    const due = peers.filter((peer) => !peer.checking && nowMs - peer.checkedAtMs >= this.#intervalOf(peer, nowMs));
    const freeSlots = maxConcurrentChecks - peers.filter(({ checking }) => checking !== undefined).length;
    const rank = (peer: Peer) => (this.#table.isNeighbour(peer) ? Number.NEGATIVE_INFINITY : peer.checkedAtMs);
    return due.sort((a, b) => (rank(a) < rank(b) ? -1 : Number(rank(a) > rank(b)))).slice(0, Math.max(0, freeSlots));
  }

  /** NaN if the peer is not watched now. */
  #intervalOf(peer: Peer, nowMs: number): number {
    const { outbound, inbound, report, role } = peer;
    const isNewlySuspected = report?.suspects.includes(this.#deps.own.current.name) && !inbound?.isSuspect;
    if (outbound.isUndecided || inbound?.isUndecided || isNewlySuspected || peer.isRumored) return recheckIntervalMs;
    const isRecovering = outbound.isAvoided("grpc", nowMs) || outbound.isAvoided("http", nowMs);
    const isInDoubt = this.#isSuspect(peer) || report?.cacheFailing || inbound?.isSuspect || isRecovering || role !== "member";
    return isInDoubt || peer.isCheckRequested || this.#table.isNeighbour(peer) ? checkIntervalMs : Number.NaN;
  }

  /** Never rejects. */
  #check(peer: Peer, signal: AbortSignal): Promise<void> {
    const check = async () => {
      peer.isCheckRequested = false;
      peer.checkedAtMs = this.#deps.clock.monotonic();
      const wasSuspected = peer.isRumored || this.#isSuspect(peer);
      await checkPeer(peer, { ...this.#deps, suspects: this.suspects }, signal);
      this.#table.forgetIfGone(peer);
      if (!wasSuspected && this.#isSuspect(peer)) this.#checkRandomPeers(rumorFanOut);
      this.#recordSuspects(peer.report?.suspects ?? []);
      this.#publish();
    };
    peer.checking = this.#checks.track(
      check()
        .catch((error: unknown) => {
          if (!signal.aborted) this.#deps.logger.error("the check of a peer failed", { peer: peer.name, error });
        })
        .finally(() => {
          peer.checking = undefined;
        }),
    );
    return peer.checking;
  }

  #publish(): void {
    const nowMs = this.#deps.clock.monotonic();
    const members = this.#members;
    const avoided = (path: "grpc" | "http") => members.filter(({ outbound }) => outbound.isAvoided(path, nowMs)).map(({ name }) => name);
    this.#deps.views.setUnreachable({ grpc: avoided("grpc"), http: avoided("http") });
  }

  #problemsOf(peer: Peer): readonly string[] {
    const { clock, own } = this.#deps;
    const { name, endpoints, outbound, inbound, role, roleSinceMs } = peer;
    const problems = [
      ...(inbound?.failures ?? []).map((failure) => explainInbound(name, own.current, failure)),
      ...outbound.failures.map((failure) => explainOutbound(endpoints, failure)),
    ];
    const isMissing = role !== "member" && this.#table.wasSeenRecently(peer) && clock.monotonic() - roleSinceMs > joinTimeoutMs;
    if (problems.length > 0 || !isMissing) return problems;
    return [`${name} runs but is no member of this node's gossip at ${endpoints.gossipAddress}; see "gitaly status" on that node`];
  }
}
