import {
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
import { PeriodicTask, type TaskDeps, TaskTracker } from "../tasks/index.ts";
import type { ExposedObjects, HookedPush, WithDirectories } from "./hooked-push.ts";
import type { Hooks, RepositoryHooks } from "./hooks.ts";
import type { Outbox, OutboxEntry, ReadOutboxEntry } from "./outbox.ts";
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
}

const roundIntervalMs = 60_000;
const outboxWriteTimeoutMs = 10_000;
/** After this many failures in one round, the listener is probably down. */
const maxFailures = 10;
/** Maximum entries read in one round that are deferred or handled by another node. */
const maxDeferred = 1000;
/** An outbox entry is dropped after this time. */
const maxAgeMs = 7 * 24 * 3_600_000;

/** The outcome for an outbox entry in one round. */
type DeliveryOutcome = "heard" | "later" | "failed";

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
  readonly #deps: PushHooksDeps;
  /** The ids of the outbox entries whose pushes are being committed or delivered. */
  readonly #inFlight = new Set<string>();
  readonly #deliveries: TaskTracker;
  readonly #closing = sharedAbortController();

  constructor(deps: PushHooksDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "hooks" }) };
    this.#deliveries = new TaskTracker("hook_delivery", deps);
    const work = async (signal: AbortSignal) => {
      const { failed } = await this.deliverPending(signal);
      if (failed > 0) throw new CodedError("node_unavailable", "hooks have not accepted the notifications of earlier pushes");
    };
    const failureLog = { message: "cannot notify hooks of earlier pushes now" };
    this.task = new PeriodicTask(
      { name: "hook_outbox", intervalMs: roundIntervalMs, firstDelayMs: 0, jitter: 0.5, work, failureLog },
      this.#deps,
    );
  }

  /** Undefined if the repository has no hooks. Errors: `failed_precondition` if that is not known. */
  async begin(target: PushTarget, writeToClient: WriteToClient): Promise<PushThroughHooks | undefined> {
    const hooks = await this.#hooksOf(target.repository, target.incarnation);
    const showObjects = (objectDir: string) => this.#deps.repositories.showObjects(target.repository, objectDir);
    return hooks && new PushThroughHooks(target, { hooks, notifier: this, writeToClient, showObjects });
  }

  async enqueue(push: HookedPush, base: number, hooks: RepositoryHooks, signal: AbortSignal): Promise<OutboxEntry> {
    const { clock, random, repositories } = this.#deps;
    const id = randomHex(random, 16);
    const entry = { ...push, id, node: repositories.node, base, writtenAtMs: clock.now(), listeners: hooks.listeners, moved: false };
    this.#inFlight.add(id);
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
  }

  async notify(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<void> {
    await this.#deliver(entry, hooks, writeToClient).notified;
  }

  /** Delivers the pushes that hooks have missed, because a process died or because they did not respond. */
  async deliverPending(signal: AbortSignal): Promise<Record<DeliveryOutcome, number>> {
    const { repositories, random } = this.#deps;
    const pending: ReadOutboxEntry[] = [];
    for await (const read of repositories.outbox.pending((id) => this.#inFlight.has(id), signal)) pending.push(read);
    const counts: Record<DeliveryOutcome, number> = { heard: 0, later: 0, failed: 0 };
    // In random order, so that entries which always fail do not starve the others.
    for (const read of shuffle(random, pending)) {
      signal.throwIfAborted();
      counts[await this.#tryRedeliver(read, signal)]++;
      if (counts.failed === maxFailures || counts.later === maxDeferred) break;
    }
    return counts;
  }

  /** Aborts running deliveries, which the next process that scans the outbox retries. Waits for the removal of delivered entries. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#deliveries.settled();
  }

  async #hooksOf(repository: RepositoryName, incarnation?: RepositoryIncarnation): Promise<RepositoryHooks | undefined> {
    return await this.#deps.hooks.of(await this.#deps.repositories.hooksDirs(repository, incarnation));
  }

  /** An entry that cannot be delivered, for example because its repository is damaged, must not block the others. */
  async #tryRedeliver(read: ReadOutboxEntry, signal: AbortSignal): Promise<DeliveryOutcome> {
    let entry: OutboxEntry | undefined;
    try {
      entry = await read(signal);
      return entry ? await this.#redeliver(entry, signal) : "later";
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.logger.warn("cannot notify hooks of an earlier push now", { ...entry?.repository, error });
      return "failed";
    }
  }

  async #redeliver(entry: OutboxEntry, signal: AbortSignal): Promise<DeliveryOutcome> {
    const { clock, logger, repositories } = this.#deps;
    const { outbox } = repositories;
    const { writtenAtMs, toldAtMs } = entry;
    if (clock.now() - writtenAtMs > maxAgeMs) {
      logger.error("hooks were never notified of a push", { ...entry.repository, listeners: entry.listeners });
      await outbox.remove(entry, signal);
      return "heard";
    }
    // The backoff grows, so that the retries do not add up for hooks that are down for long.
    if (toldAtMs !== undefined && clock.now() - toldAtMs < toldAtMs - writtenAtMs) return "later";
    const commands = entry.moved ? entry.commands : await outbox.appliedCommands(entry, signal);
    // The push may still be in flight.
    if (!commands) return "later";
    const hooks = commands.length > 0 ? await this.#hooksOf(entry.repository) : undefined;
    if (hooks) return await this.#deliver({ ...entry, commands, moved: true }, hooks, () => {}).recorded;
    await outbox.remove(entry, signal);
    return "heard";
  }

  #deliver(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Delivery {
    this.#inFlight.add(entry.id);
    const notified = this.#callListeners(entry, hooks, writeToClient);
    const recorded = notified.then((failed) => this.#record(entry, failed)).finally(() => this.#inFlight.delete(entry.id));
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

  async #record(entry: OutboxEntry, failed: readonly string[]): Promise<DeliveryOutcome> {
    const { clock, logger, repositories } = this.#deps;
    const { outbox } = repositories;
    const attempt = this.#closing.signal.aborted ? {} : { toldAtMs: clock.now() };
    using deadline = startDeadline(clock, outboxWriteTimeoutMs);
    try {
      if (failed.length === 0) await outbox.remove(entry, deadline.signal);
      else await outbox.put({ ...entry, listeners: failed, ...attempt }, deadline.signal);
    } catch (error) {
      logger.warn("hooks may be notified of a push again", { ...entry.repository, error });
    }
    return failed.length === 0 ? "heard" : "failed";
  }
}
