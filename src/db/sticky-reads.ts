import { CodedError, type Random } from "../base/index.ts";
import type { DbMetrics } from "./db-metrics.ts";
import type { Attempt } from "./executor-plans.ts";
import { errorClass, isClientTimeout, isMissingObject } from "./hosts/error-class.ts";
import { type HostList, pickReplica } from "./hosts/host-list.ts";
import { Permit } from "./overload/permit.ts";
import { PrimaryShedError } from "./overload/primary-shed-error.ts";
import type { Session } from "./session.ts";
import type { Sticking } from "./sticking/sticking.ts";

export interface StickyReadsDeps {
  readonly hosts: HostList;
  readonly sticking: Sticking;
  readonly metrics: DbMetrics;
  readonly random: Random;
}

/** A read that goes to the primary only because it must see a write. */
export interface StickyRead<T> {
  readonly session: Session;
  readonly attempt: Attempt<T>;
  /** Runs it on the primary. It stops retrying there when `hasReplica` resolves with true. */
  readonly onPrimary: (hasReplica: () => Promise<boolean>) => Promise<T>;
}

const served = { target: "replica", reason: "ok" };

/** Runs a sticky read on the primary or, while that is unavailable, on a replica that has the caller's last acknowledged write. */
export async function runStickyRead<T>(read: StickyRead<T>, deps: StickyReadsDeps, signal: AbortSignal): Promise<T> {
  const early = isPrimaryDown(deps) ? await onReplica(read, deps, signal) : undefined;
  if (early) return early.value;
  try {
    return await read.onPrimary(async () => (await deps.sticking.replicasFor(read.session)).size > 0);
  } catch (error) {
    if (signal.aborted || !CodedError.is(error, "database_unavailable")) throw error;
    if ((error instanceof PrimaryShedError || errorClass(error) === "overload") && !isPrimaryDown(deps)) throw error;
    const late = await onReplica(read, deps, signal);
    if (late) return late.value;
    throw error instanceof PrimaryShedError || deps.hosts.snapshot.replicas.length === 0 ? error : noReplicaHasWrite(error);
  }
}

function isPrimaryDown({ hosts }: StickyReadsDeps): boolean {
  const { primary } = hosts.snapshot;
  return !primary || primary.down === true;
}

/** Undefined if no replica that has the write could serve the read. */
async function onReplica<T>(
  { session, attempt }: StickyRead<T>,
  { hosts, sticking, metrics, random }: StickyReadsDeps,
  signal: AbortSignal,
): Promise<{ readonly value: T } | undefined> {
  const fit = await sticking.replicasFor(session);
  const excluded = new Set(hosts.snapshot.replicas.map(({ host }) => host).filter((host) => !fit.has(host)));
  for (;;) {
    signal.throwIfAborted();
    const { pinned } = session;
    const host = pinned && fit.has(pinned) && !excluded.has(pinned) ? pinned : pickReplica(hosts.snapshot, excluded, random);
    if (!host || !fit.has(host)) return undefined;
    try {
      const value = await attempt(host, Permit.none);
      session.pinned = host;
      metrics.reads.add(1, served);
      return { value };
    } catch (error) {
      const kind = errorClass(error);
      if ((kind === "statement" && !isMissingObject(error)) || (kind === "slow" && !isClientTimeout(error))) throw error;
      excluded.add(host);
    }
  }
}

function noReplicaHasWrite({ message, fields, cause, retryAfterMs = 1000 }: CodedError): CodedError {
  const explained = `${message}, and no available replica is known to have the caller's last write`;
  return new CodedError("database_unavailable", explained, { ...fields, needsPrimary: true }, { cause, retryAfterMs });
}
