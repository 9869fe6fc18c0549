import { abortable, type Clock, linkSignals, type Random, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Logger, Tracer } from "../../observability/index.ts";
import type { Position } from "../position/position.ts";
import { type ErrorClass, errorClass } from "./error-class.ts";
import { Host, type HostOptions, type NewConnections } from "./host.ts";
import { defaultHealthOptions, type HealthOptions, undecided } from "./host-health.ts";
import { HostList } from "./host-list.ts";
import { addFound, type FoundServer, type ListedServer } from "./listed-server.ts";
import type { MonitorLog } from "./monitor-log.ts";
import { defaultOutlierOptions, findOutliers, type OutlierOptions, outlierMinSamples } from "./outliers.ts";
import { Server } from "./server.ts";
import type { ServerFacts } from "./server-facts.ts";
import { type ProbeOptions, ServerProbe } from "./server-probe.ts";
import { decideTopology, type Topology } from "./topology.ts";
import { defaultLagOptions, type KnownPrimary, type LagOptions, type LagSwitches } from "./verdict.ts";
import { WalHistory } from "./wal-history.ts";

/** How servers are monitored. */
export interface HostMonitorOptions extends LagOptions, LagSwitches, HealthOptions, OutlierOptions, Omit<ProbeOptions, keyof HostOptions> {
  /** Interval of the checks, extended at random by up to a quarter. A suspected problem causes a check at once. Default 2000 ms. */
  readonly replicaCheckIntervalMs: number;
  /** Time limit for statements that still run when their server leaves the list or changes its role. Default 120000 ms. */
  readonly disconnectTimeoutMs: number;
  /** The switch of this name. */
  readonly forceReleaseHosts?: boolean;
}

export const defaultHostMonitorOptions: HostMonitorOptions = {
  replicaCheckIntervalMs: 2000,
  probeTimeoutMs: 250,
  disconnectTimeoutMs: 120_000,
  useNewLoadBalancerQuery: true,
  ignoreReplicationLagTime: false,
  doubleReplicationLagTime: false,
  ...defaultLagOptions,
  ...defaultHealthOptions,
  ...defaultOutlierOptions,
};

export interface HostMonitorDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly log: MonitorLog;
  readonly newConnections?: NewConnections;
  /** Called when a server cannot be reached: the list may be outdated. */
  readonly onTrouble?: () => void;
  readonly tracer?: Tracer | undefined;
}

// Many failed requests must not cause as many checks.
const minGapMs = 100;
// Maximum time that a new load balancer waits for the first checks.
const firstCheckMs = 1000;
// While there is no confirmed primary, checks run more often, but only for this long.
const searchMs = 60_000;

/** Checks all servers in the background, determines their roles and publishes the result. Requests never wait for it. */
export class HostMonitor implements AsyncDisposable {
  readonly hosts = new HostList();
  /** Resolves when every server has answered or failed once, or after a second. */
  readonly ready: Promise<void>;
  readonly #options: HostMonitorOptions & HostOptions;
  readonly #deps: HostMonitorDeps;
  readonly #configured: readonly ListedServer[];
  readonly #servers = new Map<string, Server>();
  readonly #history = new WalHistory();
  readonly #stop = sharedAbortController();
  readonly #closing = new Set<Promise<void>>();
  readonly #loop: Promise<void>;
  #topology: Pick<Topology, "identity" | "primary" | "verified" | "conflict">;
  #primaryEnd: Position | undefined;
  #verifiedAtMs: number;
  #releasedAtMs = Number.NEGATIVE_INFINITY;
  #wake = sharedAbortController();

