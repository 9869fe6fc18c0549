import { abortable, BatchQueue, type Clock, CodedError, sharedAbortController, startDeadline } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { CheckedTogether, Git, WholePack } from "../../../git/index.ts";
import type { ObjectStore } from "../../../objectstore/index.ts";
import type { LocalPack, RefResult } from "../../../refs/index.ts";
import type { Generation, RepositoryStorage } from "../../../storage/index.ts";
import type { WriteRequest } from "../../write/write-request.ts";
import type { LinkedPacks } from "../linked-packs.ts";
import { BatchMember, type MemberSource, RunningBatches } from "./batch-member.ts";
import { mergeChecked } from "./merge-checked.ts";
import { planBatch } from "./plan-batch.ts";
import { type PublishRequestDeps, publishRequest } from "./publish-request.ts";

export interface PushBatcherDeps extends PublishRequestDeps {
  readonly storage: Pick<RepositoryStorage, "publish" | "lastKnown">;
  readonly store: Pick<ObjectStore, "latencyMs">;
  readonly cache: Pick<RepositoryCache, "acquireGeneration" | "adopt" | "quarantine" | "reportDamage">;
  readonly git: Pick<Git, "checkTogether" | "quarantine" | "packer">;
  readonly linkedPacks: LinkedPacks;
  readonly clock: Clock;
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
const maxBatchSize = 256;
const maxWaiting = 1000;
/** So many batches of a repository are uploaded and committed at once. More would make smaller packs, and more work for compaction. */
const maxRunning = 3;
/** Batches overlap only on a store with this latency. On a faster one, that would only split the same pushes into more batches. */
const overlapLatencyMs = 10;
/** How often a batch that git refuses is split and retried. The remaining pushes are served alone. */
const maxSplits = 5;

/**
 * Batches concurrent small pushes to one repository: one check of their objects, one pack in the store, one record. A check holds only for
 * the whole batch, because a push may need objects that came with another one. So a batch is written whole or not at all. Pushes that were
 * checked alone, for their hooks, form batches of their own. On a slow store, the next batch is checked while earlier ones wait for it.
 */
export class PushBatcher implements AsyncDisposable {
  readonly #options: PushBatcherOptions;
  readonly #deps: PushBatcherDeps;
  readonly #queue = new BatchQueue<BatchMember>({ maxBatchSize, maxWaiting }, (group, key) => this.#serve(group, key));
  readonly #running = new RunningBatches();
  readonly #closing = sharedAbortController();
  #heldBytes = 0;

  constructor(options: Partial<PushBatcherOptions>, deps: PushBatcherDeps) {
    this.#options = { ...defaultOptions, ...options };
    this.#deps = deps;
  }

  /** Resolves with the results in the order of the push's commands. Undefined if nothing was written and the push is to be served alone. */
  async join(
    request: WriteRequest<WholePack | LocalPack>,
    source: MemberSource,
    signal: AbortSignal,
  ): Promise<readonly RefResult[] | undefined> {
    const member = new BatchMember(request, source, signal);
    const bytes = member.uncheckedPack?.entries.length ?? 0;
    const isFull = this.#heldBytes + bytes > this.#options.maxHeldBytes;
    if (isFull || !this.#enqueue(member)) return undefined;
    this.#heldBytes += bytes;
    try {
      return await abortable(member.results, signal);
    } finally {
      this.#heldBytes -= bytes;
      this.#queue.withdraw(member.queueKey, member);
    }
  }

  /** Aborts the waiting pushes, and resolves when none is being served. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#queue.drained();
    await this.#running.drained();
  }

  #enqueue(member: BatchMember): boolean {
    return !this.#closing.signal.aborted && this.#queue.add(member.queueKey, member);
  }

  /** Starts to publish what it can. Returns the members that are to be served again. */
  async #serve(group: readonly BatchMember[], key: string): Promise<readonly BatchMember[]> {
    await this.#running.untilNoneMoves(key, group);
    const waiting = group.filter(({ signal }) => !signal.aborted);
    if (waiting.length === 0) return [];
    for (const member of waiting) member.isPublishing = false;
    try {
      const generation = this.#newest(waiting);
      await using pin = await this.#deps.cache.acquireGeneration(generation, this.#closing.signal);
      const outdated = new Set(waiting.filter((member) => !member.holdsOn(generation)));
      const current = waiting.filter((member) => !outdated.has(member));
      const { together, later, refused, alone } = planBatch(pin, current);
      for (const [member, results] of refused) member.resolve(results);
      serveAlone([...alone, ...outdated]);
      await this.#serveBatch(pin, together, maxSplits);
      const overlaps = later.length === 0 && (this.#deps.store.latencyMs ?? 0) >= overlapLatencyMs;
      await this.#running.untilFewerThan(key, overlaps ? maxRunning : 1);
      return later;
    } catch (error) {
      this.#deps.logger.warn("pushes cannot be served together", { error, relativePath: waiting[0]?.generation.path });
      serveAlone(waiting.filter(({ isPublishing }) => !isPublishing));
      return [];
    }
  }

  /** Includes what this node has written since the pushes arrived, so that no push is checked against stale refs. */
  #newest(members: readonly BatchMember[]): Generation {
    const newest = members.map(({ generation }) => generation).reduce((a, b) => (b.n > a.n ? b : a));
    const known = this.#deps.storage.lastKnown(newest.path)?.generation;
    return known && known.repoId === newest.repoId && known.n > newest.n ? known : newest;
  }

