import type { ByteString, Clock } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { AdvertiseOptions, Git, GitService, UploadPackOptions } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { ProtectedBranches } from "../../../refs/index.ts";
import { type Generation, packRoles } from "../../../storage/index.ts";
import { bareConfig, type RepositoryLayout } from "../../repository-layout.ts";
import { type RepositoryInfo, RepositoryVersion } from "../../repository-version.ts";
import { catalogEntry, generationSizeBytes } from "../catalog-entry.ts";
import { CacheRepair } from "./cache-repair.ts";
import { type ClonesFromStore, packsByUriFeature } from "./clones-from-store.ts";
import type { SharedFetches } from "./fetches/shared-fetches.ts";
import { repairingUploadPack } from "./repairing-upload-pack.ts";

export interface ClusteredVersionDeps {
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Undefined if fetch responses are not shared between clients. */
  readonly fetches?: SharedFetches | undefined;
  /** Undefined if clients cannot reach the store. */
  readonly clonesFromStore?: ClonesFromStore | undefined;
  /** Disposed with the version. */
  readonly reading?: Disposable | undefined;
}

/** A pinned generation. */
export class ClusteredVersion extends RepositoryVersion {
  readonly staleMs: number | undefined;
  readonly repoId: string;
  readonly protectedBranches: ProtectedBranches;
  readonly #pin: VersionPin;
  readonly #deps: ClusteredVersionDeps;

  constructor(pin: VersionPin, deps: ClusteredVersionDeps, staleMs?: number) {
    super(pin, deps.git, new CacheRepair(pin, deps));
    this.staleMs = staleMs;
    this.repoId = pin.generation.repoId;
    this.protectedBranches = pin.generation.protectedBranches;
    this.#pin = pin;
    this.#deps = deps;
  }

  async info(): Promise<RepositoryInfo> {
    return catalogEntry(this.#pin.generation, await this.#pin.refs.count());
  }

  async layout(): Promise<RepositoryLayout> {
    return generationLayout(this.#pin.generation);
  }

  async config(): Promise<ByteString> {
    return bareConfig(this.objectFormat);
  }

  advertise(service: GitService, gitProtocol: string, options?: AdvertiseOptions): Iterable<Uint8Array> {
    const fetchFeatures = this.#deps.clonesFromStore ? [packsByUriFeature] : [];
    return this.#deps.git.advertise(this.#pin, service, gitProtocol, { ...options, fetchFeatures });
  }

  uploadPack(body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array> {
    const { fetches, clonesFromStore } = this.#deps;
    const fromNode = (request: AsyncIterable<Uint8Array>) =>
      fetches ? fetches.serve(this.#pin, request, options) : repairingUploadPack(this.#deps, this.#pin, request, options);
    if (!clonesFromStore || options.gitProtocol !== "version=2") return fromNode(body);
    return clonesFromStore.serve(this.#pin, body, { isStoreAvailable: this.staleMs === undefined, fromNode }, options.signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#deps.reading?.[Symbol.dispose]();
    await this.#pin[Symbol.asyncDispose]();
  }
}

/** The layout of a generation. Git reads its refs from a `packed-refs` file, and all objects are in packs. */
function generationLayout(generation: Generation): RepositoryLayout {
  const sizeBytes = generationSizeBytes(generation);
  const refBytes = generationSizeBytes({ ...generation, packs: [] });
  const roles = packRoles(generation.packs);
  return {
    sizeBytes,
    objectDirBytes: sizeBytes - refBytes,
    packs: generation.packs.map(({ pack, reverseIndex }, at) => ({
      sizeBytes: pack.sizeBytes,
      isCruft: roles[at] === "unreachable",
      isKept: false,
      hasReverseIndex: reverseIndex !== undefined,
    })),
    loose: { count: 0, bytes: 0, staleCount: 0, staleBytes: 0 },
    refs: { storage: "files", looseCount: 0, packedBytes: refBytes },
    alternates: [],
  };
}
