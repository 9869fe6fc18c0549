import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, type Clock, CodedError, toByteString, undefinedIfNotFound } from "../../base/index.ts";
import { type Git, isAtLeast, type VersionDirs, type VersionView } from "../../git/index.ts";
import { noSymbolicRefs } from "../../refs/index.ts";
import type { ConfigReader, RepositoryConfig } from "./config-reader.ts";
import { FileScan, StampedFile, toPath } from "./file-stamp.ts";
import { missingParts } from "./is-repository.ts";
import { RefFiles } from "./refs/ref-files.ts";
import { noRefs, type RefStore, type StoredRefs } from "./refs/ref-store.ts";
import { ReftableRefs } from "./refs/reftable-refs.ts";

export interface DiskRepositoryDeps {
  readonly git: Git;
  readonly clock: Clock;
  readonly configs: ConfigReader;
}

/** For this long after a read, the kernel is expected to have the file attributes cached. */
const warmMs = 30_000;
/** The oldest git that reads reftables. */
const reftableGit = [2, 45] as const;

/** A repository's refs at one moment, and the directories for git children. */
export interface DiskView extends VersionView, Pick<StoredRefs, "namedByHead"> {
  readonly config: RepositoryConfig;
}

/** A bare repository on the disk, and a cache of its small files. Other programs may change the files at any time. */
export class DiskRepository {
  readonly gitDir: string;
  readonly #relativePath: string;
  readonly #deps: DiskRepositoryDeps;
  readonly #config: { readonly path: ByteString; readonly file: StampedFile<string> };
  #lastReadMs = Number.NEGATIVE_INFINITY;
  #refs: { readonly key: string; readonly store: RefStore } | undefined;

  constructor(gitDir: string, relativePath: string, deps: DiskRepositoryDeps) {
    this.gitDir = gitDir;
    this.#relativePath = relativePath;
    this.#deps = deps;
    const path = toByteString(join(gitDir, "config"));
    this.#config = { path, file: new StampedFile(path, () => readFile(toPath(path), "latin1")) };
  }

  /** Reads the current state of the repository. Errors: `repository_not_found`, `failed_precondition`, `corrupt`. */
  async read(signal: AbortSignal): Promise<DiskView> {
    const nowMs = this.#deps.clock.now();
    const scan = new FileScan(nowMs, Math.abs(nowMs - this.#lastReadMs) < warmMs);
    const snapshot = await this.#snapshot(scan);
    const config = await this.#deps.configs.parse(this.#config.path, (await this.#config.file.value(scan)) ?? "", signal);
    const objects = {
      objectFormat: config.objectFormat,
      head: "",
      refs: noRefs,
      symbolicRefs: noSymbolicRefs,
      snapshot: async () => snapshot,
    };
    const stored = await this.#store(config).read(objects, scan, signal);
    this.#lastReadMs = nowMs;
    return { ...objects, config, ...stored };
  }

  #store({ objectFormat, refStorage }: RepositoryConfig): RefStore {
    const key = `${objectFormat} ${refStorage}`;
    if (this.#refs?.key === key) return this.#refs.store;
    const { git } = this.#deps;
    if (refStorage === "reftable" && !isAtLeast(git.version, reftableGit)) {
      const fields = { relativePath: this.#relativePath, gitVersion: git.version };
      throw new CodedError("failed_precondition", "the repository keeps its refs in a reftable, which needs git 2.45 or newer", fields);
    }
    const store = new (refStorage === "reftable" ? ReftableRefs : RefFiles)(this.gitDir, objectFormat, git);
    this.#refs = { key, store };
    return store;
  }

  async #snapshot(scan: FileScan): Promise<VersionDirs> {
    const gitDir = toByteString(this.gitDir);
    const [objects, refs, alternates, shallow, grafts] = await Promise.all(
      ["objects", "refs", "objects/info/alternates", "shallow", "info/grafts"].map((name) => scan.stamp(`${gitDir}/${name}`)),
    );
    if (!objects || !refs) return await this.#explainMissing();
    // If the repository was replaced, a `cat-file` process that reads the old directory must not be used.
    const young = [alternates, shallow].some((stamp) => stamp?.isStable === false) ? ` ${scan.nowMs}` : "";
    return {
      gitDir: this.gitDir,
      objectDir: join(this.gitDir, "objects"),
      objectsVersion: `${objects.identity} ${alternates?.key} ${shallow?.key}${young}`,
      ...(shallow ? { shallowOids: await readShallow(`${gitDir}/shallow`) } : {}),
      ...(grafts ? { hasGrafts: true } : {}),
    };
  }

  /** Errors: `repository_not_found` if all parts are missing, else `failed_precondition`. */
  async #explainMissing(): Promise<never> {
    const missing = await missingParts(toByteString(this.gitDir));
    const fields = { relativePath: this.#relativePath, missing };
    if (missing.length === 3) throw new CodedError("repository_not_found", "repository not found", fields);
    throw new CodedError("failed_precondition", "the repository is broken: a part of it is missing", fields);
  }
}

async function readShallow(path: ByteString): Promise<ReadonlySet<string>> {
  try {
    return new Set((await readFile(toPath(path), "latin1")).split("\n").filter(Boolean));
  } catch (error) {
    undefinedIfNotFound(error);
    return new Set();
  }
}
