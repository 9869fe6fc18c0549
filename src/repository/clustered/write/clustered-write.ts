import { stat } from "node:fs/promises";
import { type ByteString, type Caller, CodedError } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { WholePack } from "../../../git/index.ts";
import type { PushHooks } from "../../../hooks/index.ts";
import type { LocalPack, RefResult } from "../../../refs/index.ts";
import type { RepositoryStorage } from "../../../storage/index.ts";
import type { TaskTracker } from "../../../tasks/index.ts";
import type { RepositoryWrite } from "../../repositories.ts";
import type { RepositoryVersion } from "../../repository-version.ts";
import { PipelineWrite } from "../../write/pipeline-write.ts";
import { type Origin, originRules, type WriteRequest } from "../../write/write-request.ts";
import { objectsAsUpdates } from "../objects-as-updates.ts";
import { CacheRepair } from "../read/cache-repair.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "../read/clustered-version.ts";
import { ScratchDirs } from "../scratch-dirs.ts";
import { packsToStore } from "./first-push.ts";
import { disconnectedRefs, publishRequest } from "./publish-request.ts";
import type { PushBatcher, PushBatcherDeps } from "./push-batcher.ts";

export interface ClusteredWriteDeps
  extends ClusteredVersionDeps,
    Pick<PushBatcherDeps, "linkedPacks" | "pushRestrictions" | "onCommitted"> {
  readonly storage: RepositoryStorage;
  readonly batcher: PushBatcher;
  /** Tracks the cleanup that continues after a write has ended. */
  readonly releasing: TaskTracker;
  readonly pushHooks: PushHooks;
  readonly storageName: string;
}

interface WriteContext {
  readonly caller: Caller;
  /** Set if the base came from a read lease. See `LeasedGeneration.verify`. */
  readonly verifyBase?: (() => Promise<void>) | undefined;
}

/** Merging a larger pack would delay the other pushes of its batch. A completed thin pack is much larger than what its client sent. */
const maxCheckedBytes = 512 * 1024;

/** A write to a pinned generation. It uploads its packs, then commits with one create-only PUT. */
export class ClusteredWrite extends PipelineWrite implements RepositoryWrite {
  readonly base: RepositoryVersion;
  readonly #pin: VersionPin;
  readonly #deps: ClusteredWriteDeps;
  readonly #damage: CacheRepair;
  /** Resolves when the cache has the packs of the last commit. */
  #cached: Promise<unknown> | undefined;
  readonly #scratch: ScratchDirs;
  /** Unset once the write has gone to the store, which then decides its result. */
  #verifyBase: WriteContext["verifyBase"];
  #quarantine: ReturnType<RepositoryCache["quarantine"]> | undefined;

  constructor(pin: VersionPin, { caller, verifyBase }: WriteContext, deps: ClusteredWriteDeps) {
    const { storageName } = deps;
    const { path: relativePath, n: base, poolId, repoId } = pin.generation;
    super(pin, { repository: { storageName, relativePath }, caller, base, incarnation: { poolId, repoId } }, deps);
    this.base = new ClusteredVersion(pin, deps);
    this.#pin = pin;
    this.#deps = deps;
    this.#damage = new CacheRepair(pin, deps);
    this.#scratch = new ScratchDirs(deps.cache);
    this.#verifyBase = verifyBase;
  }

  get repoId(): string | undefined {
    return this.#pin.generation.repoId;
  }

