import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { type Clock, SingleFlight } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import { type CloneRequest, type Git, openRequest, packfileUrisResponse, type RemotePack } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import { distinctTips } from "../../../refs/index.ts";
import { contentDigest, type Generation, type PublicObjects } from "../../../storage/index.ts";
import { canShare, packsOfBranches, packsToShare } from "../packs-to-share.ts";
import { type ClonePacks, noClonePacks, planClonePacks } from "./clone-packs.ts";

export interface ClonesFromStoreDeps {
  readonly objects: PublicObjects;
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface ServeOptions {
  readonly isStoreAvailable: boolean;
  readonly fromNode: (body: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/** The `fetch` capability that advertises this to clients. */
export const packsByUriFeature = "packfile-uris";

/** A smaller repository comes faster from the node. */
const minBytes = 1024 * 1024;
/** The node sends small packs inline up to this total size, since each download costs the client a request. */
const maxOwnBytes = 1024 * 1024;
/** The maximum number of packs that a client downloads sequentially. */
const maxDownloads = 10;
const hourMs = 3_600_000;
/** Temporary credentials are renewed some minutes before they expire. */
const urlReuseMs = 60_000;
/** Signed URLs of buckets are valid for a week at most. */
const maxExpiresInMs = 7 * 24 * hourMs;
/** The slowest download rate at which the URL of the next pack is still valid. */
const minBytesPerMs = 256;
/**
 * The minimum share of the packs that the client's wants must reach. The rest may belong to refs that a clone omits, such as those of merge
 * requests.
 */
const minWantedShare = 0.8;
/** Limits of the cache: the number of clones, and the bytes of their inline packs. */
const maxCachedClones = 10_000;
const maxCachedBytes = 64 * 1024 * 1024;

/**
 * Serves clones with packfile URIs that point into the object store, so that no large pack passes through the node. A client gets them only
 * if the packs hold exactly the requested history, or if they hold exactly what the refs reach and the requested history takes nearly all
 * of their bytes.
 */
export class ClonesFromStore {
  readonly #deps: ClonesFromStoreDeps;
  readonly #planning = new SingleFlight<ClonePacks>();
  readonly #cache = new LRUCache<string, ClonePacks>({
    max: maxCachedClones,
    maxSize: maxCachedBytes,
    sizeCalculation: ({ own }) => own.length + 1,
  });
  readonly #signed = new WeakMap<ClonePacks, { readonly remote: readonly RemotePack[]; readonly signedMs: number }>();

  constructor(deps: ClonesFromStoreDeps) {
    this.#deps = deps;
  }

  /** Serves one protocol version 2 request to `git-upload-pack`. `fromNode` serves those that need the node. */
  async *serve(
    pin: VersionPin,
    body: AsyncIterable<Uint8Array>,
    { isStoreAvailable, fromNode }: ServeOptions,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    using request = await openRequest(body, pin.objectFormat, signal, this.#deps.git.memory);
    const response = request.clone && isStoreAvailable ? await this.#respond(pin.generation, request.clone, signal) : undefined;
    yield* response ?? fromNode(request.body);
  }

  async #respond(
    generation: Generation,
    { wants, protocols }: CloneRequest,
    signal: AbortSignal,
  ): Promise<Iterable<Uint8Array> | undefined> {
    const { objects, logger } = this.#deps;
    if (!protocols.has(objects.protocol)) return undefined;
    try {
      const packs = await this.#clonePacks(generation, wants, signal);
      if (packs.remote.length === 0 || packs.remote.length > maxDownloads) return undefined;
      return packfileUrisResponse(await this.#sign(generation.poolId, packs, signal), packs.own);
    } catch (error) {
      signal.throwIfAborted();
      logger.warn("a clone comes from the node, since its packs could not be offered", { relativePath: generation.path, error });
      return undefined;
    }
  }

  /** Clones in quick succession share the URLs, since an S3 signature costs as much as the rest of the response. */
  async #sign(poolId: string, packs: ClonePacks, signal: AbortSignal): Promise<readonly RemotePack[]> {
    const nowMs = this.#deps.clock.monotonic();
    const cached = this.#signed.get(packs);
    if (cached && nowMs - cached.signedMs < urlReuseMs) return cached.remote;
    let bytesBefore = 0;
    const remote = await Promise.all(
      packs.remote.map(async ({ artifact, checksum }) => {
        const startsInMs = bytesBefore / minBytesPerMs;
        const expiresInMs = Math.min(hourMs + startsInMs, maxExpiresInMs);
        bytesBefore += artifact.sizeBytes;
        return { checksum, url: await this.#deps.objects.sign(poolId, artifact, expiresInMs, signal, urlReuseMs + startsInMs) };
      }),
    );
    this.#signed.set(packs, { remote, signedMs: nowMs });
    return remote;
  }

  async #clonePacks(generation: Generation, wants: ReadonlySet<string>, signal: AbortSignal): Promise<ClonePacks> {
    const shared = packsToShare(generation);
    if (packBytes(shared) < minBytes) return noClonePacks;
    const key = createHash("sha256")
      .update([contentDigest(generation), ...wants].join("\n"))
      .digest("hex");
    const cached = this.#cache.get(key);
    if (cached) return cached;
    return await this.#planning.run(key, signal, async (limited) => {
      const found = await this.#plan(generation, shared, wants, limited);
      this.#cache.set(key, found);
      return found;
    });
  }

  async #plan(generation: Generation, shared: Generation, wants: ReadonlySet<string>, signal: AbortSignal): Promise<ClonePacks> {
    await using pin = await this.#deps.cache.acquireGeneration(generation, signal);
    const tips = await distinctTips(pin.refs);
    if ([...wants].some((want) => !tips.has(want))) return noClonePacks;
    if (wants.size < tips.size) {
      const ofBranches = packsOfBranches(generation);
      if (ofBranches.packs.length < shared.packs.length && (await canShare(ofBranches, pin, wants, this.#deps, signal))) {
        return await planClonePacks(pin, ofBranches.packs, maxOwnBytes, this.#deps, signal);
      }
      const wantedBytes = await this.#deps.git.historyBytes(pin, wants, signal);
      if (wantedBytes < packBytes(shared) * minWantedShare) return noClonePacks;
    }
    if (!(await canShare(shared, pin, tips, this.#deps, signal))) return noClonePacks;
    return await planClonePacks(pin, shared.packs, maxOwnBytes, this.#deps, signal);
  }
}

function packBytes({ packs }: Generation): number {
  return packs.reduce((sum, { pack }) => sum + pack.sizeBytes, 0);
}
