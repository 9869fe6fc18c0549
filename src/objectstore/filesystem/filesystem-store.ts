import { constants, type Stats } from "node:fs";
import { copyFile, type FileHandle, link, open, readdir, readFile, rename, rmdir, stat, unlink } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { LRUCache } from "lru-cache";
import { type Clock, Coalescer, CodedError, entryLimit, errnoOf, neverAborted, type Random, randomHex } from "../../base/index.ts";
import { continueAfter } from "../common/listing.ts";
import {
  type ByteRange,
  type CreateResult,
  checkListRequest,
  checkRange,
  checkRangeStart,
  checkStoreKey,
  clusterIdKey,
  type ListedObject,
  type ListPage,
  type ListRequest,
  type ObjectStore,
  type ObjectStream,
  type PutBody,
} from "../common/object-store.ts";
import { fsyncDir, makeDirs, makeRoot, syncParents } from "./dirs.ts";
import { ignoreMissing, translateFsError } from "./errors.ts";
import { fileOfKey, isSlotLike, tempDirName } from "./layout.ts";
import { statSyncIfExists, WarmDirectories } from "./stat.ts";
import { walkStore } from "./walk.ts";

export interface FilesystemStoreOptions {
  /** Created if it does not exist. Everything below it belongs to the store and must be on one filesystem. */
  readonly directory: string;
  /**
   * Whether to initialize a new store if the directory holds none. If false, a directory without a cluster id is `store_unavailable`: its
   * disk may not be mounted. Default true.
   */
  readonly create?: boolean;
  /** Temporary files that were not written for this long are leftovers of interrupted uploads. Default 3,600,000 (1 h). */
  readonly staleTempMs?: number;
  /** Whether to read slots that are not fanned out, as a file-by-file copy of a bucket has them. Default false. */
  readonly readsFlatSlots?: boolean;
}

export interface FilesystemStoreDeps {
  readonly clock: Clock;
  readonly random: Random;
}

/** Opens a directory as an object store and creates it if necessary. Errors: `store_unavailable`. */
export async function openFilesystemStore(options: FilesystemStoreOptions, deps: FilesystemStoreDeps): Promise<FilesystemStore> {
  const directory = resolve(options.directory);
  try {
    if (options.create === false) await checkNotEmpty(directory);
    const made = await makeRoot(join(directory, tempDirName));
    await syncParents(directory, made ?? directory);
    const store = new FilesystemStore({ ...options, directory }, await stat(directory), deps);
    await store.loadId();
    // Fails on a read-only disk.
    await store.removeStaleUploads().catch(() => {});
    return store;
  } catch (error) {
    // ENOTDIR means that a file is where the store's directory should be; `translateFsError` would blame a key.
    const { code, message, fields } = translateFsError(errnoOf(error) === "ENOTDIR" ? undefined : error, "open");
    const cause = CodedError.is(error) ? error.cause : error;
    throw new CodedError(code, message, { ...fields, answer: errnoOf(error), setting: "object_storage.url" }, { cause });
  }
}

/**
 * Object storage in a directory. An object is written to a temporary file and fsynced, then linked (create-only) or renamed into place, and
 * its directory is fsynced before the call resolves. Any number of processes may share it.
 */
export class FilesystemStore implements ObjectStore {
  readonly description: string;
  readonly #root: string;
  #identity: Stats;
  /** The cluster id, as stored in the directory's id file. */
  #id: string | undefined;
  readonly #staleTempMs: number;
  readonly #readsFlatSlots: boolean;
  readonly #deps: FilesystemStoreDeps;
  /** Directories whose names, up to the root, this process has made durable: path -> what `fsyncDir` returned for it. */
  readonly #durable = new LRUCache<string, string>(entryLimit(10_000));
  /** New repositories share a parent directory, and one fsync makes durable all entries that existed when it began. */
  readonly #dirSyncs = new Coalescer<string>();
  readonly #warm: WarmDirectories;

  constructor(
    { directory, staleTempMs = 3_600_000, readsFlatSlots = false }: FilesystemStoreOptions,
    identity: Stats,
    deps: FilesystemStoreDeps,
  ) {
    this.#root = directory;
    this.#staleTempMs = staleTempMs;
    this.#readsFlatSlots = readsFlatSlots;
    this.#identity = identity;
    this.#deps = deps;
    this.#warm = new WarmDirectories(deps.clock);
    this.description = `file://${directory}`;
  }

