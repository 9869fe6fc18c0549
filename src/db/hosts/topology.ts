import type { ServerFacts } from "./server-facts.ts";

/** A listed server, as input to the decision about roles. */
export interface Candidate {
  readonly name: string;
  /** Role according to the configuration. It counts only until the first primary is verified. */
  readonly hint: "primary" | "replica" | undefined;
  /** Role according to a source that controls failovers. Undefined if there is no such source or it states no role. */
  readonly verdict: "primary" | "replica" | undefined;
  /** False for servers that only serve reads. */
  readonly mayWrite: boolean;
  /** The latest answer. Undefined if the server does not answer. */
  readonly facts: ServerFacts | undefined;
  /** The server has missed a check since its latest answer. */
  readonly missed?: boolean;
  /** An earlier check found it in recovery. */
  readonly wasStandby?: boolean;
  /** The user, database and options of its URL. */
  readonly login?: string;
}

/** Identifies the database's log. Once it is known, no server with another log becomes primary. */
interface Identity {
  readonly systemId: string;
  /** The newest timeline on which a primary was seen. */
  readonly timeline: number;
  readonly database?: string | undefined;
}

/** The role in which a server may be used. */
export interface RoleVerdict {
  readonly role: "primary" | "replica" | "none";
  /** Why the role is "none"; "" otherwise. */
  readonly reason: string;
}

/** The roles of all servers. */
export interface Topology {
  readonly identity: Identity | undefined;
  /** The server that receives writes; undefined if none does. */
  readonly primary: string | undefined;
  /** Whether that server itself has confirmed its role in its latest answer. */
  readonly verified: boolean;
  readonly roles: ReadonlyMap<string, RoleVerdict>;
  /** Servers that accept writes while nothing decides between them. Writes are then refused. */
  readonly conflict: readonly string[];
}

/**
 * Decides which server is the primary. A candidate is not in recovery and accepts writes. Its log is the known one, on
 * a timeline that is no older than the newest seen. A source that controls failovers, if there is one, calls it
 * primary.
 * Of several candidates the one on the latest timeline wins. If that leaves several, there is no primary. A primary
 * that does not answer stays primary until it gives another answer or another server is promoted.
 */
export function decideTopology(candidates: readonly Candidate[], before: Pick<Topology, "identity" | "primary">): Topology {
  const { identity } = before;
  const eligible = distinct(
    candidates.filter((one) => writes(one) && ineligible(one, candidates, identity) === ""),
    before.primary,
  );
  const latest = Math.max(...eligible.map((one) => one.facts?.timeline ?? 0));
  const best = eligible.filter((one) => one.facts?.timeline === latest);
  const chosen = best.length === 1 ? best[0] : undefined;
  const primary = chosen?.name ?? (best.length > 1 ? undefined : remaining(candidates, before.primary));
  const known = chosen?.facts?.systemId ? identityOf(chosen.facts) : identity;
  return {
    identity: known,
    primary,
    verified: chosen !== undefined,
    roles: new Map(
      candidates.map((one) => [
        one.name,
        roleOf(one, candidates, { primary, identity: known, verified: chosen !== undefined && chosen.missed !== true }),
      ]),
    ),
    conflict: best.length > 1 ? best.map((one) => one.name) : [],
  };
}

function identityOf({ systemId, timeline, database }: ServerFacts): Identity {
  return { systemId, timeline, ...(database === undefined ? {} : { database }) };
}

function writes({ facts, mayWrite }: Candidate): boolean {
  return mayWrite && facts !== undefined && !facts.inRecovery && !facts.readOnly;
}

