import type { Position } from "../position/position.ts";
import { reachedPosition, type ServerFacts } from "./server-facts.ts";
import type { WalHistory } from "./wal-history.ts";

/** Limits of replica lag. Bytes decide only where time cannot. */
export interface LagOptions {
  /** A replica that lacks WAL which the primary had longer ago than this is not used. Default 60000 ms. */
  readonly maxReplicationLagTimeMs: number;
  /** Maximum bytes of missing WAL, for logical replicas and for WAL of unknown age. Default 8 MiB. */
  readonly maxReplicationDifferenceBytes: number;
}

export const defaultLagOptions: LagOptions = { maxReplicationLagTimeMs: 60_000, maxReplicationDifferenceBytes: 8 * 1024 * 1024 };

/** Switches that relax the time limit during maintenance. */
export interface LagSwitches {
  /** Every replica meets the time limit. */
  readonly ignoreReplicationLagTime: boolean;
  /** The time limit is doubled. */
  readonly doubleReplicationLagTime: boolean;
}

/** The newest known position in the primary's log, and whether the primary answers. */
export interface KnownPrimary {
  readonly position: Position | undefined;
  readonly answers: boolean;
  readonly history?: WalHistory;
}

/** Whether a replica may serve reads. */
export interface Verdict {
  readonly usable: boolean;
  /** Why it is not usable; "" if it is. */
  readonly reason: "" | "lag" | "lag_unknown" | "origin_unknown";
  /** The primary could not be asked, so the verdict relies on older data or on the replica's own. */
  readonly stale: boolean;
  /** Missing bytes of the primary's log, up to its last known end. */
  readonly lagBytes: number | undefined;
  readonly lagMs: number | undefined;
}

/** Judges a replica by its latest answer and the primary's. Unknown values never count as good. */
export function judge(facts: ServerFacts, primary: KnownPrimary, before: Verdict | undefined, limits: LagOptions & LagSwitches): Verdict {
  const lagBytes = bytesBehind(facts, (facts.inRecovery && primary.history?.flushed) || primary.position);
  const measured = { stale: !primary.answers, lagBytes, lagMs: facts.replayDelayMs };
  const usable: Verdict = { usable: true, reason: "", ...measured };
  // The check asked only for the role, since there is no other server to compare with or the server rejects the WAL functions.
  if (facts.systemId === "") return usable;
  const inTime = isInTime(facts, lagBytes === undefined ? undefined : primary.history, limits);
  if (inTime !== undefined) return inTime ? usable : { usable: false, reason: "lag", ...measured };
  if (lagBytes !== undefined && lagBytes <= limits.maxReplicationDifferenceBytes) return usable;
  // The lag is measured against the primary's own log, so it is valid even if the primary does not answer now.
  if (lagBytes !== undefined) return { usable: false, reason: "lag", ...measured };
  // The server has left recovery and does not accept writes yet. It is being promoted, and no other server has newer data.
  if (!facts.inRecovery && facts.readOnly && facts.systemId === primary.position?.systemId) return usable;
  if (!facts.inRecovery) return { usable: false, reason: "origin_unknown", ...measured };
  const behindReceived = notReplayed(facts);
  if (behindReceived === undefined) return { usable: false, reason: "lag_unknown", ...measured };
  if (behindReceived > limits.maxReplicationDifferenceBytes) return { usable: false, reason: "lag", ...measured };
  if (behindReceived === 0 && facts.streaming) return usable;
  if (primary.answers) return { usable: false, reason: "lag_unknown", ...measured };
  // Without a primary there is no newer data. A usable replica stays usable, and so is one that has replayed all it received.
  return before?.reason === "lag" && behindReceived > 0 ? { ...before, ...measured } : usable;
}

/** Whether a standby meets the time limit. Undefined if time cannot decide. `history` is that of the WAL which the standby follows. */
function isInTime(facts: ServerFacts, history: WalHistory | undefined, limits: LagOptions & LagSwitches): boolean | undefined {
  const { inRecovery, replayLsn, replayDelayMs, checkedAtMs } = facts;
  if (!inRecovery) return undefined;
  if (limits.ignoreReplicationLagTime) return true;
  const limitMs = limits.maxReplicationLagTimeMs * (limits.doubleReplicationLagTime ? 2 : 1);
  const lag = replayLsn === undefined ? undefined : history?.lagOf(replayLsn, checkedAtMs);
  if (lag && lag.ms > limitMs) return false;
  // A standby that has replayed no transaction since its start and does not stream may never have reached the primary.
  if (replayDelayMs === undefined) return lag?.exact && facts.streaming ? true : undefined;
  if (lag?.exact) return true;
  // The missing WAL is younger than the newest replayed transaction.
  const silentMs = history?.flushed ? Math.max(0, checkedAtMs - history.respondedAtMs) : 0;
  return replayDelayMs - silentMs <= limitMs ? true : undefined;
}

/** Bytes between a replica's position and the primary's last known end. Undefined if their logs cannot be compared. */
function bytesBehind(facts: ServerFacts, primary: Position | undefined): number | undefined {
  const reached = reachedPosition(facts, primary);
  if (!reached || !primary || reached.systemId !== primary.systemId) return undefined;
  // A standby reports a new timeline late. While it streams, it is on the primary's timeline.
  if (reached.timeline !== primary.timeline && !facts.streaming) return undefined;
  return Math.max(0, Number(primary.lsn - reached.lsn));
}

/** Bytes received but not replayed. After a restart a standby may report no received position or only the start of a segment. */
function notReplayed({ receiveLsn, replayLsn }: ServerFacts): number | undefined {
  if (replayLsn === undefined) return undefined;
  if (receiveLsn === undefined || receiveLsn <= replayLsn) return 0;
  return Number(receiveLsn - replayLsn);
}
