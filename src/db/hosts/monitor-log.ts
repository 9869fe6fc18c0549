import type { Counter, Logger, Metrics } from "../../observability/index.ts";
import { errorClass } from "./error-class.ts";
import type { ReplicaState } from "./host-list.ts";
import type { Topology } from "./topology.ts";

/** Logs and counts changes among the servers, once per change. */
export class MonitorLog {
  readonly #logger: Logger;
  readonly #changes: Counter;
  readonly #usable = new Map<string, boolean>();
  #primary: string | undefined;
  #verified = false;
  #conflict = "";
  #doubts = "";

  constructor(deps: { logger: Logger; metrics: Metrics }) {
    this.#logger = deps.logger;
    this.#changes = deps.metrics.counter("dblb_role_changes_total", "Changes of the database servers' roles, by kind", ["kind"]);
  }

  /** Logs a server's first missed check. */
  missed(host: string, error: unknown): void {
    if (errorClass(error) === "config") this.#logger.warn("database server rejects the connection settings", { host, error });
    else if (host === this.#primary && errorClass(error) !== "statement")
      this.#logger.warn("the primary does not respond", { host, error });
    else this.#logger.debug("database server does not respond to a health check", { host, error });
  }

  walRefused(host: string, error: unknown): void {
    const message = "database server rejects the WAL functions: lag is unknown, and reads that must see a write use the primary";
    this.#logger.warn(message, { event: "no_wal_position", host, error });
  }

  /** Logs that a server responds to health checks, but connections for statements fail. */
  unusable(host: string, error: unknown): void {
    this.#logger.warn("database server responds to health checks, but accepts no connection for statements", { host, error });
  }

  topology({ primary, verified, conflict, roles, identity }: Topology): void {
    if (verified && (primary !== this.#primary || !this.#verified)) {
      this.#say("primary_changed", "info", "primary found", { host: primary, before: this.#primary, timeline: identity?.timeline });
    } else if (primary === undefined && this.#primary !== undefined) {
      this.#say("primary_lost", "warn", "no database server is primary: writes are refused", { before: this.#primary });
    }
    const names = conflict.join(" ");
    if (names !== "" && names !== this.#conflict) {
      this.#say("two_primaries", "error", "several database servers accept writes: writes are refused", { hosts: conflict });
    }
    const doubts = [...roles].filter(([, { role }]) => role === "none").map(([host, { reason }]) => ({ host, reason }));
    const key = JSON.stringify(doubts);
    if (doubts.length > 0 && key !== this.#doubts) {
      this.#say("role_confusion", "warn", "database servers that fit no role are not used", { hosts: doubts });
    }
    this.#primary = primary;
    this.#verified = verified || (this.#verified && primary !== undefined);
    this.#conflict = names;
    this.#doubts = key;
  }

  replicas(states: readonly ReplicaState[]): void {
    for (const { host, usable, reason, lagMs, lagBytes } of states) {
      const before = this.#usable.get(host.name);
      this.#usable.set(host.name, usable);
      if (usable === before || (reason === "not_checked" && !usable)) continue;
      const fields = { host: host.name, reason, lagMs, lagBytes };
      if (usable) this.#logger.info("replica in use", { event: "host_online", ...fields });
      else this.#logger.warn("replica taken out of use", { event: "host_offline", ...fields });
    }
    const names = new Set(states.map((state) => state.host.name));
    for (const name of this.#usable.keys()) if (!names.has(name)) this.#usable.delete(name);
  }

  disconnected(host: string, how: "gentle" | "forced", durationMs: number): void {
    this.#logger.info("connections to a former database server closed", { event: "host_list_disconnection", host, how, durationMs });
  }

  #say(kind: string, level: "info" | "warn" | "error", message: string, fields: Record<string, unknown>): void {
    this.#changes.add(1, { kind });
    this.#logger[level](message, { event: kind, ...fields });
  }
}