  constructor(servers: readonly ListedServer[], options: HostMonitorOptions & HostOptions, deps: HostMonitorDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#configured = servers;
    const hinted = servers.find((server) => server.hint === "primary")?.address.name;
    this.#topology = { identity: undefined, primary: hinted, verified: false, conflict: [] };
    this.#verifiedAtMs = deps.clock.monotonic();
    for (const listed of servers) this.#add(listed);
    this.#decide();
    const first = this.#round(options.connectTimeoutMs);
    const patience = deps.clock.sleep(firstCheckMs, this.#stop.signal).catch(() => {});
    this.ready = Promise.race([first, patience]);
    this.#loop = first.then(() => this.#run()).catch(() => {});
  }

  /** Every listed server, for status pages and metrics. */
  get servers(): readonly Server[] {
    return [...this.#servers.values()];
  }

  /** Reports that a request could not use `host`. Takes a replica out of use at once and checks all servers. */
  reportFailure(host: Host, reason: string): void {
    const server = [...this.#servers.values()].find((one) => one.owns(host));
    if (!server) return;
    // The probe's connection may be older than a change of the certificate or the password.
    if (reason === "config") server.probe.reconnect();
    if (host.role === "replica" && server.health.up) {
      server.takeOut(reason);
      this.#publish();
    }
    this.#deps.onTrouble?.();
    this.wake();
  }

  /** Checks all servers at once instead of at the next interval. */
  wake(): void {
    this.#wake.abort();
  }

  /**
   * Applies a new list from discovery. Removes servers that it does not name, except the configured ones. If an address
   * is invalid, this fails with `bad_config` and changes nothing.
   */
  setFound(found: readonly FoundServer[], options: { authoritative: boolean }): void {
    const listed = new Map(addFound(this.#configured, found, options).map((server) => [server.address.name, server]));
    const removed = [...this.#servers.values()].filter((server) => !listed.has(server.name));
    let added = 0;
    for (const [name, server] of listed) {
      const known = this.#servers.get(name);
      if (known) known.listed = server;
      else {
        this.#add(server);
        added++;
      }
    }
    for (const server of removed) {
      this.#servers.delete(server.name);
      this.#later(server.probe[Symbol.asyncDispose]());
    }
    this.#decide();
    for (const server of removed) this.#letGo(server.dropHosts(new Set()));
    if (added > 0) this.wake();
  }

  /** Closes all connections. Waits for running statements. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await this.#loop;
    const servers = [...this.#servers.values()];
    this.#servers.clear();
    await Promise.all(servers.map((server) => server.probe[Symbol.asyncDispose]()));
    await Promise.all(servers.flatMap((server) => server.dropHosts(new Set())).map((host) => host.close()));
    await Promise.all(this.#closing);
  }

  #add(listed: ListedServer): void {
    const probe = new ServerProbe(listed.address, this.#options, this.#deps);
    const openHost = (role: "primary" | "replica", { address }: ListedServer) =>
      new Host(role, address, this.#options, {
        ...this.#deps,
        onRoleDoubt: () => this.wake(),
        onConnectionFailure: () => this.#releaseAll(),
        sessionDefaults: () => probe.sessionDefaults,
        isHealthy: () => server.misses === 0,
      });
    const server: Server = new Server(listed, this.#options, { clock: this.#deps.clock, probe, openHost });
    this.#servers.set(listed.address.name, server);
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#deps;
    const { replicaCheckIntervalMs, probeTimeoutMs } = this.#options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      const searching = clock.monotonic() - this.#verifiedAtMs < searchMs && !this.#topology.verified;
      const soon = searching || [...this.#servers.values()].some((server) => this.#isUndecided(server));
      const waitMs = soon ? Math.min(probeTimeoutMs, replicaCheckIntervalMs) : replicaCheckIntervalMs * (1 + random.float() / 4);
      using woken = linkSignals(signal, this.#wake.signal);
      await clock.sleep(Math.min(minGapMs, waitMs), signal);
      await clock.sleep(Math.max(0, waitMs - minGapMs), woken.signal).catch(() => {});
      if (signal.aborted) return;
      this.#wake = sharedAbortController();
      await this.#round(probeTimeoutMs);
    }
  }

  /** With the switch on, replaces the connections to all servers. Failures come in bursts, so not within `gapMs` of the last time. */
  #releaseAll(gapMs = this.#options.replicaCheckIntervalMs): void {
    const nowMs = this.#deps.clock.monotonic();
    if (!this.#options.forceReleaseHosts || nowMs - this.#releasedAtMs < gapMs) return;
    this.#releasedAtMs = nowMs;
    for (const server of this.#servers.values()) server.releaseConnections();
  }

  #isUndecided(server: Server): boolean {
    if (server.role.role === "none") return false;
    return undecided(server.health) || (server.misses > 0 && server.facts !== undefined);
  }

  /** Checks all servers concurrently. The result of a slow server is applied when it arrives and delays nobody. */
  async #round(patienceMs: number): Promise<void> {
    const { clock } = this.#deps;
    const { signal } = this.#stop;
    const inTime: Server[] = [];
    let open = true;
    const asked = [...this.#servers.values()].filter((server) => !server.asking);
    const all = Promise.all(
      asked.map(async (server) => {
        await this.#ask(server, patienceMs, signal);
        if (open) inTime.push(server);
        else this.#judge([server]);
      }),
    );
    using patience = startDeadline(clock, Math.min(patienceMs, this.#options.probeTimeoutMs + minGapMs));
    await abortable(all, patience.signal).catch(() => {});
    open = false;
    this.#judge(inTime);
    // Callers of the first round also wait for servers that connect slowly.
    if (patienceMs > this.#options.probeTimeoutMs) await all;
  }

  async #ask(server: Server, patienceMs: number, signal: AbortSignal): Promise<void> {
    server.asking = true;
    const startedMs = this.#deps.clock.monotonic();
    try {
      const { walError } = server.probe;
      // A single server has no lag to compare, and some services do not support WAL functions.
      const facts = await server.probe.ask(this.#servers.size > 1 ? "full" : "role", patienceMs, signal);
      // After a failover the primary's name may lead to another server, while this connection still leads to the old one.
      if (server.listed.hint === "primary" && (facts.inRecovery || facts.readOnly)) server.probe.reconnect();
      server.answered(facts);
      if (facts.walRefused && walError === undefined) this.#deps.log.walRefused(server.name, server.probe.walError);
      void this.#retryConnect(server, signal);
    } catch (error) {
      const kind = errorClass(error);
      // The server has no free connection or answers other statements. It is alive, and its last state stays valid.
      const alive = kind === "overload" || (!isHard(kind) && server.answeredSince(startedMs, this.#options.probeTimeoutMs));
      if (alive && server.facts) return;
      server.missed(kind === "statement" ? "slow" : kind);
      if (!signal.aborted && server.misses === 1) {
        this.#deps.log.missed(server.name, error);
        this.#deps.onTrouble?.();
      }
    } finally {
      server.asking = false;
    }
  }

  /** A passed check does not prove that statements can connect. Runs beside the checks, so that it cannot delay a failover. */
  async #retryConnect(server: Server, signal: AbortSignal): Promise<void> {
    const before = server.connectFailure;
    const error = await server.retryConnect(signal);
    if (signal.aborted || server.connectFailure === before) return;
    if (error !== undefined) this.#deps.log.unusable(server.name, error);
    this.wake();
  }

  #judge(asked: readonly Server[]): void {
    if (this.#stop.signal.aborted) return;
    const present = asked.filter((server) => this.#servers.get(server.name) === server);
    this.#topologyNow();
    for (const server of present) {
      server.judge(this.#knownPrimary, this.#options);
      server.giveUpIfSilent(this.#options.connectTimeoutMs);
    }
    this.#ejectOutliers();
    this.#publish();
  }

  #decide(): void {
    this.#topologyNow();
    this.#publish();
  }

  #topologyNow(): void {
    const candidates = [...this.#servers.values()].map((server) => server.candidate);
    const decided = decideTopology(candidates, this.#topology);
    for (const server of this.#servers.values()) {
      const role = decided.roles.get(server.name);
      if (role) server.assume(role);
    }
    this.#deps.log.topology(decided);
    if (decided.primary !== this.#topology.primary) this.#releaseAll(0);
    this.#topology = decided;
    if (decided.verified) this.#verifiedAtMs = this.#deps.clock.monotonic();
    const facts = decided.primary === undefined ? undefined : this.#servers.get(decided.primary)?.facts;
    const source = facts ?? this.#cascadingSource();
    if (source) this.#noteEnd(source);
  }

  /** If no primary is known at all, replicas are compared with the standby that feeds them. */
  #cascadingSource(): ServerFacts | undefined {
    if (this.#topology.identity) return undefined;
    return [...this.#servers.values()].find(({ listed, facts }) => listed.hint === "primary" && facts?.inRecovery)?.facts;
  }

  #noteEnd({ systemId, timeline, writeLsn, flushLsn, checkedAtMs }: ServerFacts): void {
    if (writeLsn === undefined || systemId === "") return;
    this.#primaryEnd = { systemId, timeline, lsn: writeLsn };
    this.#history.record({ systemId, timeline, lsn: flushLsn ?? writeLsn }, writeLsn, checkedAtMs);
  }

  get #knownPrimary(): KnownPrimary {
    const server = this.#topology.primary === undefined ? undefined : this.#servers.get(this.#topology.primary);
    return { position: this.#primaryEnd, answers: server?.facts !== undefined && server.misses === 0, history: this.#history };
  }

  #ejectOutliers(): void {
    const nowMs = this.#deps.clock.monotonic();
    const up = [...this.#servers.values()].filter((server) => server.role.role === "replica" && server.health.up);
    if (up.length < 2) return;
    const sampled = up.map((server) => ({
      name: server.name,
      p99Ms: server.host("replica").latency.p99(nowMs, outlierMinSamples),
      ejected: server.isEjected(nowMs),
    }));
    for (const name of findOutliers(sampled, this.#options)) this.#servers.get(name)?.eject(this.#options.outlierEjectionMs);
  }

  #publish(): void {
    const known = this.#knownPrimary;
    const { primary: name, conflict } = this.#topology;
    const primary = name === undefined ? undefined : this.#servers.get(name);
    const replicas = [...this.#servers.values()].flatMap((server) => server.replicaState(known) ?? []);
    const snapshot = {
      primary: primary && { host: primary.host("primary"), position: known.position, down: primary.down },
      withoutPrimary: primary ? "" : conflict.length > 0 ? "two_primaries" : "no_primary",
      replicas,
    };
    this.#deps.log.replicas(replicas);
    this.hosts.publish(snapshot);
    const used = new Set([...(snapshot.primary ? [snapshot.primary.host] : []), ...replicas.map((one) => one.host)]);
    for (const server of this.#servers.values()) this.#letGo(server.dropHosts(used), primary !== undefined && primary !== server);
  }

  /** Closes the connections of `hosts`. `succeeded`: another server is now primary, so writes that still run here would be lost. */
  #letGo(hosts: readonly Host[], succeeded = false): void {
    for (const host of hosts) {
      const patienceMs = succeeded && host.role === "primary" ? 0 : this.#options.disconnectTimeoutMs;
      const startedMs = this.#deps.clock.monotonic();
      this.#later(
        host.drain(patienceMs, this.#stop.signal).then((how) => {
          this.#deps.log.disconnected(host.name, how, this.#deps.clock.monotonic() - startedMs);
        }),
      );
    }
  }

  #later(work: Promise<void>): void {
    const closing = work.catch(() => {}).finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
  }
}

/** Whether an error proves that the server cannot be asked. */
function isHard(kind: ErrorClass): boolean {
  return kind === "connect_failed" || kind === "lost" || kind === "config";
}
