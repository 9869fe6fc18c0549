import { type ByteString, CodedError, linkSignals } from "../base/index.ts";
import type { ObjectSnapshot, RefScope, VersionDirs } from "../git/index.ts";
import { emptyRefTable, type ObjectFormat, RefStack, type SymbolicRefs } from "../refs/index.ts";
import type { Artifact, Generation, HeldRefTable } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import { errnosOf } from "./fs-errors.ts";
import { buildGitDir, isCompleteGitDir, type RefRange, refsKey, writePackedRefs } from "./git-dir.ts";
import { HeldDir } from "./held-dir.ts";
import { fillObjectDir, isCompleteObjectDir } from "./hydrate.ts";
import type { PinnedDirs } from "./pinned-dirs.ts";
import type { VersionPin } from "./repository-cache.ts";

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
/** The HEAD of a git directory without branches. */
const unbornHead = "refs/heads/none";

/** Pins the directories of one generation. A pin needs only the ref tables, so it exists before any pack is downloaded. */
export class Pin implements VersionPin {
  readonly generation: Generation;
  readonly refs: RefStack;
  readonly #options: PinOptions;
  readonly #deps: PinDeps;
  readonly #objects: HeldDir;
  readonly #gitDirs = new Map<RefScope, HeldDir>();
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
    this.#holdGitDir(false);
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

  async snapshot(signal: AbortSignal, { withRefs }: { readonly withRefs: RefScope } = { withRefs: false }): Promise<VersionDirs> {
    return await this.#withCache(signal, async (linked, isLast) => {
      const git = this.#holdGitDir(withRefs);
      const building = git.path === undefined || this.#objects.path === undefined;
      const [gitDir, objectDir] = await Promise.all([this.#gitDir(git, withRefs, linked), this.#objectDir(linked)]);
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
      ...Array.from(this.#gitDirs, ([scope, dir]) => dir.retireUnless((path) => isCompleteGitDir(path, this.#contentOf(scope)))),
    ]);
    return results.filter((retired) => retired).length;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#released) return;
    this.#released = true;
    this.#objects.release();
    for (const dir of this.#gitDirs.values()) dir.release();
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
      for (const dir of this.#gitDirs.values()) dir.invalidateCheck();
      this.#objects.invalidateCheck();
    }
  }

  /** All repositories share the directory without refs. The others are kept per repository and scope. */
  #holdGitDir(scope: RefScope): HeldDir {
    let dir = this.#gitDirs.get(scope);
    if (dir) return dir;
    const { repoId, n } = this.generation;
    const content = scope && this.#contentOf(scope);
    const identity = content
      ? { repoId: scope === true ? repoId : `${repoId}-${scope}`, n, key: refsKey(content, content.head) }
      : { repoId: `bare-${this.objectFormat}`, n: 0, key: "" };
    dir = new HeldDir({ ...identity, size: 1, sentinel: "HEAD" }, this.#deps.gitDirs);
    this.#gitDirs.set(scope, dir);
    return dir;
  }

  #contentOf(scope: RefScope): RefRange & { readonly head: ByteString } {
    const { generation, refs, head, objectFormat } = this;
    if (scope === true) return { generation, refs, prefix: "", head };
    if (scope === "tags") return { generation, refs, prefix: "refs/tags/", head: unbornHead };
    const none = RefStack.of(emptyRefTable(objectFormat), objectFormat);
    return { generation: { objectFormat, refTables: [] }, refs: none, prefix: "", head: unbornHead };
  }

  async #gitDir(git: HeldDir, scope: RefScope, signal: AbortSignal): Promise<string> {
    await git.check(scope ? (path) => isCompleteGitDir(path, this.#contentOf(scope)) : undefined);
    return await git.ready(signal, async (into, _from, ownSignal) => {
      const { repoId, n } = this.generation;
      let shared: HeldDir | undefined;
      const sharedDir = async (packed: RefRange) => {
        const identity = { repoId: `${repoId}-packed-${scope}`, n, key: refsKey(packed) };
        shared = new HeldDir({ ...identity, size: 1, sentinel: "packed-refs" }, this.#deps.gitDirs);
        await shared.check();
        return await shared.ready(ownSignal, (dir, _none, sharedSignal) => writePackedRefs(dir, packed, sharedSignal));
      };
      await buildGitDir(into, this.#contentOf(scope), sharedDir, ownSignal).finally(() => shared?.release());
    });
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
