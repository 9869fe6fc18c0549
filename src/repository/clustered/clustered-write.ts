import { type ByteString, type Caller, CodedError, unknownCaller } from "../../base/index.ts";
import type { RepositoryCache, RepositoryPin } from "../../cache/index.ts";
import type { CheckedPush, ReceivePackOptions, ServerPush, SmallPush } from "../../git/index.ts";
import type { PushHooks } from "../../hooks/index.ts";
import type { LocalPack, PushRestrictions, RefResult, RefUpdate } from "../../refs/index.ts";
import type { Generation, RepositoryStorage } from "../../storage/index.ts";
import type { TaskTracker } from "../../tasks/index.ts";
import { isRestricted } from "../is-restricted.ts";
import type { PushOptions, RepositoryVersion, RepositoryWrite } from "../repositories.ts";
import { CacheRepair } from "./cache-repair.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./clustered-version.ts";
import { disconnectedRefs } from "./disconnected-refs.ts";
import { packsToStore } from "./first-push.ts";
import type { LinkedPacks } from "./linked-packs.ts";
import { objectsAsUpdates } from "./objects-as-updates.ts";
import type { PushBatcher } from "./push-batcher.ts";
import { type BatchedPush, isBatchable } from "./queued-push.ts";
import { ScratchDirs } from "./scratch-dirs.ts";

export interface ClusteredWriteDeps extends ClusteredVersionDeps {
  readonly storage: RepositoryStorage;
  /** Undefined if each push is served alone. */
  readonly batcher: PushBatcher | undefined;
  readonly linkedPacks: LinkedPacks;
  /** Tracks the cleanup that continues after a write has ended. */
  readonly releasing: TaskTracker;
  readonly pushHooks: PushHooks;
  readonly pushRestrictions?: PushRestrictions | undefined;
  readonly storageName: string;
  readonly caller?: Caller | undefined;
  /** Set if the base came from a read lease. See `LeasedGeneration.verify`. */
  readonly verifyBase?: (() => Promise<void>) | undefined;
  /** Called after a commit, before the caller gets its result. `cached` resolves when the cache has adopted the write's packs. */
  readonly onCommitted: (generation: Generation, cached: Promise<unknown>) => void;
}

/** A write to a pinned generation. It uploads its packs, then commits with one create-only PUT. */
export class ClusteredWrite implements RepositoryWrite {
  readonly base: RepositoryVersion;
  readonly #pin: RepositoryPin;
  readonly #deps: ClusteredWriteDeps;
  readonly #damage: CacheRepair;
  /** Resolves when the cache has the packs of the last commit. */
  #cached: Promise<unknown> | undefined;
  readonly #scratch: ScratchDirs;
  /** Unset once the write has gone to the store, which then decides its result. */
  #verifyBase: ClusteredWriteDeps["verifyBase"];
  #quarantine: ReturnType<RepositoryCache["quarantine"]> | undefined;

  constructor(pin: RepositoryPin, deps: ClusteredWriteDeps) {
    this.base = new ClusteredVersion(pin, deps);
    this.#pin = pin;
    this.#deps = deps;
    this.#damage = new CacheRepair(pin, deps);
    this.#scratch = new ScratchDirs(deps.cache);
    this.#verifyBase = deps.verifyBase;
  }

  get repoId(): string | undefined {
    return this.#pin.generation.repoId;
  }

