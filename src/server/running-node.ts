import { abortable, CodedError, packageVersion, sharedAbortController, startDeadline } from "../base/index.ts";
import { persistPorts } from "../cluster/index.ts";
import type { Config } from "../config/index.ts";
import type { DrainProgress } from "../grpc/services/index.ts";
import type { GitalyServer } from "./gitaly-server.ts";
import type { NodeParts } from "./node-parts.ts";
import type { NodePresence } from "./node-presence.ts";
import { writeReadyFile } from "./ready-file.ts";

const stopped = () => new CodedError("node_unavailable", "the node is stopping");

/** How long a leaving node waits for the other members to learn of it. */
const leaveTimeoutMs = 5000;
/** How often a drain polls for running writes. */
const writesPollMs = 20;
/** A drain waits for its peers' confirmation for a quarter of `graceful_restart_timeout`, within these bounds. */
const confirmTimeoutMs = { min: 2000, max: 10_000 };

/** Opens what a node serves; see `startClustered`. */
export type StartNode = (config: Config, parts: NodeParts, signal: AbortSignal) => Promise<NodePresence>;

/** A node whose listeners accept connections. Starts, serves, and drains. */
export class RunningNode implements GitalyServer {
  readonly closed: Promise<void>;
  readonly #config: Config;
  readonly #parts: NodeParts;
  /** Aborts the start and the background work. */
  readonly #stop = sharedAbortController();
  /** Aborts the waits of a drain. */
  readonly #forceStop = sharedAbortController();
  readonly #ready: Promise<void>;
  #settleClosed: { resolve: () => void; reject: (error: unknown) => void } = { resolve: () => {}, reject: () => {} };
  #presence: NodePresence | undefined;
  #failure: { readonly error: unknown } | undefined;
  #draining: Promise<void> | undefined;
  #destroying: Promise<void> | undefined;
  #finishing: Promise<void> | undefined;

  constructor(config: Config, start: StartNode, parts: NodeParts) {
    this.#config = config;
    this.#parts = parts;
    this.closed = new Promise((resolve, reject) => {
      this.#settleClosed = { resolve, reject };
    });
    this.closed.catch(() => {});
    this.#ready = this.#start(start, this.#stop.signal);
    this.#ready.catch((error) => this.#fail(error));
  }

  get info(): GitalyServer["info"] {
    const { name, dataDir, listeners } = this.#parts;
    const { grpcAddress, httpAddress, grpcsAddress, httpsAddress } = listeners.advertisement.current;
    const membershipProblems = this.#presence?.membershipProblems ?? [];
    return {
      node: name,
      pid: process.pid,
      version: packageVersion,
      dataDir,
      grpc: grpcAddress,
      http: httpAddress,
      ...(grpcsAddress === undefined ? {} : { grpcs: grpcsAddress }),
      ...(httpsAddress === undefined ? {} : { https: httpsAddress }),
      ...(membershipProblems.length === 0 ? {} : { membershipProblems }),
      gossip: this.#presence?.gossipAddress ?? "",
      clusterId: this.#presence?.clusterId ?? "",
      storages: this.#config.storages,
      processes: [],
    };
  }

  /** The base URL for git on this node. */
  get httpUrl(): string {
    return this.#parts.listeners.advertisement.current.httpUrl;
  }

  /** Undefined while the node starts. */
  get presence(): NodePresence | undefined {
    return this.#presence;
  }

