import { backoffMs, type Clock, CodedError, type Random, startDeadline, withJitter } from "../base/index.ts";
import type { DbMetrics } from "./db-metrics.ts";
import type { Attempt, PrimaryPlan, PrimaryRead, ReadPlan, WritePlan } from "./executor-plans.ts";
import { type ErrorClass, errorClass, isClientTimeout, isMissingObject } from "./hosts/error-class.ts";
import type { Host } from "./hosts/host.ts";
import { type HostList, noReplicaReason, pickReplica, type ReplicaChoice, type ReplicaState } from "./hosts/host-list.ts";
import type { HostMonitor } from "./hosts/host-monitor.ts";
import { Permit } from "./overload/permit.ts";
import type { PrimaryGate, ReadKind } from "./overload/primary-gate.ts";
import { PrimaryShedError } from "./overload/primary-shed-error.ts";
import type { RetryBudget } from "./overload/retry-budget.ts";
import type { Session } from "./session.ts";
import type { Sticking } from "./sticking/sticking.ts";
import { runStickyRead } from "./sticky-reads.ts";

/** How often, and for how long, the primary is tried. */
export interface ExecutorOptions {
  /** Maximum number of attempts for a write on the primary. Only a write that certainly did not run is tried again. Default 5. */
  readonly primaryAttempts: number;
  /**
   * Upper limit of the random wait before the third attempt. It doubles with each further attempt. The second attempt
   * follows within 100 ms, since one broken connection proves little. Reads start at 100 ms and have three attempts.
   * Default 2000 ms.
   */
  readonly primaryBackoffMs: number;
  /** No attempt starts later than this after the first one. Default 15000 ms. */
  readonly primaryDeadlineMs: number;
  /** How a replica is chosen: the less busy of two random ones, or a random one. Default "least_outstanding". */
  readonly replicaChoice: ReplicaChoice;
}

export const defaultExecutorOptions: ExecutorOptions = {
  primaryAttempts: 5,
  primaryBackoffMs: 2000,
  primaryDeadlineMs: 15_000,
  replicaChoice: "least_outstanding",
};

export interface ExecutorDeps {
  readonly hosts: HostList;
  readonly monitor: HostMonitor;
  readonly sticking: Sticking;
  /** Undefined if there are never replicas, so that all reads belong on the primary. */
  readonly gate: PrimaryGate | undefined;
  readonly retries: RetryBudget;
  readonly metrics: DbMetrics;
  readonly clock: Clock;
  readonly random: Random;
}

/** A first try that failed. */
interface FailedTry {
  readonly host: Host;
  readonly error: unknown;
}

/** Why a read that could use a replica runs on the primary. */
type FallbackReason = "no_replica" | "lag" | "conflict" | "missing" | "misroute" | "sticky";

const readKinds: Readonly<Record<FallbackReason | "block" | "ambiguous", ReadKind>> = {
  no_replica: "fallback",
  lag: "fallback",
  conflict: "fallback",
  missing: "fallback",
  misroute: "sticky",
  sticky: "sticky",
  block: "sticky",
  ambiguous: "sticky",
};

const answered = { target: "replica", reason: "ok" };
const answeredStale = { target: "replica", reason: "stale" };
const none: ReadonlySet<Host> = new Set();

// Number of recovery conflicts per replica before a read goes to the primary.
const conflictsPerReplica = 3;
// Reads do not wait for the end of a failover.
const firstBackoffMs = 100;
const maxReadAttempts = 3;
// A primary that stops closes its other connections within this time. A read that is repeated earlier may lose one of them too.
const closingMs = 250;

/** Tries servers in turn. The class of an error decides whether another server may be tried. */
export class Executor {
  readonly #options: ExecutorOptions;
  readonly #deps: ExecutorDeps;