/** Why a server that accepts writes must not receive any; "" if it may. */
function ineligible(one: Candidate, all: readonly Candidate[], identity: Identity | undefined): string {
  const { facts } = one;
  if (!facts) return "";
  const source = sourceReason(one, all, identity);
  if (source !== "") return source;
  if (facts.systemId === "") return facts.walRefused && !isExpectedWriter(one, all) ? "not_verified" : "";
  if (identity) {
    if (facts.systemId !== identity.systemId) return "foreign_system";
    if (facts.database !== identity.database && one.hint !== "primary") return "other_database";
    return facts.timeline < identity.timeline ? "old_timeline" : "";
  }
  if (one.hint !== "replica" || one.verdict === "primary") return "";
  // No log is known yet and the server is configured as a replica. It may be a promoted replica, a logical replica or an unrelated server.
  const siblings = all.filter((other) => other !== one && other.facts?.systemId === facts.systemId);
  return siblings.some((other) => other.hint === "primary" || (other.facts?.inRecovery && !facts.subscriber)) ? "" : "not_verified";
}

/** Without a system identifier, only a server's past or that of the configured primary shows that a replica was promoted. */
function isExpectedWriter({ hint, verdict, wasStandby }: Candidate, all: readonly Candidate[]): boolean {
  if (hint !== "replica" || verdict === "primary" || wasStandby) return true;
  return all.some((other) => other.hint === "primary" && other.facts?.inRecovery);
}

function sourceReason(one: Candidate, all: readonly Candidate[], identity: Identity | undefined): string {
  if (all.some((other) => other.verdict === "primary")) return one.verdict === "primary" ? "" : "not_confirmed";
  // The source is between two states. Without its confirmation only a newer timeline proves a promotion.
  return one.verdict === "replica" && identity && (one.facts?.timeline ?? 0) <= identity.timeline ? "not_confirmed" : "";
}

/** Counts a server with two names once, under the name in use. The primary's URL wins over one with another login, which may lack privileges. */
function distinct(writers: readonly Candidate[], inUse: string | undefined): Candidate[] {
  const byServer = new Map<string | undefined, Candidate>();
  for (const one of writers) {
    const key = serverKey(one.facts);
    const other = byServer.get(key);
    const byHint = other && one.login !== other.login && (one.hint === "primary") !== (other.hint === "primary");
    const wins = byHint ? one.hint === "primary" : one.name === inUse || (one.hint === "primary" && other?.name !== inUse);
    if (!other || wins) byServer.set(key, one);
  }
  return [...byServer.values()];
}

function serverKey(facts: ServerFacts | undefined): string | undefined {
  return facts && `${facts.systemId} ${facts.startedAt}`;
}

function remaining(candidates: readonly Candidate[], name: string | undefined): string | undefined {
  const one = candidates.find((candidate) => candidate.name === name);
  if (!one?.mayWrite || one.facts) return undefined;
  // The source has named another primary. The old one may still run where we cannot reach it.
  return one.verdict === "replica" ? undefined : name;
}

function roleOf(
  one: Candidate,
  all: readonly Candidate[],
  { primary, identity, verified }: Pick<Topology, "primary" | "identity" | "verified">,
): RoleVerdict {
  const { facts } = one;
  if (one.name === primary) return { role: "primary", reason: "" };
  if (!facts) return { role: "replica", reason: "" };
  const ours = !identity || facts.systemId === "" || facts.systemId === identity.systemId;
  const leader = all.find((other) => other.name === primary);
  const database = identity?.database ?? leader?.facts?.database;
  if (ours && database !== undefined && facts.database !== database) return { role: "none", reason: "other_database" };
  if (facts.inRecovery) return ours ? { role: "replica", reason: "" } : { role: "none", reason: "foreign_system" };
  if (facts.subscriber && (!identity || !ours)) return { role: "replica", reason: "" };
  if (!ours) return { role: "none", reason: "foreign_system" };
  // This is the primary under another name, such as a cloud service's reader endpoint. Whoever lists that name wants to read there.
  if (serverKey(leader?.facts) === serverKey(facts)) return { role: "replica", reason: "" };
  if (facts.readOnly) {
    // During a failover or maintenance this server may have the newest data.
    const newest = !verified && facts.timeline >= (identity?.timeline ?? 0);
    return newest ? { role: "replica", reason: "" } : { role: "none", reason: "demoted" };
  }
  return { role: "none", reason: ineligible(one, all, identity) || "second_primary" };
}
