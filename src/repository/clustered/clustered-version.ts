import type { ByteString, Clock } from "../../base/index.ts";
import type { RepositoryCache, RepositoryLease } from "../../cache/index.ts";
import type {
  AdvertiseOptions,
  Git,
  GitObject,
  GitService,
  ObjectDraft,
  ObjectInfo,
  ObjectWish,
  ProgramOutput,
  ReadingCommand,
  RepositoryView,
  UploadPackOptions,
} from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { ObjectFormat, RefView, SymbolicRefs } from "../../refs/index.ts";
import type { RepositoryInfo, RepositoryVersion } from "../repositories.ts";
import { bareConfig, type RepositoryLayout } from "../repository-layout.ts";
import { catalogEntry } from "./catalog-entry.ts";
import { type ClonesFromStore, packsByUriFeature } from "./clones-from-store.ts";
import { DamageControl } from "./damage-control.ts";
import type { SharedFetches } from "./fetches/shared-fetches.ts";
import { generationLayout } from "./generation-layout.ts";
import { repairingUploadPack } from "./repairing-upload-pack.ts";

export interface ClusteredVersionDeps {
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Undefined if each client gets an answer of its own. */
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
  readonly #lease: RepositoryLease;
  readonly #deps: ClusteredVersionDeps;
  readonly #damage: DamageControl;

  constructor(lease: RepositoryLease, deps: ClusteredVersionDeps, staleMs?: number) {
    this.staleMs = staleMs;
    this.#lease = lease;
    this.#deps = deps;
    this.#damage = new DamageControl(lease, deps);
  }

  get objectFormat(): ObjectFormat {
    return this.#lease.objectFormat;
  }

  get head(): ByteString {
    return this.#lease.head;
  }

  get refs(): RefView {
    return this.#lease.refs;
  }

  get symbolicRefs(): SymbolicRefs {
    return this.#lease.symbolicRefs;
  }

  get repoId(): string {
    return this.#lease.generation.repoId;
  }

  async info(): Promise<RepositoryInfo> {
    return catalogEntry(this.#lease.generation, this.#lease.refs.size);
  }

  async layout(): Promise<RepositoryLayout> {
    return generationLayout(this.#lease.generation);
  }

  async config(): Promise<ByteString> {
    return bareConfig(this.objectFormat);
  }

  async readObject(revision: ByteString, wish: ObjectWish, signal: AbortSignal): Promise<GitObject | undefined> {
    return await this.#find(revision, (view) => this.#deps.git.readObject(view, revision, wish, signal), signal);
  }

  async readMany(
    revisions: readonly ByteString[],
    as: "commit" | "tree",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]> {
    return await this.read((view) => this.#deps.git.readMany(view, revisions, as, signal), signal);
  }

  async describeObject(revision: ByteString, wish: ObjectWish, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return await this.#find(revision, (view) => this.#deps.git.describeObject(view, revision, wish, signal), signal);
  }

  async *output(command: ReadingCommand, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const { git } = this.#deps;
    let begun = false;
    try {
      for await (const chunk of git.output(this.#lease, command, signal)) {
        begun = true;
        yield chunk;
      }
      return;
    } catch (error) {
      if (!(await this.#damage.caused(error, signal)) || begun) throw error;
    }
    yield* git.output(this.#lease, command, signal);
  }

  createDraft(): Promise<ObjectDraft> {
    return this.#deps.git.createDraft(this.#lease.objectFormat);
  }

  complaints(signal: AbortSignal): Promise<ByteString> {
    return this.read((view) => this.#deps.git.findComplaints(view, signal), signal);
  }

  async #find<T>(
    revision: ByteString,
    work: (view: RepositoryView) => Promise<T | undefined>,
    signal: AbortSignal,
  ): Promise<T | undefined> {
    const look = () => this.read(work, signal);
    const found = await look();
    if (found || !maybeId.test(revision)) return found;
    // Only the caller names this object, so git cannot know whether the repository should have it.
    return (await this.#damage.mayHide(signal)) ? await look() : undefined;
  }

  async read<T>(work: (view: RepositoryView) => Promise<T>, signal: AbortSignal): Promise<T> {
    try {
      return await work(this.#lease);
    } catch (error) {
      if (!(await this.#damage.caused(error, signal))) throw error;
      return await work(this.#lease);
    }
  }

  advertise(service: GitService, gitProtocol: string, options?: AdvertiseOptions): Iterable<Uint8Array> {
    const fetchFeatures = this.#deps.clonesFromStore ? [packsByUriFeature] : [];
    return this.#deps.git.advertise(this.#lease, service, gitProtocol, { ...options, fetchFeatures });
  }

  uploadPack(body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array> {
    const { fetches, clonesFromStore } = this.#deps;
    const fromNode = (request: AsyncIterable<Uint8Array>) =>
      fetches ? fetches.serve(this.#lease, request, options) : repairingUploadPack(this.#deps, this.#lease, request, options);
    if (!clonesFromStore || options.gitProtocol !== "version=2") return fromNode(body);
    return clonesFromStore.serve(this.#lease, body, { storeAnswers: this.staleMs === undefined, fromNode }, options.signal);
  }

  negotiatedFetch(stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput> {
    return this.#repairing(this.#deps.git.negotiatedFetch(this.#lease, stdin, options), options.signal);
  }

  uploadArchive(request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput> {
    return this.#repairing(this.#deps.git.uploadArchive(this.#lease, request, signal), signal);
  }

  /** The conversation has begun, so it fails if files are damaged. The next one finds repaired files. */
  async *#repairing(answer: AsyncIterable<ProgramOutput>, signal: AbortSignal): AsyncGenerator<ProgramOutput> {
    try {
      yield* answer;
    } catch (error) {
      await this.#damage.caused(error, signal);
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#deps.reading?.[Symbol.dispose]();
    await this.#lease[Symbol.asyncDispose]();
  }
}