  constructor(options: ExecutorOptions, deps: ExecutorDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Runs a read on a replica. If it fails there, tries the other replicas and finally the primary. */
  read<T>(plan: ReadPlan, attempt: Attempt<T>, signal: AbortSignal): Promise<T> {
    this.#noteRead();
    const host = this.#chooseAtOnce(plan);
    if (!host) return this.#search(plan, attempt, signal);
    return attempt(host, Permit.none).then(
      (value) => {
        plan.session.pinned = host;
        this.#deps.metrics.reads.add(1, answered);
        return value;
      },
      (error: unknown) => this.#search(plan, attempt, signal, { host, error }),
    );
  }

  /** Continues a read whose first try failed or found no replica. `failed` is that try. */
  async #search<T>(plan: ReadPlan, attempt: Attempt<T>, signal: AbortSignal, failed?: FailedTry): Promise<T> {
    const { session } = plan;
    const excluded = new Set<Host>();
    const conflicted = new Set<Host>();
    const lostOnce = new Set<Host>();
    const maxConflicts = conflictsPerReplica * this.#deps.hosts.snapshot.replicas.length;
    let conflicts = 0;
    let reason: FallbackReason | undefined;
    let failure: { readonly error: unknown } | undefined;
    for (let last = failed; ; last = undefined) {
      if (!last) {
        const fresh = await this.#choose(plan, excluded, conflicted);
        signal.throwIfAborted();
        const host = fresh ?? this.#staler(plan, excluded);
        if (!host) break;
        if (failure) this.#spendRetry(failure.error);
        try {
          const value = await attempt(host, Permit.none);
          session.pinned = host;
          this.#deps.metrics.reads.add(1, fresh ? answered : answeredStale);
          return value;
        } catch (error) {
          last = { host, error };
        }
      }
      const { host, error } = last;
      const kind = this.#note(host, error, signal);
      const lost = kind === "lost" || isClientTimeout(error);
      failure = { error: lost ? (plan.repeatable ? finalError(host, kind, error) : outcomeUnknown(host, error)) : error };
      if (kind === "misroute") {
        reason = "misroute";
        plan.onMisroute(error);
        break;
      }
      if (kind === "conflict") {
        conflicted.add(host);
        if (++conflicts < maxConflicts) continue;
        reason = "conflict";
        break;
      }
      // A migration may have created it, and the replica has not replayed that yet.
      if (isMissingObject(error)) {
        reason = "missing";
        break;
      }
      // Without even the server's timeout error, the connection is dead.
      if (kind === "statement" || (kind === "slow" && !(lost && plan.repeatable))) throw failure.error;
      // One lost connection may have been idle and dead for long. After a second loss the server itself is at fault.
      if (kind === "lost" && !lostOnce.has(host)) {
        lostOnce.add(host);
        // Prefer another replica, unless the session must stay on this one.
        if (session.pinned !== host) conflicted.add(host);
      } else {
        excluded.add(host);
        if (kind === "lost") this.#deps.monitor.reportFailure(host, kind);
      }
    }
    reason ??= plan.followsWrites && session.stuck ? "sticky" : noReplicaReason(this.#deps.hosts.snapshot);
    // A statement that a replica refused as a write has not been tried yet.
    if (failure && reason !== "misroute") this.#spendRetry(failure.error);
    const movable =
      plan.repeatable && plan.followsWrites && (reason === "sticky" || (reason === "no_replica" && session.required.length > 0));
    const onPrimary = () =>
      this.#readPrimary({ session, repeatable: plan.repeatable && reason !== "misroute", movable }, attempt, reason, signal);
    const mayWrite = reason === "misroute" || !plan.repeatable;
    const run = mayWrite && plan.asWrite ? plan.asWrite(onPrimary) : onPrimary();
    return await run.catch((error: unknown) => {
      // The replica's answer is better than none.
      throw reason === "missing" && error instanceof PrimaryShedError ? failure?.error : error;
    });
  }

  /** Runs a read that belongs on the primary. */
  async readPrimary<T>(plan: PrimaryRead, attempt: Attempt<T>, reason: "sticky" | "block" | "ambiguous", signal: AbortSignal): Promise<T> {
    this.#noteRead();
    return await this.#readPrimary(plan, attempt, reason, signal);
  }

  async #readPrimary<T>(
    { session, repeatable, movable, hasReplica }: PrimaryRead,
    attempt: Attempt<T>,
    reason: FallbackReason | "block" | "ambiguous",
    signal: AbortSignal,
  ): Promise<T> {
    if (movable) {
      const onPrimary = (hasReplica: () => Promise<boolean>) =>
        this.#readPrimary({ session, repeatable, hasReplica }, attempt, reason, signal);
      return await runStickyRead({ session, attempt, onPrimary }, this.#deps, signal);
    }
    const { gate } = this.#deps;
    // Programs that know nothing of sessions do not repeat refused reads either. Theirs wait for the end of a failover.
    const patient = session.seesOwnWrites;
    const plan = { idempotent: repeatable, refusedWhole: true, undoneWhenLost: repeatable, reading: true, patient, hasReplica };
    using permit = (await gate?.enter(this.#readKind(session, reason), signal)) ?? Permit.none;
    let served: Host | undefined;
    const onHost = (host: Host) => {
      served = host;
      return attempt(host, permit);
    };
    const value = await this.#onPrimary(onHost, plan, signal);
    // A replica that serves the session's next read must not be older than this answer.
    if (readKinds[reason] === "fallback") session.pinned = served;
    this.#deps.metrics.reads.add(1, { target: "primary", reason });
    return value;
  }

  #readKind({ usesPool }: Session, reason: keyof typeof readKinds): ReadKind {
    if (!usesPool || readKinds[reason] === "sticky") return readKinds[reason];
    // Usable replicas that cannot serve the read lack its caller's own writes.
    const followsWrite = reason === "no_replica" && this.#deps.hosts.snapshot.replicas.some(({ usable }) => usable);
    return followsWrite ? "sticky" : "waiting";
  }

  /** Runs work that may write on the primary. Errors: `database_unavailable` (nothing was written), `outcome_unknown`. */
  write<T>(plan: WritePlan, attempt: Attempt<T>, signal: AbortSignal): Promise<T> {
    this.#deps.metrics.writes.add(1, { kind: plan.kind });
    this.#deps.retries.noteRequest();
    return this.#onPrimary(attempt, plan, signal);
  }

  #onPrimary<T>(attempt: Attempt<T>, plan: PrimaryPlan, signal: AbortSignal): Promise<T> {
    const startedMs = this.#deps.clock.monotonic();
    const host = this.#deps.hosts.snapshot.primary?.host;
    if (!host) return this.#persist(attempt, plan, signal, startedMs, undefined);
    return attempt(host, Permit.none).catch((error: unknown) => this.#persist(attempt, plan, signal, startedMs, { host, error }));
  }

  /** Continues work on the primary whose first try failed or found no primary. `failed` is that try. */
  async #persist<T>(
    attempt: Attempt<T>,
    plan: PrimaryPlan,
    signal: AbortSignal,
    startedMs: number,
    failed: FailedTry | undefined,
  ): Promise<T> {
    const { clock, hosts, retries } = this.#deps;
    const endMs = startedMs + this.#options.primaryDeadlineMs;
    let repeated = false;
    let maybeDone = false;
    for (let tries = 1, last = failed; ; tries++, last = undefined) {
      const host = last ? last.host : hosts.snapshot.primary?.host;
      let failure = last ? last.error : noPrimary(hosts.snapshot.withoutPrimary);
      if (host && !last) {
        try {
          return await attempt(host, Permit.none);
        } catch (error) {
          failure = error;
        }
      }
      const kind = host ? this.#note(host, failure, signal) : "connect_failed";
      if (signal.aborted) throw failure;
      const lost = kind === "lost" || isClientTimeout(failure);
      // The connection of a read may have been dead for long. Repeat the read once.
      if (kind === "lost" && plan.idempotent && plan.reading && !repeated && retries.spend()) {
        repeated = true;
        if (plan.patient) await clock.sleep(closingMs, signal);
        continue;
      }
      // After this, no failure proves that nothing was written.
      maybeDone ||= lost && !plan.undoneWhenLost;
      const untouched = kind === "connect_failed" || (kind === "misroute" && plan.refusedWhole);
      const final = maybeDone ? outcomeUnknown(host, failure) : lost || untouched ? finalError(host, kind, failure) : failure;
      if (lost ? !plan.idempotent || plan.reading : !untouched) throw final;
      const delayMs = this.#delayMs(tries, plan.reading && !plan.patient);
      if (delayMs === undefined || clock.monotonic() + delayMs >= endMs || (plan.hasReplica && (await plan.hasReplica()))) throw final;
      // A new primary ends the wait.
      using patience = startDeadline(clock, delayMs, signal);
      await hosts.primaryOtherThan(host, patience.signal).catch(() => signal.throwIfAborted());
      // A try on a new primary is not a retry.
      if (host && hosts.snapshot.primary?.host === host) this.#spendRetry(final);
    }
  }

  /** The wait before the next attempt. Undefined if there is none. */
  #delayMs(tries: number, hurried: boolean): number | undefined {
    const { primaryAttempts, primaryBackoffMs } = this.#options;
    if (tries >= (hurried ? Math.min(maxReadAttempts, primaryAttempts) : primaryAttempts)) return undefined;
    const quickMs = Math.min(firstBackoffMs, primaryBackoffMs);
    const delayMs = tries === 1 || hurried ? backoffMs(tries, quickMs) : backoffMs(tries - 1, primaryBackoffMs);
    return withJitter(delayMs, "full", this.#deps.random);
  }

  /** The same choice as {@link Executor.#choose}, for the common case that nothing has failed and no server must be asked. */
  #chooseAtOnce({ session, followsWrites }: ReadPlan): Host | undefined {
    const { hosts, sticking, random } = this.#deps;
    const { replicas } = hosts.snapshot;
    const { pinned } = session;
    if (pinned) {
      const state = replicas.find(({ host }) => host === pinned);
      return state?.usable && (!followsWrites || sticking.serves(session, state)) ? pinned : undefined;
    }
    if (followsWrites) {
      if (session.stuck) return undefined;
      for (const replica of replicas) if (!sticking.serves(session, replica)) return undefined;
    }
    return pickReplica(hosts.snapshot, none, random, this.#options.replicaChoice);
  }

  async #choose(plan: ReadPlan, excluded: ReadonlySet<Host>, conflicted: Set<Host>): Promise<Host | undefined> {
    const { hosts, sticking, random } = this.#deps;
    const { session, followsWrites } = plan;
    const { pinned } = session;
    if (pinned) {
      // An earlier read that did not follow writes may have pinned a replica that is too old for this one.
      const fits = (replica: ReplicaState) => replica.usable && (!followsWrites || sticking.serves(session, replica));
      const stays = hosts.snapshot.replicas.some((replica) => replica.host === pinned && fits(replica));
      if (stays && !excluded.has(pinned) && !conflicted.has(pinned)) return pinned;
      if (followsWrites) await sticking.moveOn(session);
    }
    if (followsWrites && session.stuck) return undefined;
    const { snapshot } = hosts;
    const unfit = snapshot.replicas.filter((replica) => followsWrites && !sticking.serves(session, replica)).map(({ host }) => host);
    const { replicaChoice } = this.#options;
    const picked = pickReplica(snapshot, new Set([...excluded, ...conflicted, ...unfit]), random, replicaChoice);
    if (picked || conflicted.size === 0) return picked;
    conflicted.clear();
    return pickReplica(snapshot, new Set([...excluded, ...unfit]), random, replicaChoice);
  }

