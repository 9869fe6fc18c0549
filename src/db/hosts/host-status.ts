import { formatPosition } from "../position/position.ts";
import type { HostSnapshot } from "./host-list.ts";
import type { Server } from "./server.ts";
import { reachedPosition, writtenPosition } from "./server-facts.ts";

/** State of one server, for status pages. */
export interface HostStatus {
  /** HOST:PORT, followed by `/DATABASE` if several servers share that. */
  readonly host: string;
  /** The role in which it is used. "none": it fits no role. */
  readonly role: "primary" | "replica" | "none";
  readonly usable: boolean;
  /**
   * Why it is not usable. For a usable server "", `stale_verdict` if the primary could not be asked, or `no_wal_position`
   * if the WAL functions are rejected.
   */
  readonly reason: string;
  /** Missing bytes of the primary's log; null if unknown. */
  readonly lagBytes: number | null;
  /** Age of the newest replayed transaction; null if unknown. It also grows while nothing is written. */
  readonly lagSeconds: number | null;
  /** Its timeline; null if unknown. */
  readonly timeline: number | null;
  /** Whether it is in recovery; null if it does not answer. */
  readonly inRecovery: boolean | null;
  /** Whether its transactions are read-only by default; null if it does not answer. */
  readonly readOnly: boolean | null;
  /** Time since its last answer; null if it does not answer. */
  readonly checkedMsAgo: number | null;
  /** End of a primary's log, or a replica's position in it, as `SYSTEM:TIMELINE:LSN`; null if unknown. */
  readonly position: string | null;
  /** Its role according to a discovery source that controls failovers; null if there is none. */
  readonly confirmedRole: "primary" | "replica" | null;
}

/** State of all servers, the primary first. */
export function hostStatuses(servers: readonly Server[], snapshot: HostSnapshot, nowMs: number): readonly HostStatus[] {
  const states = new Map(snapshot.replicas.map((state) => [state.host.name, state]));
  const noPositions = snapshot.primary?.host.facts?.walRefused === true;
  const statuses = servers.map((server): HostStatus => {
    const { role } = server.role;
    const state = role === "primary" ? undefined : states.get(server.name);
    const against = reasonAgainst(server);
    const usable = state ? state.usable : against === "";
    const reason = usable && (noPositions || server.facts?.walRefused) ? "no_wal_position" : (state?.reason ?? against);
    const lagSeconds = state?.lagMs === undefined ? null : state.lagMs / 1000;
    return { ...said(server, snapshot, nowMs), host: server.name, role, usable, reason, lagBytes: state?.lagBytes ?? null, lagSeconds };
  });
  return [...statuses.filter(({ role }) => role === "primary"), ...statuses.filter(({ role }) => role !== "primary")];
}

/** Why a server cannot run statements in its role, apart from lag; "" if it can. */
function reasonAgainst({ role, facts, misses, missReason, connectFailure }: Server): string {
  if (role.role === "none") return role.reason;
  if (!facts) return misses === 0 ? "not_checked" : missReason;
  return connectFailure;
}

function said({ facts, listed }: Server, { primary }: HostSnapshot, nowMs: number) {
  const position = facts && (writtenPosition(facts) ?? reachedPosition(facts, primary?.position));
  return {
    timeline: facts?.timeline || null,
    inRecovery: facts?.inRecovery ?? null,
    readOnly: facts?.readOnly ?? null,
    checkedMsAgo: facts ? nowMs - facts.checkedAtMs : null,
    position: position ? formatPosition(position) : null,
    confirmedRole: listed.verdict ?? null,
  };
}
