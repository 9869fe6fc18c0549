import { abortable, BatchQueue, type Clock, CodedError, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { RepositoryCache, RepositoryPin } from "../../cache/index.ts";
import type { CheckedTogether, Git, SmallPush } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { PushRestrictions, RefResult, RefUpdate } from "../../refs/index.ts";
import type { Generation, RepositoryStorage } from "../../storage/index.ts";
import { isRestricted } from "../is-restricted.ts";
import type { LinkedPacks } from "./linked-packs.ts";
import { planBatch } from "./plan-batch.ts";

export interface PushBatcherDeps {
  readonly storage: Pick<RepositoryStorage, "publish" | "lastKnown">;
  readonly cache: Pick<RepositoryCache, "acquireGeneration" | "adopt" | "quarantine">;
  readonly git: Pick<Git, "checkTogether" | "disconnected" | "isFastForward">;
  readonly pushRestrictions?: PushRestrictions | undefined;
  readonly linkedPacks: LinkedPacks;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called after a commit, before the clients get their results. `cached` resolves when the cache has adopted the packs. */
  readonly onCommitted: (generation: Generation, cached: Promise<unknown>) => void;
}

export interface PushBatcherOptions {
  /** The total pack size of all waiting pushes. Further pushes are served alone. Default: 64 MiB. */
  readonly maxHeldBytes: number;
  /** A check that takes longer keeps other pushes to the repository waiting, so its pushes are served alone. Default: 15 s. */
  readonly checkTimeoutMs: number;
}

const defaultOptions: PushBatcherOptions = { maxHeldBytes: 64 * 1024 ** 2, checkTimeoutMs: 15_000 };
const maxBatchSize = 64;
const maxWaiting = 1000;
/** How often a batch that git refuses is split and retried. The remaining pushes are served alone. */
const maxSplits = 3;

/** A push that waits for its results. */
class QueuedPush {
  readonly push: SmallPush;
  /** The newest generation that the push is known to come after. */
  generation: Generation;
  readonly actor: string;
  readonly signal: AbortSignal;
  /** Undefined if the push is to be served alone. */
  readonly results: Promise<readonly RefResult[] | undefined>;
  settle: (results: readonly RefResult[] | undefined) => void = () => {};
  fail: (error: unknown) => void = () => {};

  constructor(push: SmallPush, by: { readonly generation: Generation; readonly actor: string }, signal: AbortSignal) {
    this.push = push;
    this.generation = by.generation;
    this.actor = by.actor;
    this.signal = signal;
    this.results = new Promise((resolve, reject) => {
      this.settle = resolve;
      this.fail = reject;
    });
  }
}

/**
 * Batches concurrent small pushes to one repository: one check of their objects, one pack in the store, one record. A check holds only for
 * the whole batch, because a push may need objects that came with another one. So a batch is written whole or not at all.
 */
export class PushBatcher implements AsyncDisposable {
  readonly #options: PushBatcherOptions;
  readonly #deps: PushBatcherDeps;
  /** The pushes of each repository, by its id. */
  readonly #queue = new BatchQueue<QueuedPush>({ maxBatchSize, maxWaiting }, (group) => this.#serve(group));
  readonly #closing = sharedAbortController();
  #heldBytes = 0;

  constructor(options: Partial<PushBatcherOptions>, deps: PushBatcherDeps) {
    this.#options = { ...defaultOptions, ...options };
    this.#deps = deps;
  }

  /** Resolves with the results in the order of the push's commands. Undefined if nothing was written and the push is to be served alone. */
  async join(
    push: SmallPush,
    by: { readonly generation: Generation; readonly actor: string },
    signal: AbortSignal,
  ): Promise<readonly RefResult[] | undefined> {
    const { repoId } = by.generation;
    const member = new QueuedPush(push, by, signal);
    const bytes = push.pack.entries.length;
    const isFull = this.#heldBytes + bytes > this.#options.maxHeldBytes;
    if (this.#closing.signal.aborted || isFull || !this.#queue.add(repoId, member)) return undefined;
    this.#heldBytes += bytes;
    try {
      return await abortable(member.results, signal);
    } finally {
      this.#heldBytes -= bytes;
      this.#queue.withdraw(repoId, member);
    }
  }

  /** Aborts the waiting pushes, and resolves when none is being served. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#queue.drained();
  }

  /** Returns the members that are to be served again. */
  async #serve(group: readonly QueuedPush[]): Promise<readonly QueuedPush[]> {
    const waiting = group.filter(({ signal }) => !signal.aborted);
    if (waiting.length === 0) return [];
    try {
      await using pin = await this.#deps.cache.acquireGeneration(this.#newest(waiting), this.#closing.signal);
      const { together, later, refused, alone } = planBatch(pin, waiting);
      for (const [member, results] of refused) member.settle(results);
      serveAlone(alone);
      return [...(await this.#serveBatch(pin, together, maxSplits)), ...later];
    } catch (error) {
      this.#deps.logger.warn("pushes cannot be served together", { error, relativePath: waiting[0]?.generation.path });
      serveAlone(waiting);
      return [];
    }
  }

  /** Includes what this node has written since the pushes arrived, so that no push is checked against stale refs. */
  #newest(members: readonly QueuedPush[]): Generation {
    const newest = members.map(({ generation }) => generation).reduce((a, b) => (b.n > a.n ? b : a));
    const known = this.#deps.storage.lastKnown(newest.path)?.generation;
    return known && known.repoId === newest.repoId && known.n > newest.n ? known : newest;
  }

  async #serveBatch(pin: RepositoryPin, members: readonly QueuedPush[], splitsLeft: number): Promise<readonly QueuedPush[]> {
    if (members.length === 0) return [];
    await using quarantine = await this.#deps.cache.quarantine();
    const checked = await this.#check(pin, quarantine.dir, members);
    if (checked?.refused.size === 0) return await this.#publish(pin, quarantine.dir, members, checked);
    const { alone, groups } = splitsLeft > 0 ? splitBatch(members, checked?.refused) : { alone: members, groups: [] };
    serveAlone(alone);
    const again: QueuedPush[] = [];
    for (const group of groups) again.push(...(await this.#serveBatch(pin, group, splitsLeft - 1)));
    return again;
  }

  /** Undefined if git refuses the batch. */
  async #check(pin: RepositoryPin, dir: string, members: readonly QueuedPush[]): Promise<CheckedTogether | undefined> {
    using deadline = startDeadline(this.#deps.clock, this.#options.checkTimeoutMs, this.#closing.signal);
    const pushes = members.map(({ push }) => push);
    try {
      const { git, linkedPacks } = this.#deps;
      const complete = linkedPacks.hasAll(pin.generation, pin.generation.packs);
      const checked = await git.checkTogether(pin, { quarantineDir: dir, pushes, complete }, deadline.signal);
      // Git may have found an object in a pack of a newer generation, which the object directory has got meanwhile.
      const newest = this.#newest(members);
      return checked.complete && !linkedPacks.hasAll(newest, newest.packs) ? undefined : checked;
    } catch (error) {
      if (!CodedError.is(error, "git_failed")) throw error;
      return undefined;
    }
  }

  /** Returns the members if nothing was written because some ref has moved: the others need a check without that push. */
  async #publish(
    pin: RepositoryPin,
    quarantineDir: string,
    members: readonly QueuedPush[],
    { pack, commands, complete }: CheckedTogether,
  ): Promise<readonly QueuedPush[]> {
    const { cache, git, linkedPacks, storage, onCommitted } = this.#deps;
    const packs = pack ? [pack] : [];
    const isBatch = members.length > 1;
    const request = {
      path: pin.generation.path,
      base: pin.generation,
      updates: commands,
      atomic: isBatch || members.some(({ push }) => push.atomic),
      packs,
      keepsHead: members.some(({ push }) => push.isPush === false),
      pushes: members.length,
      actor: [...new Set(members.map(({ actor }) => actor).filter((actor) => actor !== ""))].join(", "),
      disconnected: async (base: Generation, updates: typeof commands, signal: AbortSignal) => {
        await using newer = await cache.acquireGeneration(base, signal);
        return await git.disconnected(newer, quarantineDir, updates, signal);
      },
      restrictions: members.some(({ push }) => isRestricted(push)) ? this.#deps.pushRestrictions : undefined,
      isFastForward: (update: RefUpdate, signal: AbortSignal) => git.isFastForward(pin, quarantineDir, update, signal),
    };
    try {
      const published = await storage.publish(request, this.#closing.signal);
      const { generation, results } = published;
      if (isBatch && results.some(({ status }) => status === "rejected")) {
        for (const member of members) member.generation = generation;
        const isForbidden = results.some((result) => result.status === "rejected" && result.problem === "forbidden");
        if (generation.n > pin.generation.n && !isForbidden) return members;
        // The same batch would get the same result again.
        serveAlone(members);
        return [];
      }
      if (complete) linkedPacks.addPushed(pin.generation, published);
      // Begins before the clients get their results. A reader of the pushed objects then waits for it instead of downloading them.
      const cached = results.some(({ status }) => status === "ok") ? cache.adopt(generation, packs) : undefined;
      if (cached) onCommitted(generation, cached);
      const left = [...results];
      for (const { push, settle } of members) settle(left.splice(0, push.commands.length));
      await cached;
      // The next push needs these objects in place, and its client does not wait yet.
      if (cached) await this.#linkObjects(generation);
    } catch (error) {
      for (const { fail } of members) fail(error);
    }
    return [];
  }

  async #linkObjects(generation: Generation): Promise<void> {
    // Another node's pack may have to be downloaded, and other pushes wait.
    using deadline = startDeadline(this.#deps.clock, this.#options.checkTimeoutMs, this.#closing.signal);
    await using pin = await this.#deps.cache.acquireGeneration(generation, deadline.signal);
    await pin.objects?.(deadline.signal);
  }
}

/** The batches to try after one was refused. Git does not always report whose objects it refuses: then the batch is halved. */
function splitBatch(
  members: readonly QueuedPush[],
  refused: ReadonlySet<SmallPush> | undefined,
): { readonly alone: readonly QueuedPush[]; readonly groups: readonly (readonly QueuedPush[])[] } {
  if (refused) {
    return { alone: members.filter(({ push }) => refused.has(push)), groups: [members.filter(({ push }) => !refused.has(push))] };
  }
  if (members.length === 1) return { alone: members, groups: [] };
  const middle = members.length >> 1;
  return { alone: [], groups: [members.slice(0, middle), members.slice(middle)] };
}

function serveAlone(members: readonly QueuedPush[]): void {
  for (const { settle } of members) settle(undefined);
}