  async quarantineDir(): Promise<string> {
    this.#quarantine ??= this.#deps.cache.quarantine();
    return (await this.#quarantine).dir;
  }

  async *receivePack(
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
    options: PushOptions = {},
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const steps = await this.#steps(options, signal);
    try {
      yield* this.#deps.git.receivePack(this.#pin, body, steps);
    } catch (error) {
      // The response has begun, so this push fails. The next push finds repaired files.
      await this.#damage.afterError(error, signal);
      throw error;
    }
  }

  async push(push: ServerPush, signal: AbortSignal, options: PushOptions = {}): Promise<readonly RefResult[]> {
    return await this.#deps.git.push(this.#pin, push, await this.#steps(options, signal)).catch(async (error: unknown) => {
      await this.#damage.afterError(error, signal);
      throw error;
    });
  }

  /** What a push does besides the checks of its objects. A push that a hook may refuse joins a batch only after its hooks. */
  async #steps({ runsHooks = true, ...options }: PushOptions, signal: AbortSignal): Promise<ReceivePackOptions> {
    const { batcher, pushHooks, storageName, caller = unknownCaller } = this.#deps;
    const { path: relativePath, n: base, symbolicRefs, poolId, repoId } = this.#pin.generation;
    const inspection = runsHooks
      ? await pushHooks.begin({ repository: { storageName, relativePath }, caller, base, symbolicRefs, incarnation: { poolId, repoId } })
      : undefined;
    const joinsAfterHooks = inspection?.mayRefuse === true;
    const publish = async (push: CheckedPush, limited: AbortSignal, enqueued?: Promise<unknown>) =>
      (joinsAfterHooks ? await this.#joinApproved(push, limited, enqueued) : undefined) ?? (await this.commit(push, limited, enqueued));
    const join = (push: SmallPush, limited: AbortSignal, enqueued?: Promise<unknown>) => this.#join(push, limited, enqueued);
    return {
      quarantineDir: () => this.quarantineDir(),
      maxPackBytes: caller.maxPackBytes,
      ...options,
      signal,
      isComplete: () => this.#isComplete(),
      repair: (limited) => this.#damage.afterMissingObjects(limited),
      inspection,
      beforeReport: () => this.#verifyIfUncommitted(),
      publish: inspection?.through(publish) ?? publish,
      ...(batcher && !joinsAfterHooks && { join: inspection?.through(join) ?? join }),
    };
  }

  async #joinApproved(push: CheckedPush, signal: AbortSignal, prerequisite?: Promise<unknown>): Promise<readonly RefResult[] | undefined> {
    if (!(await isBatchable(push, this.#pin))) return undefined;
    const staysComplete = push.pack?.linksExist === true && this.#isComplete();
    return await this.#join({ ...push, checkedOn: this.#pin.generation, staysComplete }, signal, prerequisite);
  }

  /** Undefined if nothing was written, and the push is to be served alone. */
  async #join(push: BatchedPush, signal: AbortSignal, prerequisite?: Promise<unknown>): Promise<readonly RefResult[] | undefined> {
    const { batcher, caller = unknownCaller, verifyBase } = this.#deps;
    this.#verifyBase = undefined;
    const results = await batcher?.join(push, { generation: this.#pin.generation, actor: caller.user, prerequisite }, signal);
    // The batcher rejects stale old values by itself.
    if (!results?.some(({ status }) => status !== "rejected")) this.#verifyBase = verifyBase;
    return results;
  }

  async #verifyIfUncommitted(): Promise<void> {
    const verify = this.#verifyBase;
    this.#verifyBase = undefined;
    await verify?.();
  }

  async keep(objects: AsyncIterable<Uint8Array>, signal: AbortSignal, options?: Pick<PushOptions, "isImport">): Promise<void> {
    const pack = await this.#deps.git.takePack(this.#pin, await this.quarantineDir(), objects, signal, options);
    if (pack.objectCount === 0) return;
    await this.commit({ commands: [], atomic: true, pack, isPush: false }, signal);
    const { path, pruneEpoch, objectFormat } = this.#pin.generation;
    const newest = this.#deps.storage.lastKnown(path)?.generation;
    if (!newest || newest.pruneEpoch === pruneEpoch) return;
    // The new objects may reuse unreachable ones that a prune has dropped meanwhile. With no ref to update, the commit did not check that.
    if ((await this.#disconnected(newest, await objectsAsUpdates(pack.indexFile, objectFormat), signal)).length === 0) return;
    throw new CodedError(
      "conflict",
      "the repository was pruned during the request; try again",
      { relativePath: path },
      { retryAfterMs: 100 },
    );
  }

  /** See `PublishRequest.prerequisite`. */
  async commit(push: CheckedPush, signal: AbortSignal, prerequisite?: Promise<unknown>): Promise<readonly RefResult[]> {
    const { storage, cache, git, linkedPacks, pushRestrictions, caller = unknownCaller } = this.#deps;
    const base = this.#pin.generation;
    const packs = await this.packsToStore(push, base.headChosen || push.isPush === false ? base.head : undefined, signal);
    const staysComplete = push.pack?.linksExist === true && this.#isComplete();
    if (push.commands.length + packs.length > 0) this.#verifyBase = undefined;
    const published = await storage.publish(
      {
        path: base.path,
        base,
        updates: push.commands,
        atomic: push.atomic,
        packs,
        prerequisite,
        keepsHead: push.isPush === false,
        keepsTargets: push.isInspected === true,
        actor: caller.user,
        disconnected: (newer, updates, newerSignal) => this.#disconnected(newer, updates, newerSignal),
        restrictions: isRestricted(push) ? pushRestrictions : undefined,
        isFastForward: async (update, limited) => await git.isFastForward(this.#pin, await this.quarantineDir(), update, limited),
      },
      signal,
    );
    const { generation, results } = published;
    if (staysComplete) linkedPacks.addPushed(base, published);
    if (push.commands.length === 0 || results.some(({ status }) => status === "ok")) {
      this.#cached = cache.adopt(generation, packs);
      this.#deps.onCommitted(generation, this.#cached);
    }
    return results;
  }

  /** The packs that store the objects of a push. `head` is undefined if the push sets HEAD. */
  protected packsToStore(push: CheckedPush, head: ByteString | undefined, signal: AbortSignal): Promise<readonly LocalPack[]> {
    return packsToStore(this.#pin, push, head, { ...this.#deps, scratch: this.#scratch }, signal);
  }

  /** Errors: those of `verifyBase`, if nothing was committed. They replace the caller's result, which may come from a stale base. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#cached) return await this.#verifyIfUncommitted().finally(() => this.#release());
    // The caller does not wait for the cache.
    this.#deps.releasing.spawn(this.#cached.then(() => this.#release()));
  }

  async #release(): Promise<void> {
    await (await this.#quarantine?.catch(() => undefined))?.[Symbol.asyncDispose]();
    await this.#scratch[Symbol.asyncDispose]();
    await this.#pin[Symbol.asyncDispose]();
  }

  /** The object directory may have received packs of newer generations while git checked the push. */
  #isComplete(): boolean {
    const { linkedPacks, storage } = this.#deps;
    const { generation } = this.#pin;
    const { generation: newest } = storage.lastKnown(generation.path) ?? this.#pin;
    return [generation, newest].every((one) => linkedPacks.hasAll(one, one.packs));
  }

  async #disconnected(base: Generation, updates: readonly RefUpdate[], signal: AbortSignal): Promise<readonly ByteString[]> {
    return await disconnectedRefs(base, { quarantineDir: await this.quarantineDir(), updates }, this.#deps, signal);
  }
}
