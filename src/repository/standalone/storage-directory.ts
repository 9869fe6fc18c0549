import { constants } from "node:fs";
import { access, readdir, readFile, realpath, stat, statfs, writeFile } from "node:fs/promises";
import { join, sep } from "node:path";
import { CodedError, errnoOf, isNotFound, makeDir, type Random, randomHex, undefinedIfNotFound } from "../../base/index.ts";
import type { StorageStatus } from "../repositories.ts";

export interface StandaloneStorage {
  readonly name: string;
  readonly path: string;
}

/** Gitaly's own directory in a storage. No repository may have this name. */
const ownPrefix = "+gitaly";
/** Gitaly's name for the file that identifies a storage's file system. */
const metadataName = ".gitaly-metadata";

/** One `[[storage]]`: a directory of bare repositories. */
export class StorageDirectory {
  readonly name: string;
  readonly path: string;
  /** Repositories are built and deleted here. It is on the same disk as they are. */
  readonly tempDir: string;
  /** The directory of the journal entries of ref updates. */
  readonly journalDir: string;
  /** The directory of the hooks' outbox entries. */
  readonly outboxDir: string;
  #realPath = "";
  #error = "";
  #readable = true;
  #writeable = true;
  #fsType = "";
  #filesystemId = "";
  #ignoresCase = false;
  readonly #random: Random;

  constructor({ name, path }: StandaloneStorage, random: Random) {
    this.#random = random;
    this.name = name;
    this.path = path;
    this.tempDir = join(path, ownPrefix, "tmp");
    this.journalDir = join(path, ownPrefix, "ref-updates");
    this.outboxDir = join(path, ownPrefix, "notices");
  }

  /** The problem that the last check found. Empty if there is none. */
  get error(): string {
    return this.#error;
  }

  get status(): StorageStatus {
    const { name, path } = this;
    return {
      name,
      readable: this.#readable,
      writeable: this.#writeable,
      fsType: this.#fsType,
      filesystemId: this.#filesystemId,
      directory: path,
    };
  }

  /** Checks whether the directory exists and can be written to. Never rejects. */
  async probe(): Promise<void> {
    // Calls run meanwhile, so the old results stay until all new ones are known.
    let readable = false;
    let writeable = false;
    let problem = "";
    try {
      if (!(await stat(this.path)).isDirectory()) throw new CodedError("bad_config", "not a directory");
      this.#realPath = await realpath(this.path);
      await access(this.path, constants.R_OK | constants.X_OK);
      await this.checkMounted();
      this.#filesystemId ||= await readFilesystemId(this.path);
      this.#ignoresCase = await ignoresCase(this.path, metadataName);
      readable = true;
      const { type, bavail } = await statfs(this.path);
      this.#fsType = `0x${type.toString(16)}`;
      await access(this.path, constants.W_OK);
      if (this.#filesystemId === "") {
        this.#filesystemId = await this.#writeFilesystemId();
        this.#ignoresCase = await ignoresCase(this.path, metadataName);
      }
      await makeDir(this.tempDir);
      await makeDir(this.journalDir);
      await makeDir(this.outboxDir);
      writeable = true;
      if (bavail === 0) problem = `the disk of ${this.path} is full`;
    } catch (error) {
      const reason = isNotFound(error) ? "it does not exist" : (errnoOf(error) ?? String((error as Error).message));
      problem = readable ? `${this.path} is not writable (${reason})` : `${this.path} cannot be read (${reason})`;
    }
    this.#readable = readable;
    this.#writeable = writeable;
    this.#error = problem;
  }

  /** Fails if the storage's disk is not mounted, so that it is not mistaken for an empty storage. Errors: `store_unavailable`. */
  async checkMounted(): Promise<void> {
    const file = this.#filesystemId === "" ? this.path : join(this.path, metadataName);
    await stat(file).catch((cause: unknown) => {
      const fields = { storageName: this.name, path: this.path };
      throw new CodedError("store_unavailable", "the storage's directory is gone, or its disk is not mounted", fields, { cause });
    });
  }

  /** Errors: `store_refuses_writes`. */
  checkWriteable(): void {
    if (!this.#writeable)
      throw new CodedError("store_refuses_writes", "the storage is not writable", { storageName: this.name, problem: this.#error });
  }

  /** The directory of a repository, which need not exist. Errors: `invalid_path`, also if a link leads out of the storage. */
  async locate(relativePath: string): Promise<string> {
    if (relativePath === ownPrefix || relativePath.startsWith(`${ownPrefix}/`)) {
      throw new CodedError("invalid_path", "relative path belongs to the server itself", { relativePath });
    }
    const path = join(this.path, relativePath);
    for (let parent = relativePath; ; parent = parent.slice(0, parent.lastIndexOf("/"))) {
      const real = await realpath(join(this.path, parent)).catch(undefinedIfNotFound);
      if (real !== undefined) {
        if (this.#ignoresCase) await checkSpelling(this.path, parent, relativePath);
        this.#realPath ||= await realpath(this.path);
        if (real === this.#realPath || real.startsWith(`${this.#realPath}${sep}`)) return path;
        throw new CodedError("invalid_path", "relative path escapes root directory", { relativePath });
      }
      if (!parent.includes("/")) return path;
    }
  }

  async #writeFilesystemId(): Promise<string> {
    const id = randomHex(this.#random, 16).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
    await writeFile(join(this.path, metadataName), JSON.stringify({ [idKey]: id }), { flag: "wx" });
    return id;
  }
}

const idKey = "gitaly_filesystem_id";

/** Empty if the storage has no id yet. */
async function readFilesystemId(path: string): Promise<string> {
  const text = (await readFile(join(path, metadataName), "utf8").catch(undefinedIfNotFound)) ?? "{}";
  const id: unknown = (JSON.parse(text) as Record<string, unknown>)[idKey];
  return typeof id === "string" ? id : "";
}

/** Whether the file system of `dir` ignores case. `name` is a file in it, in lower case. */
async function ignoresCase(dir: string, name: string): Promise<boolean> {
  return (await stat(join(dir, name.toUpperCase())).catch(undefinedIfNotFound)) !== undefined;
}

/**
 * Checks that `existing`, a path below `root`, is spelled as on the disk. On a case-insensitive file system, `App.git` would otherwise open
 * `app.git`, with the permissions and locks of another name. Errors: `invalid_path`.
 */
async function checkSpelling(root: string, existing: string, relativePath: string): Promise<void> {
  let dir = root;
  for (const name of existing.split("/")) {
    const entries = await readdir(dir).catch(undefinedIfNotFound);
    dir = join(dir, name);
    // A missing entry may also have been removed in the meantime.
    if (entries?.includes(name) !== false || !(await stat(dir).catch(undefinedIfNotFound))) continue;
    throw new CodedError("invalid_path", "relative path differs only in case or Unicode normalization from one that exists", {
      relativePath,
    });
  }
}
