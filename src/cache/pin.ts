import { type ByteString, CodedError, linkSignals } from "../base/index.ts";
import type { ObjectSnapshot, RepositorySnapshot } from "../git/index.ts";
import { emptyRefTable, type ObjectFormat, RefStack, type RefTable, type SymbolicRefs } from "../refs/index.ts";
import type { Artifact, Generation, HeldRefTable } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import { errnosOf } from "./errnos.ts";
import { HeldDir } from "./held-dir.ts";
import { buildGitDir, fillObjectDir, isCompleteGitDir, isCompleteObjectDir, refsKey } from "./hydrate.ts";
import type { PinnedDirs } from "./pinned-dirs.ts";
import type { RepositoryPin } from "./repository-cache.ts";

export interface PinOptions {
  readonly generation: Generation;
  /** The pin disposes it. */
  readonly refTable: HeldRefTable;
  readonly packsKey: string;
  /** Aborts when the cache closes. */
  readonly stopped: AbortSignal;
}

export interface PinDeps {
  readonly artifacts: ArtifactCache;
  readonly objectDirs: PinnedDirs;
  readonly gitDirs: PinnedDirs;
  readonly metrics: CacheMetrics;
  /** Returns the error to throw if the store does not have an artifact. */
  readonly onMissing: (error: CodedError, signal: AbortSignal) => Promise<CodedError>;
}

/** Maximum attempts of a snapshot while another program removes the cache. */
const maxAttempts = 3;

/** Pins the directories of one generation. A pin needs only the ref tables, so it exists before any pack is downloaded. */
export class Pin implements RepositoryPin {
  readonly generation: Generation;
  readonly refs: RefTable;
  readonly #options: PinOptions;
  readonly #deps: PinDeps;
  readonly #objects: HeldDir;
  /** A git directory without refs, which all repositories share. */
  readonly #bare: HeldDir;
  #withRefs: HeldDir | undefined;
  #counted = false;
  #fetchedBytes = 0;
  #released = false;

  constructor(options: PinOptions, deps: PinDeps) {
    this.generation = options.generation;
    this.refs = options.refTable.refs;
    this.#options = options;
    this.#deps = deps;
    const { repoId, n, packs } = options.generation;
    this.#objects = new HeldDir({ repoId, n, key: options.packsKey, size: packs.length, sentinel: "pack" }, deps.objectDirs);
    this.#bare = this.#holdGitDir(`bare-${this.objectFormat}`, 0, "");
  }

  get objectFormat(): ObjectFormat {
    return this.generation.objectFormat;
  }

  get head(): ByteString {
    return this.generation.head;
  }

  get symbolicRefs(): SymbolicRefs {
    return this.generation.symbolicRefs;
  }

  /** Bytes that were downloaded for this pin. */
  get fetchedBytes(): number {
    return this.#fetchedBytes;
  }

  async snapshot(signal: AbortSignal, { withRefs } = { withRefs: false }): Promise<RepositorySnapshot> {
    return await this.#withCache(signal, async (linked, isLast) => {
      const git = withRefs ? this.#gitDirWithRefs() : this.#bare;
      const building = git.path === undefined || this.#objects.path === undefined;
      const [gitDir, objectDir] = await Promise.all([this.#gitDir(git, linked), this.#objectDir(linked)]);
      // A download takes time, in which another program may have removed the git directory.
      const lost = building && !((await git.existsAt(gitDir)) && (await this.#objects.existsAt(objectDir)));
      return lost && !isLast ? undefined : { gitDir, objectDir };
    });
  }

  async objects(signal: AbortSignal): Promise<ObjectSnapshot> {
    const present = this.#objects.path;
    if (present === undefined) return await this.#withCache(signal, async (linked) => ({ objectDir: await this.#objectDir(linked) }));
    this.#use("hits");
    return { objectDir: present };
  }

  /** Retires the directories that lack a file, so that the next snapshot builds new ones. Returns their number. */
  async retireBrokenDirs(): Promise<number> {
    const results = await Promise.all([
      this.#objects.retireUnless((path) => isCompleteObjectDir(path, this.generation)),
      this.#bare.retireUnless(isCompleteGitDir),
      this.#withRefs?.retireUnless(isCompleteGitDir),
    ]);
    return results.filter((retired) => retired).length;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#released) return;
    this.#released = true;
    this.#objects.release();
    this.#bare.release();
    this.#withRefs?.release();
    this.#options.refTable[Symbol.dispose]();
    this.#deps.artifacts.trim();
  }

  /** Retries `open` if it returned undefined or found files missing, because another program is removing the cache. */
  async #withCache<T>(signal: AbortSignal, open: (signal: AbortSignal, isLast: boolean) => Promise<T | undefined>): Promise<T> {
    if (this.#released) throw new CodedError("internal", "snapshot() was called on a disposed pin");
    using linked = linkSignals(signal, this.#options.stopped);
    for (let attempt = 1; ; attempt++) {
      const isLast = attempt === maxAttempts;
      try {
        const opened = await open(linked.signal, isLast);
        if (opened !== undefined) return opened;
      } catch (error) {
        if (CodedError.is(error, "artifact_missing")) throw await this.#deps.onMissing(error, linked.signal);
        if (isLast || !errnosOf(error).has("ENOENT")) throw error;
      }
      this.#bare.invalidateCheck();
      this.#withRefs?.invalidateCheck();
      this.#objects.invalidateCheck();
    }
  }

  #holdGitDir(repoId: string, n: number, key: string): HeldDir {
    return new HeldDir({ repoId, n, key, size: 1, sentinel: "HEAD" }, this.#deps.gitDirs);
  }

  #gitDirWithRefs(): HeldDir {
    const { repoId, n } = this.generation;
    this.#withRefs ??= this.#holdGitDir(repoId, n, refsKey(this.generation));
    return this.#withRefs;
  }

  async #gitDir(git: HeldDir, signal: AbortSignal): Promise<string> {
    await git.check();
    const { head, refs } =
      git === this.#bare ? { head: "refs/heads/none", refs: RefStack.of(emptyRefTable(this.objectFormat), this.objectFormat) } : this;
    return await git.ready(signal, (into) => buildGitDir(into, this.objectFormat, head, refs));
  }

  async #objectDir(signal: AbortSignal): Promise<string> {
    await this.#objects.check();
    const { dir } = this.#objects;
    let fetched = false;
    const fileOf = async (artifact: Artifact, fileSignal: AbortSignal) => {
      const file = await this.#deps.artifacts.ensure(this.generation, artifact, dir, fileSignal);
      fetched ||= file.fetched;
      if (file.fetched) this.#fetchedBytes += artifact.sizeBytes;
      return file.path;
    };
    const path = await this.#objects.ready(signal, (into, from, ownSignal) =>
      fillObjectDir(into, from, this.generation, fileOf, ownSignal),
    );
    this.#use(fetched ? "misses" : "hits");
    return path;
  }

  #use(outcome: "hits" | "misses"): void {
    this.#deps.artifacts.used(this.#objects.dir);
    if (!this.#counted) this.#deps.metrics[outcome].add();
    this.#counted = true;
  }
}