  /** Returns a replica that is out of use only for its lag and whose lag is at most what the caller allows. */
  #staler({ session, followsWrites, maxStalenessMs }: ReadPlan, excluded: ReadonlySet<Host>): Host | undefined {
    if (maxStalenessMs === undefined || (followsWrites && session.stuck)) return undefined;
    const { hosts, sticking } = this.#deps;
    const fit = hosts.snapshot.replicas.filter(
      (state) =>
        state.reason === "lag" &&
        state.lagMs !== undefined &&
        state.lagMs <= maxStalenessMs &&
        !excluded.has(state.host) &&
        (!followsWrites || sticking.serves(session, state)),
    );
    return fit.sort((a, b) => (a.lagMs as number) - (b.lagMs as number))[0]?.host;
  }

  #noteRead(): void {
    this.#deps.gate?.noteRead();
    this.#deps.retries.noteRequest();
  }

  /** Called before each further try. Throws `failure` if the retry budget is exhausted. */
  #spendRetry(failure: unknown): void {
    if (this.#deps.retries.spend()) return;
    this.#deps.metrics.shed.add(1, { reason: "retry" });
    throw failure;
  }

  /** Classifies and counts a failure. Reports the host if it is at fault. */
  #note(host: Host, error: unknown, signal: AbortSignal): ErrorClass {
    if (signal.aborted) return "statement";
    const kind = errorClass(error);
    if (kind !== "statement") this.#deps.metrics.errors.add(1, { host: host.name, class: kind });
    if (host.role === "primary" && (kind === "overload" || kind === "slow" || kind === "lost")) this.#deps.gate?.noteTrouble();
    if (kind === "connect_failed" || kind === "config" || isClientTimeout(error)) this.#deps.monitor.reportFailure(host, kind);
    return kind;
  }
}

