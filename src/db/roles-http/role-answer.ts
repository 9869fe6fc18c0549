import { hostPortOf } from "../../base/index.ts";
import type { HostStatus } from "../hosts/host-status.ts";
import type { LagLimit, RoleQuestion } from "./role-question.ts";

/** When an answer is reliable enough to send writers to a server. */
export interface RoleEndpointOptions {
  /** Maximum age of a server's own answer. Default 10000 ms. */
  readonly maxCheckAgeMs: number;
  /**
   * Maximum age of the failover monitor's answer, if discovery uses one. After that no server counts as primary.
   * Default Infinity: a monitor that is unavailable starts no failover, so its last answer stays valid.
   */
  readonly maxDiscoveryAgeMs: number;
}

export const defaultRoleEndpointOptions: RoleEndpointOptions = { maxCheckAgeMs: 10_000, maxDiscoveryAgeMs: Number.POSITIVE_INFINITY };

/** What a load balancer knows about its servers. */
export interface RoleView {
  readonly status: readonly HostStatus[];
  /** Whether a discovery source must confirm the primary. */
  readonly discoveryBinds: boolean;
  readonly discoveryAgeMs: number | undefined;
}

/** 200: yes, 503: no, 404: unknown server. */
export interface RoleAnswer {
  readonly status: 200 | 404 | 503;
  readonly body: Readonly<Record<string, unknown>>;
}

/** Answers from the known state, without contacting a server. */
export function roleAnswer(question: RoleQuestion, view: RoleView, options: RoleEndpointOptions): RoleAnswer {
  const { server } = question;
  if (server === undefined) return anyServer(question, view, options);
  // Several servers may be behind one pooler.
  const named = view.status.filter((one) => hostPortOf(one.host).toLowerCase() === server);
  const status = named.find((one) => reasonAgainst(question, one, view, options) === "") ?? named[0];
  if (!status) return { status: 404, body: { server, reason: "unknown_server" } };
  return answer(status, reasonAgainst(question, status, view, options));
}

/** HOST:PORT of the confirmed primary; undefined if there is none. */
export function primaryOf(view: RoleView, given: Partial<RoleEndpointOptions> = {}): string | undefined {
  const options = { ...defaultRoleEndpointOptions, ...given };
  const primary = view.status.find((one) => againstPrimary(one, view, options) === "");
  return primary && hostPortOf(primary.host);
}

/** Answers a question that names no server. Of several suitable servers, the one with the least lag answers. */
function anyServer(question: RoleQuestion, view: RoleView, options: RoleEndpointOptions): RoleAnswer {
  const fit = view.status.filter((one) => reasonAgainst(question, one, view, options) === "");
  const replicasFirst = question.path === "/read-only" ? fit.filter(({ role }) => role !== "primary") : fit;
  const [best] = [...(replicasFirst.length > 0 ? replicasFirst : fit)].sort((a, b) => lagOf(a) - lagOf(b));
  if (best) return answer(best, "");
  return { status: 503, body: { server: null, reason: `no_${question.path.slice(1).replace("-", "_")}` } };
}

function lagOf({ lagBytes }: HostStatus): number {
  return lagBytes ?? Number.MAX_SAFE_INTEGER;
}

/** Why a server does not have the role in question; "" if it has. */
function reasonAgainst({ path, lag }: RoleQuestion, one: HostStatus, view: RoleView, options: RoleEndpointOptions): string {
  switch (path) {
    case "/health":
      return one.inRecovery === null ? one.reason || "no_answer" : "";
    case "/primary":
    case "/read-write":
      return againstPrimary(one, view, options);
    case "/replica":
      return againstReplica(one, lag);
    case "/read-only":
      return one.role === "primary" ? againstPrimary(one, view, options) : againstReplica(one, lag);
  }
}

/** A server in doubt does not count as primary, since two primaries cost more than none. */
function againstPrimary(one: HostStatus, view: RoleView, options: RoleEndpointOptions): string {
  if (one.inRecovery === null || one.checkedMsAgo === null) return one.reason || "no_answer";
  if (one.inRecovery) return "in_recovery";
  if (one.readOnly !== false) return "read_only";
  if (one.role !== "primary") return one.reason || "not_primary";
  if (one.checkedMsAgo > options.maxCheckAgeMs) return "not_checked";
  if (!view.discoveryBinds) return "";
  if (one.confirmedRole !== "primary") return "not_confirmed";
  return (view.discoveryAgeMs ?? 0) > options.maxDiscoveryAgeMs ? "discovery_stale" : "";
}

/** For a replica its own answer is enough. */
function againstReplica(one: HostStatus, lag: LagLimit | undefined): string {
  if (one.role === "primary") return "primary";
  if (one.role === "none") return one.reason || "no_role";
  if (one.inRecovery === null) return one.reason || "no_answer";
  if (!lag) return one.usable ? "" : one.reason || "not_usable";
  if ("bytes" in lag) return one.lagBytes === null ? "lag_unknown" : one.lagBytes <= lag.bytes ? "" : "lag";
  // While nothing is written, the newest replayed transaction ages although nothing is missing.
  if (one.lagBytes === 0) return "";
  return one.lagSeconds === null ? "lag_unknown" : one.lagSeconds * 1000 <= lag.ms ? "" : "lag";
}

function answer(one: HostStatus, reason: string): RoleAnswer {
  return {
    status: reason === "" ? 200 : 503,
    body: {
      server: one.host,
      role: one.role,
      reason,
      in_recovery: one.inRecovery,
      read_only: one.readOnly,
      timeline: one.timeline,
      position: one.position,
      lag_bytes: one.lagBytes,
      lag_seconds: one.lagSeconds,
      checked_ms_ago: one.checkedMsAgo === null ? null : Math.round(one.checkedMsAgo),
    },
  };
}
