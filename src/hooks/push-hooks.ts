import {
  abortable,
  attribute,
  CodedError,
  linkSignals,
  newRequester,
  type RepositoryName,
  randomHex,
  sharedAbortController,
  shuffle,
  startDeadline,
} from "../base/index.ts";
import type { WriteToClient } from "../git/index.ts";
import type { Metrics } from "../observability/index.ts";
import { PeriodicTask, type TaskDeps, TaskTracker } from "../tasks/index.ts";
import type { ExposedObjects, HookedPush, WithDirectories } from "./hooked-push.ts";
import type { Hooks, RepositoryHooks } from "./hooks.ts";
import type { AppliedCommands, Outbox, OutboxEntry, PendingEntry } from "./outbox.ts";
import { OutboxBacklog } from "./outbox-backlog.ts";
import { type PushNotifier, type PushTarget, PushThroughHooks, type RepositoryIncarnation } from "./push-through-hooks.ts";

/** What hooks need of the repositories of a node. */
export interface HookedRepositories {
  /** The name of this node; "" on a standalone node. */
  readonly node: string;
  /** The directories with one repository's own hooks. They need not exist. Default incarnation: the newest. */
  hooksDirs(repository: RepositoryName, incarnation?: RepositoryIncarnation): Promise<readonly string[]>;
  /** Runs `work` on the directories of a repository as it is now. Errors: `repository_not_found`, and those of `work`. */
  withDirectories(repository: RepositoryName): WithDirectories;
  readonly outbox: Outbox;
  /** Exposes the objects of a push to requests from its hooks. Undefined if those may reach a node that cannot relay them. */
  showObjects(repository: RepositoryName, objectDir: string): ExposedObjects | undefined;
}

export interface PushHooksDeps extends TaskDeps {
  readonly hooks: Hooks;
  readonly repositories: HookedRepositories;
  /** Default: the backlog is not exported. */
  readonly metrics?: Metrics | undefined;
}

const roundIntervalMs = 60_000;
/** The commit of an interrupted push may still be on its way, so the next round follows after this time, or after the entry's age. */
const minRecheckMs = 2000;
/** A round costs store requests for each undecided entry, so each of them delays such an early round by this much. */
const recheckMsPerEntry = 100;
/** The entry of a push that is still uploading is renewed at this age, so that no node takes it for one that will never be committed. */
const renewAfterMs = 600_000;
/** A retry that is due this soon does not wait for the next round, which may be a minute away. */
const backoffSlackMs = 10_000;
const maxConcurrentEntries = 8;
const outboxWriteTimeoutMs = 10_000;
/** After this many failures in one round, the listener is probably down. */
const maxFailures = 10;
/** Maximum entries read in one round that are deferred or handled by another node. */
const maxDeferred = 1000;
const maxBackoffMs = 3_600_000;
/** An outbox entry is dropped after this time. */
const maxAgeMs = 7 * 24 * 3_600_000;

/** The outcome for an outbox entry in one round. "skipped": it is another node's, or its push is not committed. "waiting": it stays in the backlog. */
type DeliveryOutcome = "done" | "skipped" | "waiting" | "failed";

/** The steps of one delivery. Neither rejects. */
interface Delivery {
  /** Resolves when each listener was called. */
  readonly notified: Promise<unknown>;
  /** Resolves when the outbox entry is removed, or updated for a retry. */
  readonly recorded: Promise<DeliveryOutcome>;
}

/** Runs the hooks of pushes, and delivers each push to its listeners at least once. */
export class PushHooks implements PushNotifier, AsyncDisposable {
  /** Delivers pending outbox entries. */
  readonly task: PeriodicTask;
  readonly backlog: OutboxBacklog;
  readonly #deps: PushHooksDeps;
  /** The outbox entries whose pushes are being committed or delivered, by id. */
  readonly #inFlight = new Map<string, OutboxEntry>();
  /** The entries of the backlog that this process has tried to deliver. */
  readonly #attempted = new Set<string>();
  /** How many entries the last round has skipped. */
  #skipped = 0;
  /** Aborts when there may be entries to take over. The round then leaves its deliveries running, so that none of them delays the next. */
  #superseded = sharedAbortController();
  readonly #deliveries: TaskTracker;
  readonly #closing = sharedAbortController();