/** No server is the primary. `reason` says why. */
function noPrimary(reason: string): CodedError {
  return new CodedError("database_unavailable", "no database server accepts writes", { reason }, { retryAfterMs: 1000 });
}

/** The error for the caller when no further server is tried and nothing was written. */
function finalError(host: Host | undefined, kind: ErrorClass, cause: unknown): unknown {
  if (CodedError.is(cause)) return cause;
  const fields = { host: host?.name };
  if (kind === "misroute") return unavailable("the database server does not accept writes", fields, cause, 1000);
  // The driver found the connection closed before it sent anything.
  if (kind === "connect_failed") return unavailable("the database server cannot be reached", fields, cause, 1000);
  if (kind === "slow") return unavailable("the database server timed out", fields, cause);
  return unavailable("the connection to the database server was lost", fields, cause);
}

function unavailable(message: string, fields: { host: string | undefined }, cause: unknown, retryAfterMs?: number): CodedError {
  return new CodedError("database_unavailable", message, fields, { cause, ...(retryAfterMs === undefined ? {} : { retryAfterMs }) });
}

/** The error for a statement that may have been applied. */
function outcomeUnknown(host: Host | undefined, cause: unknown): CodedError {
  const message = "the connection was lost while a statement ran; it may have been applied";
  return new CodedError("outcome_unknown", message, { host: host?.name }, { cause });
}
