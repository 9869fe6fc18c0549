import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { type Clock, SingleFlight } from "../../base/index.ts";
import type { RepositoryCache, RepositoryLease } from "../../cache/index.ts";
import { answerWithPacks, type CloneRequest, type Git, openRequest, type RemotePack } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { Generation, PublicObjects } from "../../storage/index.ts";
import { noOpenPacks, type OpenPacks, openPacks } from "./open-packs.ts";
import { canShare, packsToShare } from "./packs-to-share.ts";

export interface ClonesFromStoreOptions {
  /** A smaller repository comes faster from the node. Default: 1 MiB. */
  readonly minBytes: number;
  /** The node sends small packs itself up to this size together, since each download costs the client a request. Default: 1 MiB. */
  readonly maxOwnBytes: number;
  /** The most packs that a client downloads one after the other. Default: 10. */
  readonly maxDownloads: number;
}

const defaultClonesFromStoreOptions: ClonesFromStoreOptions = {
  minBytes: 1024 * 1024,
  maxOwnBytes: 1024 * 1024,
  maxDownloads: 10,
};

export interface ClonesFromStoreDeps {
  readonly objects: PublicObjects;
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface ServeOptions {
  readonly storeAnswers: boolean;
  readonly fromNode: (body: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/** The feature of `fetch` that tells clients of this. */
export const packsByUriFeature = "packfile-uris";

const hourMs = 3_600_000;
/** Temporary credentials are renewed some minutes before they end. */
const maxSharedMs = 60_000;
/** Signed URLs of S3 are valid for a week at most. */
const maxExpiresInMs = 7 * 24 * hourMs;
/** The slowest download after which the URL of the next pack is still valid. */
const minBytesPerMs = 256;
/** So much of the packs must belong to what the client asks for. The rest may belong to refs that a clone leaves out, as those of merge requests. */
const minWantedShare = 0.8;
/** What was found is remembered for so many clones, and with so many bytes of packs. */
const maxKnown = 10_000;
const maxKnownBytes = 64 * 1024 * 1024;

/**
 * Answers clones with the addresses of the repository's packs in the object store, so that no large pack passes through the node. A client gets them
 * only if they hold exactly what the refs reach, and if the history that it asks for takes nearly all of their bytes.
 */
export class ClonesFromStore {
  readonly #options: ClonesFromStoreOptions;
  readonly #deps: ClonesFromStoreDeps;
  readonly #looks = new SingleFlight<OpenPacks>();
  readonly #known = new LRUCache<string, OpenPacks>({
    max: maxKnown,
    maxSize: maxKnownBytes,
    sizeCalculation: ({ own }) => own.length + 1,
  });
  readonly #signed = new WeakMap<OpenPacks, { readonly remote: readonly RemotePack[]; readonly signedMs: number }>();

  constructor(options: Partial<ClonesFromStoreOptions>, deps: ClonesFromStoreDeps) {
    this.#options = { ...defaultClonesFromStoreOptions, ...options };
    this.#deps = deps;
  }

  /** Answers one request to `git-upload-pack`, of protocol version 2. `fromNode` answers those that need the node. */
  async *serve(
    lease: RepositoryLease,
    body: AsyncIterable<Uint8Array>,
    { storeAnswers, fromNode }: ServeOptions,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    using request = await openRequest(body, lease.objectFormat, signal, this.#deps.git.memory);
    const answer = request.clone && storeAnswers ? await this.#answer(lease.generation, request.clone, signal) : undefined;
    yield* answer ?? fromNode(request.body);
  }

  async #answer(
    generation: Generation,
    { wants, protocols }: CloneRequest,
    signal: AbortSignal,
  ): Promise<Iterable<Uint8Array> | undefined> {
    const { objects, logger } = this.#deps;
    if (!protocols.has(objects.protocol)) return undefined;
    try {
      const packs = await this.#openPacks(generation, wants, signal);
      if (packs.remote.length === 0 || packs.remote.length > this.#options.maxDownloads) return undefined;
      return answerWithPacks(await this.#sign(generation.poolId, packs, signal), packs.own);
    } catch (error) {
      signal.throwIfAborted();
      logger.warn("a clone comes from the node, since its packs could not be offered", { relativePath: generation.path, error });
      return undefined;
    }
  }

  /** Clones that come soon after each other share the URLs, since a signature for S3 costs as much as the rest of the answer. */
  async #sign(poolId: string, packs: OpenPacks, signal: AbortSignal): Promise<readonly RemotePack[]> {
    const nowMs = this.#deps.clock.monotonic();
    const known = this.#signed.get(packs);
    if (known && nowMs - known.signedMs < maxSharedMs) return known.remote;
    let bytesBefore = 0;
    const remote = await Promise.all(
      packs.remote.map(async ({ artifact, checksum }) => {
        const expiresInMs = Math.min(hourMs + bytesBefore / minBytesPerMs, maxExpiresInMs);
        bytesBefore += artifact.sizeBytes;
        return { checksum, url: await this.#deps.objects.sign(poolId, artifact, expiresInMs, signal) };
      }),
    );
    this.#signed.set(packs, { remote, signedMs: nowMs });
    return remote;
  }

  async #openPacks(generation: Generation, wants: ReadonlySet<string>, signal: AbortSignal): Promise<OpenPacks> {
    const shared = packsToShare(generation);
    if (packBytes(shared) < this.#options.minBytes) return noOpenPacks;
    const key = createHash("sha256")
      .update([generation.digest, ...wants].join("\n"))
      .digest("hex");
    const known = this.#known.get(key);
    if (known) return known;
    return await this.#looks.run(key, signal, async (limited) => {
      const found = await this.#look(generation, shared, wants, limited);
      this.#known.set(key, found);
      return found;
    });
  }

  async #look(generation: Generation, shared: Generation, wants: ReadonlySet<string>, signal: AbortSignal): Promise<OpenPacks> {
    await using lease = await this.#deps.cache.acquireGeneration(generation, signal);
    const tips = new Set([...lease.refs.withPrefix("")].map(({ oid }) => oid));
    if ([...wants].some((want) => !tips.has(want))) return noOpenPacks;
    if (wants.size < tips.size) {
      const wantedBytes = await this.#deps.git.historyBytes(lease, wants, signal);
      if (wantedBytes < packBytes(shared) * minWantedShare) return noOpenPacks;
    }
    if (!(await canShare(shared, lease, tips, this.#deps, signal))) return noOpenPacks;
    return await openPacks(lease, shared.packs, this.#options.maxOwnBytes, this.#deps, signal);
  }
}

function packBytes({ packs }: Generation): number {
  return packs.reduce((sum, { pack }) => sum + pack.sizeBytes, 0);
}
