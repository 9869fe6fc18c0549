import type { ByteString } from "../base/index.ts";
import type { CatalogEntry } from "../catalog/index.ts";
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
} from "../git/index.ts";
import type { ObjectFormat, ProtectedBranches, RefSnapshot, RefView, SymbolicRefs } from "../refs/index.ts";
import type { RepositoryLayout } from "./repository-layout.ts";

/** What a listing shows about a repository. A standalone repository has generation 0. */
export type RepositoryInfo = CatalogEntry;

/** Replaces the damaged files of a local copy. Each method returns whether it found any, so that a retry may succeed. */
export interface Repair {
  afterError(error: unknown, signal: AbortSignal): Promise<boolean>;
  /** Call this when an object that only the caller names was not found. */
  afterNotFound(signal: AbortSignal): Promise<boolean>;
}

/** Matches a revision that may begin with a full or abbreviated object id. */
const maybeId = /^[0-9a-f]{4}/i;

/**
 * One version of a repository, held for one call. Later writes do not change it. If it has a `Repair`, every method that reads objects
 * repairs a damaged local copy and reads once more before it fails.
 */
export abstract class RepositoryVersion implements RefSnapshot, AsyncDisposable {
  /**
   * How long ago this version was last seen to be the newest, in milliseconds, if the object store is unavailable; else undefined. Only
   * versions that are opened for reads can be stale.
   */
  abstract readonly staleMs: number | undefined;
  /** The repository's id. Undefined in standalone mode. */
  abstract readonly repoId: string | undefined;
  abstract readonly protectedBranches: ProtectedBranches;
  readonly objectFormat: ObjectFormat;
  readonly head: ByteString;
  readonly refs: RefView;
  readonly symbolicRefs: SymbolicRefs;
  readonly #view: VersionView;
  readonly #git: Git;
  readonly #repair: Repair | undefined;

  constructor(view: VersionView, git: Git, repair?: Repair) {
    this.objectFormat = view.objectFormat;
    this.head = view.head;
    this.refs = view.refs;
    this.symbolicRefs = view.symbolicRefs;
    this.#view = view;
    this.#git = git;
    this.#repair = repair;
  }

  abstract info(signal: AbortSignal): Promise<RepositoryInfo>;

  abstract layout(signal: AbortSignal): Promise<RepositoryLayout>;

  /** The text of its `config` file. */
  abstract config(signal: AbortSignal): Promise<ByteString>;

  /** The ref and capability advertisement. */
  abstract advertise(service: GitService, gitProtocol: string, options?: Omit<AdvertiseOptions, "fetchFeatures">): Iterable<Uint8Array>;

  /** Serves one stateless request of `git-upload-pack`. */
  abstract uploadPack(body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array>;

  abstract [Symbol.asyncDispose](): Promise<void>;

  /** Runs `work` on the version's directories. If it fails because files are damaged, repairs them and runs it once more. */
  async read<T>(work: (view: VersionView) => Promise<T>, signal: AbortSignal): Promise<T> {
    try {
      return await work(this.#view);
    } catch (error) {
      if (!(await this.#repair?.afterError(error, signal))) throw error;
      return await work(this.#view);
    }
  }

  /** See `Git.readObject`. `options` peel the object, or name a path below it. */
  readObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined> {
    return this.#find(revision, (view) => this.#git.readObject(view, revision, options, signal), signal);
  }

  /** See `Git.readMany`. */
  readMany(
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]> {
    return this.read((view) => this.#git.readMany(view, revisions, as, signal), signal);
  }

  /** Like `readObject`, but without the content or a size limit. */
  describeObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return this.#find(revision, (view) => this.#git.describeObject(view, revision, options, signal), signal);
  }

  /** See `Git.output`. A command is not repeated once it has yielded output. */
  async *output(command: ReadCommand, signal: AbortSignal): AsyncIterable<Uint8Array> {
    let begun = false;
    try {
      for await (const chunk of this.#git.output(this.#view, command, signal)) {
        begun = true;
        yield chunk;
      }
      return;
    } catch (error) {
      if (!(await this.#repair?.afterError(error, signal)) || begun) throw error;
    }
    yield* this.#git.output(this.#view, command, signal);
  }

  /** The history of some commits in memory. Undefined if only git can walk it. Errors: `git_failed`. */
  commitGraph(request: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined> {
    return this.read((view) => this.#git.commitGraph(view, request, signal), signal);
  }

  /** Creates a temporary directory for new objects that belong to no repository yet. */
  createDraft(): Promise<ObjectDraft> {
    return this.#git.createDraft(this.objectFormat);
  }

  /** Runs `git fsck`. Resolves with its findings, one per line; "" if there are none. Errors: `git_failed`. */
  fsck(signal: AbortSignal): Promise<ByteString> {
    return this.read((view) => this.#git.fsck(view, signal), signal);
  }

  /** Serves a fetch of protocol version 0 or 1 over a connection that stays open, after `advertise`. */
  negotiatedFetch(stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput> {
    return this.#repairOnFailure(this.#git.negotiatedFetch(this.#view, stdin, options), options.signal);
  }

  /** Serves `git archive --remote`. */
  uploadArchive(request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput> {
    return this.#repairOnFailure(this.#git.uploadArchive(this.#view, request, signal), signal);
  }

  async #find<T>(revision: ByteString, work: (view: VersionView) => Promise<T | undefined>, signal: AbortSignal): Promise<T | undefined> {
    const found = await this.read(work, signal);
    if (found || !maybeId.test(revision)) return found;
    // Only the caller names this object, so git cannot know whether the repository should have it.
    return (await this.#repair?.afterNotFound(signal)) ? await this.read(work, signal) : undefined;
  }

  /** The session has begun, so it fails if files are damaged. The next one finds repaired files. */
  async *#repairOnFailure(response: AsyncIterable<ProgramOutput>, signal: AbortSignal): AsyncGenerator<ProgramOutput> {
    try {
      yield* response;
    } catch (error) {
      await this.#repair?.afterError(error, signal);
      throw error;
    }
  }
}