  async get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    checkStoreKey(key);
    signal.throwIfAborted();
    const check = (sizeBytes: number) => {
      if (sizeBytes <= maxBytes) return;
      throw new CodedError("limit_exceeded", "the object is larger than the caller allows", { key, sizeBytes, maxBytes });
    };
    try {
      const file = this.#fileToRead(key);
      // Most calls check for a newer generation that does not exist.
      if (this.#warm.touch(dirname(file)) && !statSyncIfExists(file)) {
        await this.#checkRoot();
        return undefined;
      }
      const { handle } = await openFile(file, check);
      try {
        return await handle.readFile({ signal });
      } finally {
        await handle.close();
      }
    } catch (error) {
      return await this.#absentOr(error, key, signal);
    }
  }

  async open(key: string, signal: AbortSignal, range: ByteRange = { from: 0 }): Promise<ObjectStream | undefined> {
    checkStoreKey(key);
    checkRange(range);
    signal.throwIfAborted();
    const { from, to = Number.POSITIVE_INFINITY } = range;
    try {
      const { handle, sizeBytes } = await openFile(this.#fileToRead(key), (size) => checkRangeStart(key, range, size));
      const body = handle.createReadStream({ start: from, end: to - 1, autoClose: true, highWaterMark: 256 * 1024, signal });
      // The reader gets errors through the iteration. Without a listener, aborting an unread stream would end the process.
      body.on("error", () => {});
      const closed = new Promise<void>((done) => void body.once("close", done));
      return {
        sizeBytes,
        body: withTranslatedErrors(body, signal),
        [Symbol.asyncDispose]: async () => {
          body.destroy();
          await closed;
        },
      };
    } catch (error) {
      return await this.#absentOr(error, key, signal);
    }
  }

  #fileToRead(key: string): string {
    const isFlat = this.#readsFlatSlots && isSlotLike(key) && statSyncIfExists(join(this.#root, key));
    return isFlat ? join(this.#root, key) : fileOfKey(this.#root, key);
  }

  /** Returns undefined for the error of a file that does not exist, if the store itself is there. Throws all others. */
  async #absentOr(error: unknown, key: string, signal: AbortSignal): Promise<undefined> {
    signal.throwIfAborted();
    if (errnoOf(error) !== "ENOENT" && errnoOf(error) !== "ENOTDIR") throw translateFsError(error, "get", key);
    await this.#checkRoot();
  }

  async put(key: string, body: PutBody, signal: AbortSignal): Promise<void> {
    checkStoreKey(key);
    await this.#writeAtomically(key, body, signal, async (temp, file) => await rename(temp, file));
    if (key === clusterIdKey) await this.loadId();
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    checkStoreKey(key);
    let linked = false;
    try {
      await this.#writeAtomically(key, body, signal, async (temp, file) => {
        await link(temp, file);
        linked = true;
        await unlink(temp);
      });
      if (key === clusterIdKey) await this.loadId();
      return { outcome: "created" };
    } catch (error) {
      if (CodedError.is(error) && error.fields["errno"] === "EEXIST") {
        // The caller builds on the object that is there, so it must survive a crash, whoever wrote it.
        await this.#makeDurable(dirname(fileOfKey(this.#root, key))).catch((failure: unknown) => {
          throw translateFsError(failure, "create", key);
        });
        return { outcome: "occupied" };
      }
      if (!linked) throw error;
      return { outcome: "unknown", detail: String((error as CodedError).fields["errno"] ?? "failed after the link"), refused: false };
    }
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const maxKeys = checkListRequest(request);
    const { prefix, continuation = "", delimiter } = request;
    const objects: ListedObject[] = [];
    const prefixes: string[] = [];
    try {
      for await (const { key, file } of walkStore(this.#root, { prefix, after: continuation, fold: delimiter !== undefined })) {
        signal.throwIfAborted();
        if (objects.length + prefixes.length === maxKeys) {
          return { objects, prefixes, next: continueAfter(objects.at(-1)?.key, prefixes.at(-1)) };
        }
        if (file === undefined) prefixes.push(key);
        else {
          const found = await stat(file).catch(ignoreMissing);
          if (found) objects.push({ key, sizeBytes: found.size, lastModifiedMs: found.mtimeMs });
        }
      }
    } catch (error) {
      if (signal.aborted) throw signal.reason;
      throw translateFsError(error, "list", prefix);
    }
    await this.#checkRoot();
    return { objects, prefixes, next: undefined };
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    checkStoreKey(key);
    signal.throwIfAborted();
    let dir = fileOfKey(this.#root, key);
    try {
      await unlink(dir).catch(ignoreMissing);
      for (dir = dirname(dir); dir !== this.#root; dir = dirname(dir)) await rmdir(dir);
    } catch (error) {
      const errno = errnoOf(error) ?? "";
      if (!["ENOTEMPTY", "EEXIST", "ENOENT", "ENOTDIR"].includes(errno)) throw translateFsError(error, "delete", key);
    }
    await this.#checkRoot();
  }

  /** Loads the id that identifies the store after its disk was remounted. */
  async loadId(): Promise<void> {
    this.#id = await readId(this.#root);
  }

  async removeStaleUploads(): Promise<number> {
    const dir = join(this.#root, tempDirName);
    const olderThanMs = this.#deps.clock.now() - this.#staleTempMs;
    let removed = 0;
    for (const name of await readdir(dir)) {
      const found = await stat(join(dir, name)).catch(ignoreMissing);
      if (!found || found.mtimeMs >= olderThanMs) continue;
      await unlink(join(dir, name)).catch(ignoreMissing);
      removed++;
    }
    return removed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#durable.clear();
  }

  /** Writes a temporary file and moves it into place. Both are durable when it resolves. */
  async #writeAtomically(
    key: string,
    body: PutBody,
    signal: AbortSignal,
    move: (temp: string, file: string) => Promise<void>,
  ): Promise<void> {
    signal.throwIfAborted();
    const file = fileOfKey(this.#root, key);
    const temp = join(this.#root, tempDirName, `${process.pid}.${randomHex(this.#deps.random, 12)}`);
    try {
      const checked = this.#checkRoot();
      checked.catch(() => {});
      await writeTemp(temp, body);
      await checked;
      signal.throwIfAborted();
      for (let attempt = 1; ; attempt++) {
        try {
          await move(temp, file);
          break;
        } catch (error) {
          // Another process may delete the directory while it is empty.
          if (errnoOf(error) !== "ENOENT" || attempt === 10) throw error;
          await this.#checkRoot();
          await makeDirs(dirname(file));
        }
      }
      await this.#makeDurable(dirname(file));
    } catch (error) {
      await unlink(temp).catch(() => {});
      if (error === signal.reason) throw error;
      throw translateFsError(error, "put", key);
    }
  }

  /** Makes the names of a directory's entries durable, its own name, and those of its ancestors. */
  async #makeDurable(dir: string): Promise<void> {
    const made = new Map<string, string>();
    for (let from = dir; ; ) {
      const chain = this.#upToDurable(from);
      const ids = await Promise.all(chain.map((each) => this.#dirSyncs.run(each, neverAborted, () => fsyncDir(each))));
      chain.forEach((each, i) => void made.set(each, ids[i] as string));
      const last = chain.at(-1) as string;
      // Another process may have deleted and created the directory since: then its new name is not durable yet.
      if (last === this.#root || this.#durable.get(last) === made.get(last)) break;
      from = dirname(last);
    }
    for (const [each, id] of made) this.#durable.set(each, id);
  }

  /** The directory and its ancestors, up to the first whose name this process has made durable. */
  #upToDurable(dir: string): readonly string[] {
    return dir === this.#root || this.#durable.has(dir) ? [dir] : [dir, ...this.#upToDurable(dirname(dir))];
  }

  /**
   * Throws if the store's directory is missing or was replaced, for example because its disk is not mounted: that must not look like an
   * empty store. A remounted disk may have another identity, but has the same cluster id.
   */
  async #checkRoot(): Promise<void> {
    const found = await this.#statRoot().catch(() => undefined);
    if (found?.ino === this.#identity.ino && found.dev === this.#identity.dev) return;
    if (found && this.#id !== undefined && (await readId(this.#root)) === this.#id) {
      this.#identity = found;
      return;
    }
    throw new CodedError(
      "store_unavailable",
      "the object store's directory is missing or was replaced; is its disk mounted?",
      { store: this.description },
      { retryAfterMs: 5000 },
    );
  }

  async #statRoot(): Promise<Stats | undefined> {
    return this.#warm.touch(dirname(this.#root)) ? statSyncIfExists(this.#root) : await stat(this.#root);
  }
}

async function readId(directory: string): Promise<string | undefined> {
  return await readFile(join(directory, clusterIdKey), "latin1").catch(() => undefined);
}

async function checkNotEmpty(directory: string): Promise<void> {
  if ((await readId(directory)) !== undefined) return;
  throw new CodedError("store_unavailable", "the object store's directory holds no cluster; is its disk mounted?", {});
}

async function openFile(file: string, check: (sizeBytes: number) => void): Promise<{ handle: FileHandle; sizeBytes: number }> {
  const handle = await open(file, "r");
  try {
    const { size } = await handle.stat();
    check(size);
    return { handle, sizeBytes: size };
  } catch (error) {
    await handle.close();
    throw error;
  }
}

async function writeTemp(temp: string, body: PutBody): Promise<void> {
  if (body instanceof Uint8Array) {
    await using handle = await open(temp, "wx", 0o600);
    await handle.writeFile(body);
    await handle.sync();
    return;
  }
  await copyFile(body.file, temp, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
  // The copy has the mode of its source, and git's packs are read-only.
  await using handle = await open(temp, "r");
  await handle.sync();
  const { size } = await handle.stat();
  if (size !== body.sizeBytes) throw new CodedError("internal", "the file to store changed its size", { expected: body.sizeBytes, size });
}

async function* withTranslatedErrors(body: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    yield* body;
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    throw translateFsError(error, "get");
  }
}
