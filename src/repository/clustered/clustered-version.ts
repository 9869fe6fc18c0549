import type { ByteString, Clock } from "../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../cache/index.ts";
import type {
  AdvertiseOptions,
  CommitGraph,
  Git,
  GitObject,
  GitService,
  GraphRequest,
  ObjectDraft,
  ObjectInfo,
  ProgramOutput,
  ReadCommand,
  ReadObjectOptions,
  UploadPackOptions,
  VersionView,
} from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { ObjectFormat, ProtectedBranches, RefView, SymbolicRefs } from "../../refs/index.ts";
import type { RepositoryInfo, RepositoryVersion } from "../repositories.ts";
import { bareConfig, type RepositoryLayout } from "../repository-layout.ts";
import { CacheRepair } from "./cache-repair.ts";
import { catalogEntry } from "./catalog-entry.ts";
import { type ClonesFromStore, packsByUriFeature } from "./clones-from-store.ts";
import type { SharedFetches } from "./fetches/shared-fetches.ts";
import { generationLayout } from "./generation-layout.ts";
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

/** Matches a revision that may begin with a full or abbreviated object id. */
const maybeId = /^[0-9a-f]{4}/i;

export class ClusteredVersion implements RepositoryVersion {
  readonly staleMs: number | undefined;
  readonly #pin: VersionPin;
  readonly #deps: ClusteredVersionDeps;
  readonly #damage: CacheRepair;

  constructor(pin: VersionPin, deps: ClusteredVersionDeps, staleMs?: number) {
    this.staleMs = staleMs;
    this.#pin = pin;
    this.#deps = deps;
    this.#damage = new CacheRepair(pin, deps);
  }

  get objectFormat(): ObjectFormat {
    return this.#pin.objectFormat;
  }

  get head(): ByteString {
    return this.#pin.head;
  }

  get refs(): RefView {
    return this.#pin.refs;
  }

  get symbolicRefs(): SymbolicRefs {
    return this.#pin.symbolicRefs;
  }

  get protectedBranches(): ProtectedBranches {
    return this.#pin.generation.protectedBranches;
  }

  get repoId(): string {
    return this.#pin.generation.repoId;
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

  async readObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined> {
    return await this.#find(revision, (view) => this.#deps.git.readObject(view, revision, options, signal), signal);
  }

  async readMany(
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]> {
    return await this.read((view) => this.#deps.git.readMany(view, revisions, as, signal), signal);
  }

  async describeObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return await this.#find(revision, (view) => this.#deps.git.describeObject(view, revision, options, signal), signal);
  }

  async *output(command: ReadCommand, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const { git } = this.#deps;
    let begun = false;
    try {
      for await (const chunk of git.output(this.#pin, command, signal)) {
        begun = true;
        yield chunk;
      }
      return;
    } catch (error) {
      if (!(await this.#damage.afterError(error, signal)) || begun) throw error;
    }
    yield* git.output(this.#pin, command, signal);
  }

  commitGraph(request: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined> {
    return this.read((view) => this.#deps.git.commitGraph(view, request, signal), signal);
  }

  createDraft(): Promise<ObjectDraft> {
    return this.#deps.git.createDraft(this.#pin.objectFormat);
  }

  fsck(signal: AbortSignal): Promise<ByteString> {
    return this.read((view) => this.#deps.git.fsck(view, signal), signal);
  }

  async #find<T>(revision: ByteString, work: (view: VersionView) => Promise<T | undefined>, signal: AbortSignal): Promise<T | undefined> {
    const lookUp = () => this.read(work, signal);
    const found = await lookUp();
    if (found || !maybeId.test(revision)) return found;
    // Only the caller names this object, so git cannot know whether the repository should have it.
    return (await this.#damage.afterNotFound(signal)) ? await lookUp() : undefined;
  }

  async read<T>(work: (view: VersionView) => Promise<T>, signal: AbortSignal): Promise<T> {
    try {
      return await work(this.#pin);
    } catch (error) {
      if (!(await this.#damage.afterError(error, signal))) throw error;
      return await work(this.#pin);
    }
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

  negotiatedFetch(stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput> {
    return this.#repairOnFailure(this.#deps.git.negotiatedFetch(this.#pin, stdin, options), options.signal);
  }

  uploadArchive(request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput> {
    return this.#repairOnFailure(this.#deps.git.uploadArchive(this.#pin, request, signal), signal);
  }

  /** The session has begun, so it fails if files are damaged. The next one finds repaired files. */
  async *#repairOnFailure(response: AsyncIterable<ProgramOutput>, signal: AbortSignal): AsyncGenerator<ProgramOutput> {
    try {
      yield* response;
    } catch (error) {
      await this.#damage.afterError(error, signal);
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#deps.reading?.[Symbol.dispose]();
    await this.#pin[Symbol.asyncDispose]();
  }
}
