import {
  attribute,
  type Clock,
  CodedError,
  linkSignals,
  newRequester,
  type Random,
  type RepositoryName,
  randomHex,
  sharedAbortController,
  shuffle,
  startDeadline,
} from "../base/index.ts";
import type { WriteToClient } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import type { ExposedObjects, HookedPush, WithDirectories } from "./hooked-push.ts";
import type { Hooks, RepositoryHooks } from "./hooks.ts";
import type { Outbox, OutboxEntry, ReadOutboxEntry } from "./outbox.ts";
import { type PushNotifier, type PushOrigin, PushThroughHooks } from "./push-through-hooks.ts";

/** What hooks need of the repositories of a node. */
export interface HookedRepositories {
  /** The name of this node; "" on a standalone node. */
  readonly node: string;
  /** The directories with one repository's own hooks. They need not exist. */
  hooksDirs(repository: RepositoryName): Promise<readonly string[]>;
  /** Runs `work` on the directories of a repository as it is now. Errors: `repository_not_found`, and those of `work`. */
  withDirectories(repository: RepositoryName): WithDirectories;
  readonly outbox: Outbox;
  /** Exposes the objects of a push to requests from its hooks. Undefined if those may reach a node that cannot relay them. */
  showObjects(repository: RepositoryName, objectDir: string): ExposedObjects | undefined;
}

export interface PushHooksDeps {
  readonly hooks: Hooks;
  readonly repositories: HookedRepositories;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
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

/** Runs the hooks of pushes, and delivers each push to its listeners at least once. */
export class PushHooks implements PushNotifier, AsyncDisposable {
  readonly #deps: PushHooksDeps;
  /** The ids of the outbox entries whose pushes are being committed or delivered. */
  readonly #inFlight = new Set<string>();
  readonly #deliveries = new Set<Promise<unknown>>();
  readonly #closing = sharedAbortController();

  constructor(deps: PushHooksDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "hooks" }) };
  }

  /** Undefined if the repository has no hooks. Errors: `failed_precondition` if that is not known. */
  async begin(from: PushOrigin): Promise<PushThroughHooks | undefined> {
    const hooks = await this.#hooksOf(from.repository);
    const showObjects = (objectDir: string) => this.#deps.repositories.showObjects(from.repository, objectDir);
    return hooks && new PushThroughHooks(from, { hooks, notifier: this, showObjects });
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

  notify(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<boolean> {
    this.#inFlight.add(entry.id);
    const delivery = this.#deliver(entry, hooks, writeToClient).finally(() => {
      this.#deliveries.delete(delivery);
      this.#inFlight.delete(entry.id);
    });
    this.#deliveries.add(delivery);
    return delivery;
  }

  /** Periodically delivers pending outbox entries until `signal` aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this.#deps;
    while (!signal.aborted) {
      await this.deliverPending(signal).catch((error: unknown) => {
        if (!signal.aborted) logger.warn("cannot notify hooks of earlier pushes now", { error });
      });
      await clock.sleep(roundIntervalMs * (0.5 + random.float()), signal).catch(() => {});
    }
  }

  /** Delivers the pushes that hooks have missed, because a process died or because they did not respond. */
  async deliverPending(signal: AbortSignal): Promise<void> {
    const { repositories, random } = this.#deps;
    const pending: ReadOutboxEntry[] = [];
    for await (const read of repositories.outbox.pending((id) => this.#inFlight.has(id), signal)) pending.push(read);
    const counts: Record<DeliveryOutcome, number> = { heard: 0, later: 0, failed: 0 };
    // In random order, so that entries which always fail do not starve the others.
    for (const read of shuffle(random, pending)) {
      signal.throwIfAborted();
      counts[await this.#tryRedeliver(read, signal)]++;
      if (counts.failed === maxFailures || counts.later === maxDeferred) return;
    }
  }

  /** Aborts running deliveries. The next process that scans the outbox retries them. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await Promise.all(this.#deliveries);
  }

  async #hooksOf(repository: RepositoryName): Promise<RepositoryHooks | undefined> {
    return await this.#deps.hooks.of(await this.#deps.repositories.hooksDirs(repository));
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
    if (hooks) return (await this.notify({ ...entry, commands, moved: true }, hooks, () => {})) ? "heard" : "failed";
    await outbox.remove(entry, signal);
    return "heard";
  }

  async #deliver(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<boolean> {
    const { clock, logger, repositories } = this.#deps;
    const { outbox } = repositories;
    const { commands, listeners, repository } = entry;
    using own = linkSignals(this.#closing.signal);
    const { signal } = own;
    attribute(signal, newRequester(entry.caller, repository));
    const failed =
      commands.length === 0 ? [] : await hooks.notify(entry, listeners, repositories.withDirectories(repository), writeToClient, signal);
    using deadline = startDeadline(clock, outboxWriteTimeoutMs);
    try {
      if (failed.length === 0) await outbox.remove(entry, deadline.signal);
      else await outbox.put({ ...entry, listeners: failed, ...(signal.aborted ? {} : { toldAtMs: clock.now() }) }, deadline.signal);
    } catch (error) {
      logger.warn("hooks may be notified of a push again", { ...repository, error });
    }
    return failed.length === 0;
  }
}
