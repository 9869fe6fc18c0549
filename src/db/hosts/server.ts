import { backoffMs, type Clock } from "../../base/index.ts";
import { errorClass } from "./error-class.ts";
import type { Host } from "./host.ts";
import { failed, type HealthOptions, type HostHealth, passed, takenOut, untried, weightOf } from "./host-health.ts";
import type { ReplicaState } from "./host-list.ts";
import type { ListedServer } from "./listed-server.ts";
import { reachedPosition, type ServerFacts } from "./server-facts.ts";
import type { ServerProbe } from "./server-probe.ts";
import type { Candidate, RoleVerdict } from "./topology.ts";
import { judge, type KnownPrimary, type LagOptions, type LagSwitches, type Verdict } from "./verdict.ts";

const maxEjectionFactor = 10;

export interface ServerDeps {
  readonly clock: Clock;
  readonly probe: ServerProbe;
  readonly openHost: (role: "primary" | "replica", listed: ListedServer) => Host;
}

/** State of one listed server in any role. Only the monitor changes it. */
export class Server {
  listed: ListedServer;
  readonly probe: ServerProbe;
  /** The latest answer. Undefined after several missed checks. */
  facts: ServerFacts | undefined;
  /** Missed checks in a row, and why the last one failed. */
  misses = 0;
  missReason = "";
  /** Whether a check is running. */
  asking = false;
  /** Why connections for statements fail although checks pass; "" if they do not. */
  connectFailure = "";
  health: HostHealth = untried;
  readonly #deps: ServerDeps;
  readonly #options: HealthOptions;
  readonly #hosts = new Map<"primary" | "replica", Host>();
  #role: RoleVerdict = { role: "replica", reason: "" };
  #verdict: Verdict | undefined;
  #wasStandby = false;
  #ejections = 0;
  #ejectedUntilMs: number | undefined;
  /** Time of the first missed check in a row. */
  #missedAtMs = 0;

  constructor(listed: ListedServer, options: HealthOptions, deps: ServerDeps) {
    this.listed = listed;
    this.#options = options;
    this.#deps = deps;
    this.probe = deps.probe;
  }

  get name(): string {
    return this.listed.address.name;
  }

  get candidate(): Candidate {
    const { hint, verdict, mayWrite } = this.listed;
    return {
      name: this.name,
      hint,
      verdict,
      mayWrite,
      facts: this.facts,
      missed: this.misses > 0,
      wasStandby: this.#wasStandby,
      login: this.listed.address.login,
    };
  }

  get role(): RoleVerdict {
    return this.#role;
  }

  /** Whether it is unavailable. One slow check does not prove that. */
  get down(): boolean {
    return this.misses > 0 && (!this.facts || this.missReason !== "slow");
  }

  /** Sets the role. A server that becomes a replica must pass its checks before it serves reads. */
  assume(role: RoleVerdict): void {
    if (role.role !== this.#role.role) {
      this.#verdict = undefined;
      if (this.health.up && role.role === "replica") this.health = takenOut(this.health, "role_changed");
    }
    this.#role = role;
  }

  /** Returns the server's connections for a role. Creates them on first use. */
  host(role: "primary" | "replica"): Host {
    let host = this.#hosts.get(role);
    if (!host) {
      host = this.#deps.openHost(role, this.listed);
      host.facts = this.facts;
      this.#hosts.set(role, host);
    }
    return host;
  }