  constructor(deps: PushHooksDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "hooks" }) };
    this.#deliveries = new TaskTracker("hook_delivery", deps);
    this.backlog = new OutboxBacklog(deps.clock, deps.metrics);
    const work = (signal: AbortSignal) => this.#deliverPending(signal);
    const onWake = () => this.#superseded.abort();
    const hasRecovered = () => ![...this.#attempted].some((id) => this.backlog.entries.has(id));
    const failureLog = { message: "cannot notify hooks of earlier pushes now" };
    this.task = new PeriodicTask(
      { name: "hook_outbox", intervalMs: roundIntervalMs, firstDelayMs: 0, jitter: 0.5, work, failureLog, hasRecovered, onWake },
      this.#deps,
    );
  }

  /** Undefined if the repository has no hooks. Errors: those of `hooksDirs`. */
  async begin(target: PushTarget, writeToClient: WriteToClient): Promise<PushThroughHooks | undefined> {
    const hooks = await this.#hooksOf("push", target.repository, target.incarnation);
    const showObjects = (objectDir: string) => this.#deps.repositories.showObjects(target.repository, objectDir);
    return hooks && new PushThroughHooks(target, { hooks, notifier: this, writeToClient, showObjects });
  }

  async enqueue(push: HookedPush, base: number, hooks: RepositoryHooks, signal: AbortSignal): Promise<OutboxEntry> {
    const { clock, random, repositories } = this.#deps;
    const id = randomHex(random, 16);
    const entry = { ...push, id, node: repositories.node, base, writtenAtMs: clock.now(), listeners: hooks.listeners, moved: false };
    this.#inFlight.set(id, entry);
    try {
      await repositories.outbox.put(entry, signal);
    } catch (error) {
      this.#inFlight.delete(id);
      throw error;
    }
    return entry;
  }

  defer({ id }: OutboxEntry): void {
    this.#inFlight.delete(id);
    this.#recheck(0);
  }

  async notify(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<void> {
    const noted = entry.commands.length > 0 ? this.#deps.repositories.outbox.noteApplied?.(entry) : undefined;
    await this.#deliver(entry, entry, hooks, writeToClient, noted).notified;
  }

  /** Aborts running deliveries, which the next process that scans the outbox retries. Waits for the removal of delivered entries. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#deliveries.settled();
  }

  #recheck(ageMs: number): void {
    this.task.wake(Math.max(minRecheckMs, ageMs, this.#skipped * recheckMsPerEntry));
  }

  async #hooksOf(
    use: "push" | "redelivery",
    repository: RepositoryName,
    incarnation?: RepositoryIncarnation,
  ): Promise<RepositoryHooks | undefined> {
    return await this.#deps.hooks.of(await this.#deps.repositories.hooksDirs(repository, incarnation), use);
  }

  /** Delivers the pushes that hooks have missed, because a process died or because they did not respond. */
  async #deliverPending(signal: AbortSignal): Promise<void> {
    const { repositories, clock, random } = this.#deps;
    const backlog = this.backlog.entries;
    this.#superseded = sharedAbortController();
    using running = linkSignals(signal, this.#superseded.signal);
    await this.#renewRunning(signal);
    const gone = new Set(backlog.keys());
    const listed: PendingEntry[] = [];
    for await (const pending of repositories.outbox.pending(signal)) {
      gone.delete(pending.id);
      if (!this.#inFlight.has(pending.id)) listed.push(pending);
    }
    for (const id of gone) backlog.delete(id);
    for (const id of this.#attempted) if (!backlog.has(id)) this.#attempted.delete(id);
    // In random order, so that entries which always fail do not starve the others.
    const left = [...shuffle(random, listed)];
    const counts: Record<DeliveryOutcome, number> = { done: 0, skipped: 0, waiting: 0, failed: 0 };
    const mayContinue = () => !running.signal.aborted && counts.failed < maxFailures && counts.skipped + counts.waiting < maxDeferred;
    const work = async () => {
      while (left.length > 0 && mayContinue()) counts[await this.#tryRedeliver(left.pop() as PendingEntry, signal)]++;
    };
    await Promise.all(Array.from({ length: maxConcurrentEntries }, work));
    signal.throwIfAborted();
    this.#skipped = counts.skipped;
    for (const { id } of running.signal.aborted ? [] : left) if (!backlog.has(id)) backlog.set(id, clock.now());
    if (counts.failed > 0) throw new CodedError("node_unavailable", "hooks have not accepted the notifications of earlier pushes");
  }

  /** A renewal that fails is repeated in the next round, which must run all the same. */
  async #renewRunning(signal: AbortSignal): Promise<void> {
    const { repositories, clock, logger } = this.#deps;
    for (const entry of this.#inFlight.values()) {
      if (entry.moved || clock.now() - entry.writtenAtMs < renewAfterMs) continue;
      const renewed = { ...entry, writtenAtMs: clock.now() };
      try {
        await repositories.outbox.put(renewed, signal);
        if (this.#inFlight.get(entry.id) === entry) this.#inFlight.set(entry.id, renewed);
      } catch (error) {
        signal.throwIfAborted();
        logger.warn("the outbox entry of a running push was not renewed", { ...entry.repository, error });
      }
    }
  }

  /** An entry that cannot be delivered, for example because its repository is damaged, must not block the others. */
  async #tryRedeliver({ id, read }: PendingEntry, signal: AbortSignal): Promise<DeliveryOutcome> {
    let entry: OutboxEntry | undefined;
    let outcome: DeliveryOutcome = "failed";
    try {
      entry = await read(signal);
      outcome = entry ? await this.#redeliver(entry, signal) : "skipped";
    } catch (error) {
      if (!signal.aborted) this.#deps.logger.warn("cannot notify hooks of an earlier push now", { ...entry?.repository, error });
      // Damaged entries say nothing about the listeners, and must not end the round.
      if (!entry && CodedError.is(error, "corrupt")) outcome = "waiting";
    }
    const backlog = this.backlog.entries;
    if (outcome === "done" || outcome === "skipped") backlog.delete(id);
    else backlog.set(id, entry?.writtenAtMs ?? backlog.get(id) ?? this.#deps.clock.now());
    return outcome;
  }

  async #redeliver(entry: OutboxEntry, signal: AbortSignal): Promise<DeliveryOutcome> {
    const { clock, logger, repositories } = this.#deps;
    const { outbox } = repositories;
    const { writtenAtMs, toldAtMs } = entry;
    if (clock.now() - writtenAtMs > maxAgeMs) {
      logger.error("hooks were never notified of a push", { ...entry.repository, listeners: entry.listeners });
      await outbox.remove(entry, signal);
      return "done";
    }
    // The backoff grows, so that the retries do not add up for hooks that are down for long. A takeover or a restart tries at once.
    const isRetry = toldAtMs !== undefined && this.#attempted.has(entry.id);
    if (isRetry && clock.now() - toldAtMs < Math.min(toldAtMs - writtenAtMs, maxBackoffMs) - backoffSlackMs) return "waiting";
    const applied: AppliedCommands = entry.moved ? entry : await outbox.appliedCommands(entry, signal);
    if (applied.openAfter !== undefined) {
      this.#recheck(Math.abs(clock.now() - writtenAtMs));
      if (applied.commands.length === 0) return "skipped";
    }
    const hooks = applied.commands.length > 0 ? await this.#hooksOf("redelivery", entry.repository) : undefined;
    if (hooks)
      return await abortable(this.#deliver(entry, applied, hooks, () => {}).recorded, this.#superseded.signal).catch(() => "waiting");
    await outbox.remove(entry, signal);
    return "done";
  }

  #deliver(
    entry: OutboxEntry,
    applied: AppliedCommands,
    hooks: RepositoryHooks,
    writeToClient: WriteToClient,
    noted?: Promise<void>,
  ): Delivery {
    const moved = { ...entry, commands: applied.commands, moved: true };
    this.#inFlight.set(entry.id, moved);
    const notified = Promise.resolve(noted).then(() => this.#callListeners(moved, hooks, writeToClient));
    const record = (failed: readonly string[]) => {
      const { openAfter } = applied;
      if (openAfter === undefined) return this.#record(entry, failed, failed.length > 0 ? { ...moved, listeners: failed } : undefined);
      // The entry stays for its other refs, because another push may have written these.
      const done = new Set(applied.commands.map(({ ref }) => ref));
      const inferred = [...(entry.inferred ?? []), ...entry.commands.flatMap(({ ref }, at) => (done.has(ref) ? [at] : []))];
      return this.#record(entry, failed, failed.length > 0 ? entry : { ...entry, base: openAfter, inferred });
    };
    const recorded = notified.then(record).finally(() => this.#inFlight.delete(entry.id));
    return { notified, recorded: this.#deliveries.track(recorded) };
  }

  /** Returns the names of the listeners that failed. */
  async #callListeners(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<readonly string[]> {
    const { commands, listeners, repository } = entry;
    if (commands.length === 0) return [];
    using own = linkSignals(this.#closing.signal);
    attribute(own.signal, newRequester(entry.caller, repository));
    return await hooks.notify(entry, listeners, this.#deps.repositories.withDirectories(repository), writeToClient, own.signal);
  }

  /** Replaces an entry with what is `left` to do, or removes it. */
  async #record(entry: OutboxEntry, failed: readonly string[], left: OutboxEntry | undefined): Promise<DeliveryOutcome> {
    const { clock, logger, repositories } = this.#deps;
    const { outbox } = repositories;
    if (failed.length === 0) this.backlog.entries.delete(entry.id);
    else {
      this.backlog.entries.set(entry.id, entry.writtenAtMs);
      this.#attempted.add(entry.id);
    }
    const attempt = failed.length === 0 || this.#closing.signal.aborted ? {} : { toldAtMs: clock.now() };
    using deadline = startDeadline(clock, outboxWriteTimeoutMs);
    try {
      if (left) await outbox.put({ ...left, ...attempt }, deadline.signal);
      else await outbox.remove(entry, deadline.signal);
    } catch (error) {
      logger.warn("hooks may be notified of a push again", { ...entry.repository, error });
    }
    return failed.length === 0 ? "done" : "failed";
  }
}