  async #serveBatch(pin: VersionPin, members: readonly BatchMember[], splitsLeft: number): Promise<void> {
    const [first] = members;
    if (!first) return;
    const quarantine = await this.#deps.cache.quarantine();
    const remove = async () => await quarantine[Symbol.asyncDispose]();
    const checked = await this.#check(pin, quarantine.dir, members).catch(async (error: unknown) => {
      await remove();
      throw error;
    });
    if (checked?.refused.size === 0) {
      return this.#running.add(first.queueKey, members, this.#publish(pin.generation, quarantine.dir, members, checked).finally(remove));
    }
    await remove();
    const { alone, groups } = splitsLeft > 0 ? splitBatch(members, checked?.refused) : { alone: members, groups: [] };
    serveAlone(alone);
    for (const group of groups) await this.#serveBatch(pin, group, splitsLeft - 1);
  }

  /** Undefined if git refuses the batch. */
  async #check(pin: VersionPin, dir: string, members: readonly BatchMember[]): Promise<CheckedTogether | undefined> {
    using deadline = startDeadline(this.#deps.clock, this.#options.checkTimeoutMs, this.#closing.signal);
    try {
      const { git, linkedPacks } = this.#deps;
      if (members[0]?.checkedPack) return await mergeChecked(pin, dir, members, git.packer, deadline.signal);
      const pushes = members.map(({ request, uncheckedPack }) => ({ commands: request.commands, pack: uncheckedPack as WholePack }));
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

  /** Resolves or requeues every member. Never rejects. */
  async #publish(base: Generation, quarantineDir: string, members: readonly BatchMember[], checked: CheckedTogether): Promise<void> {
    const { cache, linkedPacks, storage, onCommitted } = this.#deps;
    const isBatch = members.length > 1;
    let isOutboxFailed = false;
    for (const member of members) member.isPublishing = true;
    try {
      await using pin = await cache.acquireGeneration(base, this.#closing.signal);
      const writes = {
        requests: members.map(({ request }) => request),
        actors: members.map(({ source }) => source.actor),
        updates: checked.commands,
        packs: checked.pack ? [checked.pack] : [],
        quarantineDir: async () => quarantineDir,
      };
      const request = publishRequest(pin, writes, this.#deps);
      request.prerequisite?.catch(() => {
        isOutboxFailed = true;
      });
      const published = await storage.publish(request, this.#closing.signal);
      const { generation, results } = published;
      if (isBatch && results.some(({ status }) => status === "rejected")) {
        const isForbidden = results.some((result) => result.status === "rejected" && result.problem === "forbidden");
        // If some ref has moved, the others need a check without that push. Otherwise the same batch would get the same result again.
        return generation.n > base.n && !isForbidden ? this.#requeue(members, generation) : serveAlone(members);
      }
      if (checked.complete) linkedPacks.addPushed(base, published);
      // Begins before the clients get their results. A reader of the pushed objects then waits for it instead of downloading them.
      const cached = results.some(({ status }) => status === "ok") ? cache.adopt(generation, request.packs) : undefined;
      if (cached) onCommitted(generation, cached);
      const left = [...results];
      for (const member of members) member.resolve(left.splice(0, member.request.commands.length));
      await cached;
      // The next push needs these objects in place, and its client does not wait yet.
      if (cached) await this.#linkObjects(generation);
    } catch (error) {
      // Nothing was committed, and perhaps only one push is at fault.
      if (isBatch && (CodedError.is(error, "conflict") || isOutboxFailed)) serveAlone(members);
      else for (const { reject } of members) reject(error);
    }
  }

  #requeue(members: readonly BatchMember[], generation: Generation): void {
    for (const member of members) {
      member.generation = generation;
      if (!this.#enqueue(member)) member.resolve(undefined);
    }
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
  members: readonly BatchMember[],
  refused: ReadonlySet<number> | undefined,
): { readonly alone: readonly BatchMember[]; readonly groups: readonly (readonly BatchMember[])[] } {
  if (refused) {
    return { alone: members.filter((_, at) => refused.has(at)), groups: [members.filter((_, at) => !refused.has(at))] };
  }
  if (members.length === 1) return { alone: members, groups: [] };
  const middle = members.length >> 1;
  return { alone: [], groups: [members.slice(0, middle), members.slice(middle)] };
}

function serveAlone(members: readonly BatchMember[]): void {
  for (const { resolve } of members) resolve(undefined);
}