  async quarantineDir(): Promise<string> {
    this.#quarantine ??= this.#deps.cache.quarantine();
    return (await this.#quarantine).dir;
  }

  override repair(signal: AbortSignal, error?: unknown): Promise<boolean> {
    return error === undefined ? this.#damage.afterMissingObjects(signal) : this.#damage.afterError(error, signal);
  }

  async batch(request: WriteRequest<WholePack | LocalPack>, signal: AbortSignal): Promise<readonly RefResult[] | undefined> {
    const { pack } = request;
    if (!pack || ("packFile" in pack && (await stat(pack.packFile)).size > maxCheckedBytes)) return undefined;
    const source = { base: this.#pin.generation, actor: this.caller.user, staysComplete: "packFile" in pack && this.#staysComplete(pack) };
    const verifyBase = this.#verifyBase;
    this.#verifyBase = undefined;
    const results = await this.#deps.batcher.join(request, source, signal);
    // The batcher rejects stale old values by itself.
    if (!results?.some(({ status }) => status !== "rejected")) this.#verifyBase = verifyBase;
    return results;
  }

  async verifyBase(): Promise<void> {
    const verify = this.#verifyBase;
    this.#verifyBase = undefined;
    await verify?.();
  }

  async keep(objects: AsyncIterable<Uint8Array>, signal: AbortSignal, origin: Origin = "internal"): Promise<void> {
    const dir = await this.quarantineDir();
    const quarantine = await this.#deps.git.quarantine(this.#pin, { dir, checks: originRules[origin].checks }, signal);
    const pack = await quarantine.take(objects, signal);
    if (pack.objectCount === 0) return;
    await this.commit({ origin, commands: [], atomic: true, pack }, signal);
    const { path, pruneEpoch, objectFormat } = this.#pin.generation;
    const newest = this.#deps.storage.lastKnown(path)?.generation;
    if (!newest || newest.pruneEpoch === pruneEpoch) return;
    // The new objects may reuse unreachable ones that a prune has dropped meanwhile. With no ref to update, the commit did not check that.
    const updates = await objectsAsUpdates(pack.indexFile, objectFormat);
    if ((await disconnectedRefs(newest, dir, updates, this.#deps, signal)).length === 0) return;
    throw new CodedError(
      "conflict",
      "the repository was pruned during the request; try again",
      { relativePath: path },
      { retryAfterMs: 100 },
    );
  }

  async commit(request: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { storage, cache, linkedPacks } = this.#deps;
    const { origin, commands } = request;
    const base = this.#pin.generation;
    const packs = await this.packsToStore(request, base.headChosen || !originRules[origin].setsHead ? base.head : undefined, signal);
    const staysComplete = this.#staysComplete(request.pack);
    if (commands.length + packs.length > 0) this.#verifyBase = undefined;
    const writes = { requests: [request], actors: [this.caller.user], updates: commands, packs, quarantineDir: () => this.quarantineDir() };
    const published = await storage.publish(publishRequest(this.#pin, writes, this.#deps), signal);
    const { generation, results } = published;
    if (staysComplete) linkedPacks.addPushed(base, published);
    if (commands.length === 0 || results.some(({ status }) => status === "ok")) {
      this.#cached = cache.adopt(generation, packs);
      this.#deps.onCommitted(generation, this.#cached);
    }
    return results;
  }

  /** The packs that store the objects of a push. `head` is undefined if the push sets HEAD. */
  protected packsToStore(push: WriteRequest, head: ByteString | undefined, signal: AbortSignal): Promise<readonly LocalPack[]> {
    return packsToStore(this.#pin, push, head, { ...this.#deps, scratch: this.#scratch }, signal);
  }

  /** Errors: those of `verifyBase`, if nothing was committed. They replace the caller's result, which may come from a stale base. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#cached) return await this.verifyBase().finally(() => this.#release());
    // The caller does not wait for the cache.
    this.#deps.releasing.spawn(this.#cached.then(() => this.#release()));
  }

  async #release(): Promise<void> {
    await (await this.#quarantine?.catch(() => undefined))?.[Symbol.asyncDispose]();
    await this.#scratch[Symbol.asyncDispose]();
    await this.#pin[Symbol.asyncDispose]();
  }

  /** The object directory may have received packs of newer generations while git checked the push. */
  isComplete(): boolean {
    const { linkedPacks, storage } = this.#deps;
    const { generation } = this.#pin;
    const { generation: newest } = storage.lastKnown(generation.path) ?? this.#pin;
    return [generation, newest].every((one) => linkedPacks.hasAll(one, one.packs));
  }

  #staysComplete(pack: LocalPack | undefined): boolean {
    return pack?.linksExist === true && this.isComplete();
  }
}
