import { abortable, CodedError, deferred, packageVersion, sharedAbortController, startDeadline } from "../base/index.ts";
import { type NodeStatus, persistPorts } from "../cluster/index.ts";
import type { Config } from "../config/index.ts";
import type { TaskMonitor } from "../tasks/index.ts";
import type { GitalyServer } from "./gitaly-server.ts";
import type { Advertisement } from "./listeners/advertisement.ts";
import type { Listeners } from "./listeners/listeners.ts";
import type { NodeMode, NodePresence } from "./node-mode.ts";
import type { NodeParts } from "./node-parts.ts";
import { writeReadyFile } from "./ready-file.ts";

const stopped = () => new CodedError("node_unavailable", "the node is stopping");

/** How long a leaving node waits for the other members to learn of it. */
const leaveTimeoutMs = 5000;
/** How often a drain polls for running writes. */
const writesPollMs = 20;
/** A drain waits for its peers' confirmation for a quarter of `graceful_restart_timeout`, within these bounds. */
const confirmTimeoutMs = { min: 2000, max: 10_000 };

interface RunningNodeDeps {
  readonly parts: NodeParts;
  readonly mode: NodeMode;
  readonly listeners: Listeners;
  readonly advertisement: Advertisement;
}

/** A node whose listeners accept connections. Starts, serves, and drains. */
export class RunningNode implements GitalyServer {
  readonly closed: Promise<void>;
  readonly #config: Config;
  readonly #parts: NodeParts;
  readonly #mode: NodeMode;
  readonly #listeners: Listeners;
  readonly #advertisement: Advertisement;
  /** Aborts the start and the background work. */
  readonly #stop = sharedAbortController();
  /** Aborts the waits of a drain. */
  readonly #forceStop = sharedAbortController();
  readonly #ready: Promise<void>;
  readonly #closed = deferred();
  #tasksEnded: Promise<void> = Promise.resolve();
  #failure: { readonly error: unknown } | undefined;
  #draining: Promise<void> | undefined;
  #destroying: Promise<void> | undefined;
  #finishing: Promise<void> | undefined;

  constructor(config: Config, { parts, mode, listeners, advertisement }: RunningNodeDeps) {
    this.#config = config;
    this.#parts = parts;
    this.#mode = mode;
    this.#listeners = listeners;
    this.#advertisement = advertisement;
    this.closed = this.#closed.promise.then(() => {
      if (this.#failure) throw this.#failure.error;
    });
    this.closed.catch(() => {});
    this.#ready = this.#start(this.#stop.signal);
    this.#ready.catch((error) => this.#fail(error));
  }

  get info(): GitalyServer["info"] {
    const { name, dataDir } = this.#parts;
    const { grpcAddress, httpAddress, grpcsAddress, httpsAddress } = this.#advertisement.current;
    const membershipProblems = this.#mode.presence?.membershipProblems ?? [];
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
      gossip: this.#mode.presence?.gossipAddress ?? "",
      clusterId: this.#mode.presence?.clusterId ?? "",
      storages: this.#config.storages,
      processes: [],
    };
  }

  get status(): NodeStatus {
    return this.#parts.status;
  }

  get tasks(): TaskMonitor {
    return this.#parts.tasks;
  }

  get isStarting(): boolean {
    return this.#parts.status.state === "warming" && !this.#stop.signal.aborted;
  }

  /** gRPC writes and HTTP requests in flight. */
  get runningRequests(): number {
    return this.#listeners.rpc.runningWrites + this.#listeners.gateway.runningRequests;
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

  destroy(): Promise<void> {
    this.#destroying ??= this.#destroy();
    return this.#destroying;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.destroy();
  }

  async #start(signal: AbortSignal): Promise<void> {
    const presence = await this.#mode.start(signal, this.#advertisement);
    this.#tasksEnded = presence.runTasks(signal).catch((error: unknown) => this.#fail(error));
    // A node that was stopped meanwhile never becomes ready.
    signal.throwIfAborted();
    this.#parts.status.serves = true;
    await presence.whenWarm(signal);
    this.#becomeReady(presence);
  }

  #becomeReady(presence: NodePresence): void {
    const { status, dataDir, logger } = this.#parts;
    status.state = "ready";
    status.waitingFor = "";
    presence.announce("ready");
    try {
      const { bound } = this.#advertisement;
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
    const { clock, status, logger } = this.#parts;
    const { drainLingerMs, gracefulRestartTimeoutMs } = this.#config;
    const wasReady = status.state === "ready";
    logger.info("draining");
    status.state = "draining";
    if (!wasReady) {
      this.#stop.abort(stopped());
      await Promise.allSettled([this.#ready]);
    }
    status.drainStep = "hand_over";
    const presence = this.#mode.presence;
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
      await Promise.allSettled([this.#listeners.rpc.close(deadline.signal), this.#listeners.gateway.close(deadline.signal)]);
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
    const { clock } = this.#parts;
    using deadline = startDeadline(clock, timeoutMs, signal);
    while (this.#listeners.rpc.runningWrites > 0 && !deadline.signal.aborted)
      await clock.sleep(writesPollMs, deadline.signal).catch(() => {});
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
    this.#stop.abort(stopped());
    this.#forceStop.abort(stopped());
    await Promise.allSettled([this.#listeners.rpc.destroy(), this.#listeners.gateway.destroy(), this.#mode.presence?.destroy()]);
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
    await this.#tasksEnded;
    await this.#parts.closing.close();
    this.#closed.resolve();
  }

  /** Closes the node after an error that it cannot recover from. `closed` rejects with that error. */
  #fail(error: unknown): void {
    if (this.#stop.signal.aborted) return;
    this.#parts.logger.error("the node cannot continue", { error });
    this.#failure = { error };
    void this.destroy();
  }
}