  /** Whether a request after `sinceMs` was answered within `withinMs`. */
  answeredSince(sinceMs: number, withinMs: number): boolean {
    return [...this.#hosts.values()].some((host) => host.latency.answeredSince(sinceMs, withinMs));
  }

  releaseConnections(): void {
    for (const host of this.#hosts.values()) host.releaseConnections();
  }

  owns(host: Host): boolean {
    return this.#hosts.get(host.role) === host;
  }

  /** Removes and returns all hosts that are not in `used`. */
  dropHosts(used: ReadonlySet<Host>): readonly Host[] {
    const dropped = [...this.#hosts.values()].filter((host) => !used.has(host));
    for (const host of dropped) this.#hosts.delete(host.role);
    return dropped;
  }

  answered(facts: ServerFacts): void {
    this.facts = facts;
    this.misses = 0;
    this.#wasStandby ||= facts.inRecovery;
    for (const host of this.#hosts.values()) host.facts = facts;
  }

  /** Connects like a statement if the last such connect failed. Resolves with the error if this one fails too. */
  async retryConnect(signal: AbortSignal): Promise<unknown> {
    const host = this.#role.role === "none" ? undefined : this.#hosts.get(this.#role.role);
    const error = await host?.retryConnect(signal);
    this.connectFailure = error === undefined ? "" : errorClass(error);
    return error;
  }

  missed(reason: string): void {
    if (this.misses++ === 0) this.#missedAtMs = this.#deps.clock.monotonic();
    this.missReason = reason;
    if (this.misses >= this.#options.checksDown) this.facts = undefined;
  }

  /**
   * Cuts the connections to a replica that has been silent for `ms` and does not even refuse connections. Its reads
   * fail at once and go to other servers, instead of waiting for the statement timeout.
   */
  giveUpIfSilent(ms: number): void {
    const silent = !this.facts && this.missReason === "slow" && this.#deps.clock.monotonic() - this.#missedAtMs >= ms;
    if (silent) this.#hosts.get("replica")?.cut();
  }

  /** Updates the health from the latest check. Called once per check. */
  judge(primary: KnownPrimary, limits: LagOptions & LagSwitches & { readonly readOnlyReplicas: boolean }): void {
    if (this.role.role === "none") this.health = takenOut(this.health, this.role.reason);
    else if (this.misses > 0 || !this.facts) this.health = failed(this.health, this.missReason, this.#options);
    else if (this.connectFailure !== "") this.health = takenOut(this.health, this.connectFailure);
    else if (this.role.role === "primary") this.health = passed(this.health, this.#deps.clock.monotonic(), this.#options);
    else if (limits.readOnlyReplicas && this.#wouldAcceptWrites(this.facts)) this.health = takenOut(this.health, "not_read_only");
    else {
      this.#verdict = judge(this.facts, primary, this.#verdict, limits);
      this.health = this.#verdict.usable
        ? passed(this.health, this.#deps.clock.monotonic(), this.#options)
        : failed(this.health, this.#verdict.reason, this.#options);
    }
  }

  /** A logical replica accepts writes, and through a pooler we cannot make its connections read-only. */
  #wouldAcceptWrites({ subscriber, readOnly }: ServerFacts): boolean {
    return subscriber && !readOnly && this.probe.sessionDefaults?.pooled === true;
  }

  /** Takes the server out of use after a failed request. */
  takeOut(reason: string): void {
    this.health = takenOut(this.health, reason);
  }

  /** Excludes the server from reads for `ms`. The time doubles with each exclusion in a row. */
  eject(ms: number): void {
    const nowMs = this.#deps.clock.monotonic();
    const calm = this.#ejectedUntilMs === undefined || nowMs > this.#ejectedUntilMs + maxEjectionFactor * ms;
    this.#ejections = calm ? 1 : this.#ejections + 1;
    this.#ejectedUntilMs = nowMs + backoffMs(this.#ejections, ms, maxEjectionFactor * ms);
    this.health = { ...this.health, backSinceMs: this.#ejectedUntilMs };
    this.host("replica").latency.clear();
  }

  isEjected(nowMs: number): boolean {
    return this.#ejectedUntilMs !== undefined && nowMs < this.#ejectedUntilMs;
  }

  /** The server's state as a server for reads. Undefined if it serves none. */
  replicaState(primary: KnownPrimary): ReplicaState | undefined {
    const { reads } = this.listed;
    if (reads === "never" || (this.role.role === "primary" && reads !== "always")) return undefined;
    const nowMs = this.#deps.clock.monotonic();
    const ejected = this.isEjected(nowMs);
    const none = this.role.role === "none";
    const usable = this.health.up && !ejected && !none;
    const verdict = this.role.role === "replica" ? this.#verdict : undefined;
    return {
      host: this.host("replica"),
      usable,
      reason: usable ? (verdict?.stale ? "stale_verdict" : "") : none ? this.role.reason : ejected ? "outlier" : this.health.reason,
      weight: weightOf(this.health, nowMs, this.#options),
      reached: this.facts && reachedPosition(this.facts, primary.position),
      lagBytes: verdict?.lagBytes,
      lagMs: verdict?.lagMs,
    };
  }
}