  whenReady(signal: AbortSignal): Promise<void> {
    return abortable(this.#ready, signal);
  }

  waitingFor(): string {
    return this.#parts.status.state === "warming" ? this.#parts.status.waitingFor : "";
  }

  reopenLogs(): void {
    this.#parts.audit?.reopen();
  }

  drain(): Promise<void> {
    this.#draining ??= this.#drain();
    return this.#draining;
  }

  /** The drain is done once no call is running. */
  get drainProgress(): DrainProgress {
    const { status, listeners } = this.#parts;
    const { drainStep: step = "hand_over", unconfirmedPeers } = status;
    const runningCalls = listeners.rpc.runningCalls + listeners.gateway.runningRequests;
    return { step: step === "finish_calls" && runningCalls === 0 ? "done" : step, runningCalls, unconfirmedPeers };
  }

  destroy(): Promise<void> {
    this.#destroying ??= this.#destroy();
    return this.#destroying;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.destroy();
  }

  async #start(start: StartNode, signal: AbortSignal): Promise<void> {
    const presence = await start(this.#config, this.#parts, signal);
    this.#presence = presence;
    for (const work of presence.background) work.catch((error) => this.#fail(error));
    // A node that was stopped meanwhile never becomes ready.
    signal.throwIfAborted();
    this.#parts.status.serves = true;
    await presence.whenWarm(signal);
    this.#becomeReady(presence);
  }

  #becomeReady(presence: NodePresence): void {
    const { status, listeners, dataDir, logger } = this.#parts;
    status.state = "ready";
    status.waitingFor = "";
    presence.announce("ready");
    try {
      const { bound } = listeners.advertisement;
      persistPorts(dataDir, { grpc: bound.grpc?.port, http: bound.http.port, gossip: presence.gossipPort });
    } catch (error) {
      // A node on a full disk can still serve reads.
      logger.warn("the ports could not be persisted for the next start", { error });
    }
    const { grpc, http, grpcs, https, gossip, clusterId } = this.info;
    const { readyFile, processes } = this.#config;
    // With several processes, the file is written once all of them can serve.
    if (readyFile !== undefined && processes === 1) writeReadyFile(readyFile, this.info);
    logger.info("ready", { grpc, http, grpcs, https, gossip, clusterId, ...presence.locations });
  }

  async #drain(): Promise<void> {
    const { clock, status, listeners, logger } = this.#parts;
    const { drainLingerMs, gracefulRestartTimeoutMs } = this.#config;
    const wasReady = status.state === "ready";
    logger.info("draining");
    status.state = "draining";
    if (!wasReady) {
      this.#stop.abort(stopped());
      await Promise.allSettled([this.#ready]);
    }
    status.drainStep = "hand_over";
    const presence = this.#presence;
    // Running calls continue during the hand-over, and get the remaining time.
    let remainingMs = gracefulRestartTimeoutMs;
    if (wasReady && presence) {
      const startedMs = clock.monotonic();
      using deadline = startDeadline(clock, gracefulRestartTimeoutMs / 2, this.#forceStop.signal);
      await presence.handOver(deadline.signal);
      status.drainStep = "leave_ring";
      await this.#leaveRing(presence);
      remainingMs = Math.max(0, remainingMs - (clock.monotonic() - startedMs));
      if (!presence.alone) await clock.sleep(drainLingerMs, this.#forceStop.signal).catch(() => {});
    }
    status.drainStep = "finish_calls";
    {
      using deadline = startDeadline(clock, remainingMs, this.#forceStop.signal);
      if (this.#config.gitlab) await this.#waitForWrites(remainingMs / 2, deadline.signal);
      await Promise.allSettled([listeners.rpc.close(deadline.signal), listeners.gateway.close(deadline.signal)]);
    }
    if (presence) {
      using deadline = startDeadline(clock, leaveTimeoutMs, this.#forceStop.signal);
      await presence.leave(deadline.signal);
      // Otherwise closing gossip would leave a second time, and wait for members that have stopped meanwhile.
      this.#stop.abort(stopped());
      await presence.destroy();
    }
    await this.#finish();
  }

  /** Keeps the listeners open until no write runs, because GitLab calls back before it accepts one. Gives up after `timeoutMs`. */
  async #waitForWrites(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { clock, listeners } = this.#parts;
    using deadline = startDeadline(clock, timeoutMs, signal);
    while (listeners.rpc.runningWrites > 0 && !deadline.signal.aborted) await clock.sleep(writesPollMs, deadline.signal).catch(() => {});
  }

  async #leaveRing(presence: NodePresence): Promise<void> {
    const { clock, status, logger } = this.#parts;
    presence.announce("draining");
    const timeoutMs = Math.min(confirmTimeoutMs.max, Math.max(confirmTimeoutMs.min, this.#config.gracefulRestartTimeoutMs / 4));
    using deadline = startDeadline(clock, timeoutMs, this.#forceStop.signal);
    const peers = await presence.confirmDrain(deadline.signal);
    status.unconfirmedPeers = peers;
    if (peers.length > 0) logger.warn("peers have not confirmed the drain and may still send requests here", { peers });
  }

  async #destroy(): Promise<void> {
    const { listeners } = this.#parts;
    this.#stop.abort(stopped());
    this.#forceStop.abort(stopped());
    await Promise.allSettled([listeners.rpc.destroy(), listeners.gateway.destroy(), this.#presence?.destroy()]);
    await this.#finish();
  }

  /** Closes what is open, once. */
  #finish(): Promise<void> {
    this.#finishing ??= this.#closeAll();
    return this.#finishing;
  }

  async #closeAll(): Promise<void> {
    this.#stop.abort(stopped());
    // The start launches the background work, so await it first.
    await Promise.allSettled([this.#ready]);
    await Promise.allSettled(this.#presence?.background ?? []);
    await this.#parts.closing.close();
    if (this.#failure) this.#settleClosed.reject(this.#failure.error);
    else this.#settleClosed.resolve();
  }

  /** Closes the node after an error that it cannot recover from. `closed` rejects with that error. */
  #fail(error: unknown): void {
    if (this.#stop.signal.aborted) return;
    this.#parts.logger.error("the node cannot continue", { error });
    this.#failure = { error };
    void this.destroy();
  }
}
