import { unlink } from "node:fs/promises";
import { CodedError, checkRepositoryId, type KnownRepository, randomHex } from "../base/index.ts";
import type { ByteRange, ObjectStream } from "../objectstore/index.ts";
import { digestOfBytes } from "../storage/index.ts";
import type { TaskDeps } from "../tasks/index.ts";
import { BackgroundJobs } from "./background-jobs.ts";
import { directUploadOf, downloadOf, type NodeLinks, nodeUploadOf, objectError } from "./batch.ts";
import { DirectUploads, jobName } from "./direct-uploads.ts";
import type { LfsStore, OpenLfsOptions, OpenLfsStore } from "./lfs-store.ts";
import { createLock, type LockPage, type LockQuery, type LockResult, listLocks, removeLock } from "./locks.ts";
import {
  type BatchObject,
  type BatchResponse,
  isPointer,
  type LockMessage,
  type Pointer,
  readBatch,
  readLockPath,
  readPage,
  readPointer,
  readUnlock,
} from "./messages.ts";
import { copyObject, damagedObject, missingObjects, storeObject, verifiedContent } from "./store-writer.ts";
import { UploadSpool } from "./upload-spool.ts";

export interface LfsOptions {
  /** Where uploads through the node are spooled until the store has them. */
  readonly inboxDir: string;
  /** The largest LFS object that the node accepts. Undefined means unlimited. */
  readonly maxFileBytes: number | undefined;
}

export interface LfsDeps extends TaskDeps {
  readonly openLfsStore: OpenLfsStore;
}

/** An LFS object that is open for downloads through the node. */
export interface OpenLfsObject {
  readonly sizeBytes: number;
  read(range: ByteRange): Promise<ObjectStream>;
}

/** Git-lfs closes a connection that is idle for 30 s. */
const maxWaitMs = 20_000;
const keepPartsMs = 24 * 3_600_000;

/**
 * The Git LFS API for the objects and locks of this node's repositories. Request bodies are untrusted JSON values. All methods reject with
 * `repository_not_found`, `permission_denied` if the repository has another id than the caller names, `invalid_argument` for a malformed
 * request, and `store_unavailable`; those that write also with `store_refuses_writes`.
 */
export class LfsService implements AsyncDisposable {
  readonly #options: LfsOptions;
  readonly #deps: LfsDeps;
  readonly #spool: UploadSpool;
  readonly #jobs: BackgroundJobs;
  readonly #directUploads: DirectUploads;

  constructor(options: LfsOptions, deps: LfsDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "lfs" }) };
    this.#spool = new UploadSpool({ dir: options.inboxDir, keepPartsMs }, deps);
    this.#jobs = new BackgroundJobs({ maxWaitMs }, deps);
    this.#directUploads = new DirectUploads({ work: this.#jobs, logger: this.#deps.logger });
  }

  /** The batch API: tells a client how to transfer objects, and which ones the repository already has. */
  async batch(name: KnownRepository, body: unknown, links: NodeLinks, signal: AbortSignal): Promise<BatchResponse> {
    const { operation, objects, transfers } = readBatch(body);
    const lfsStore = await this.#open(name, operation === "upload", signal);
    const results = objects.map(async (object): Promise<BatchObject> => {
      if (!isPointer(object)) return { ...object, error: { code: 422, message: "not a valid SHA-256 and size" } };
      try {
        if (operation === "upload") return await this.#uploadOne(object, lfsStore, links, signal);
        return await this.#downloadOne(object, lfsStore, links, signal);
      } catch (error) {
        return objectError(object, error);
      }
    });
    // With tus, an interrupted upload can be resumed.
    const resumable = operation === "upload" && !lfsStore.direct && transfers?.includes("tus") === true;
    return { transfer: resumable ? "tus" : "basic", hash_algo: "sha256", objects: await Promise.all(results) };
  }

  /** Adds an object that the client has uploaded directly to the store. Errors: `not_found`, `limit_exceeded` with `fields.busy`. */
  async verify(name: KnownRepository, body: unknown, signal: AbortSignal): Promise<void> {
    const pointer = readPointer(body);
    const lfsStore = await this.#open(name, true, signal);
    if (await this.#find(lfsStore, pointer, signal)) return;
    if (await this.#directUploads.finalize(lfsStore, pointer, signal)) return;
    throw new CodedError("not_found", "the uploaded file is not in the object store; push again", { oid: pointer.oid });
  }

  /** Errors: `not_found`. */
  async open(name: KnownRepository, oid: string, signal: AbortSignal): Promise<OpenLfsObject> {
    const lfsStore = await this.#open(name, false, signal);
    const found = await lfsStore.find(oid, signal);
    if (!found) throw missing(oid);
    // An empty object is never read.
    if (found.sizeBytes === 0 && oid !== digestOfBytes(new Uint8Array())) throw damagedObject(oid);
    return {
      sizeBytes: found.sizeBytes,
      async read(range) {
        const stream = await lfsStore.store.open(found.key, signal, range);
        if (!stream) throw missing(oid);
        const { sizeBytes } = stream;
        // The client verifies what it assembles from ranges.
        if (range.from > 0 || (range.to ?? sizeBytes) < sizeBytes) return stream;
        return {
          sizeBytes,
          body: verifiedContent(stream.body, oid, sizeBytes),
          [Symbol.asyncDispose]: () => stream[Symbol.asyncDispose](),
        };
      },
    };
  }

  /** How many bytes of a resumable upload the node has. */
  async receivedBytes(name: KnownRepository, pointer: Pointer, signal: AbortSignal): Promise<number> {
    const lfsStore = await this.#open(name, true, signal);
    if (await this.#exists(lfsStore, pointer, signal)) return pointer.size;
    return await this.#spool.receivedBytes({ lfsStoreId: lfsStore.id, oid: pointer.oid, sizeBytes: pointer.size });
  }

  /**
   * Receives an object, or with `offset` more of one, and adds it to the repository once it is complete. Returns how many bytes of it the
   * node has. Errors: `invalid_argument` if the content does not match the pointer, `limit_exceeded`, `conflict` if the offset is wrong.
   */
  async receive(
    name: KnownRepository,
    pointer: Pointer,
    offset: number | undefined,
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<number> {
    this.#checkSize(pointer);
    const { oid, size: sizeBytes } = pointer;
    const lfsStore = await this.#open(name, true, signal);
    if (await this.#exists(lfsStore, pointer, signal)) return sizeBytes;
    const incoming = { lfsStoreId: lfsStore.id, oid, sizeBytes };
    const file = await (offset === undefined
      ? this.#spool.receive(incoming, body, signal)
      : this.#spool.resume(incoming, offset, body, signal));
    if (file === undefined) return await this.#spool.receivedBytes(incoming);
    const started = this.#jobs.start(jobName(lfsStore, oid), async (jobSignal) => {
      try {
        await lfsStore.put(oid, { file, sizeBytes }, jobSignal);
      } finally {
        await unlink(file).catch(() => {});
      }
    });
    // Another client has just uploaded the same file.
    if (!started) await unlink(file).catch(() => {});
    await this.#jobs.join(jobName(lfsStore, oid), signal);
    return sizeBytes;
  }

  /** The ids among `oids` whose objects the repository lacks, and that the caller is about to add. */
  async missing(name: KnownRepository, oids: readonly string[], signal: AbortSignal): Promise<readonly string[]> {
    return await missingObjects(await this.#open(name, true, signal), oids, signal);
  }

  /** Like `receive` for a whole object, but waits until the store has it, however long that takes. */
  async add(name: KnownRepository, pointer: Pointer, content: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    this.#checkSize(pointer);
    const lfsStore = await this.#open(name, true, signal);
    if (!(await this.#find(lfsStore, pointer, signal))) await storeObject(this.#spool, lfsStore, pointer, content, signal);
  }

  /** Copies those of the objects that `source` has and `target` lacks. Errors: `corrupt` if one is damaged. */
  async copy(source: KnownRepository, target: KnownRepository, pointers: AsyncIterable<Pointer>, signal: AbortSignal): Promise<void> {
    if (source.storageName === target.storageName && source.relativePath === target.relativePath) return;
    const from = await this.#open(source, false, signal, { decidesWrite: true });
    if (await from.isEmpty(signal)) return;
    const to = await this.#open(target, true, signal);
    if (from.id === to.id) return;
    for await (const { oid } of pointers) await copyObject(this.#spool, from, to, oid, signal);
  }

  /** Locks a path for `owner`. If it is already locked, returns the existing lock with `created` false. */
  async lock(name: KnownRepository, body: unknown, owner: string, signal: AbortSignal): Promise<LockResult> {
    const { path } = readLockPath(body);
    return await createLock(await this.#open(name, true, signal), path, owner, this.#deps, signal);
  }

  /** Errors: `not_found`, `permission_denied`. */
  async unlock(name: KnownRepository, id: string, body: unknown, owner: string, signal: AbortSignal): Promise<LockMessage> {
    const { force } = readUnlock(body);
    return await removeLock(await this.#open(name, true, signal), id, { owner, force: force === true }, signal);
  }

  async locks(name: KnownRepository, query: LockQuery, signal: AbortSignal): Promise<LockPage> {
    return await listLocks(await this.#open(name, false, signal), query, signal);
  }

  /** Lists locks for a lock verification request, which git-lfs sends before a push. */
  async locksBeforePush(name: KnownRepository, body: unknown, signal: AbortSignal): Promise<LockPage> {
    const { cursor, limit } = readPage(body);
    return await this.locks(name, { cursor: cursor ?? undefined, limit: limit ?? undefined }, signal);
  }

  /** Aborts uploads that were received but are not in the store yet. Their clients retry them. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#jobs[Symbol.asyncDispose]();
  }

  async #open(name: KnownRepository, toWrite: boolean, signal: AbortSignal, options?: OpenLfsOptions): Promise<LfsStore> {
    const lfsStore = await this.#deps.openLfsStore(name, toWrite, signal, options);
    if (!lfsStore) throw new CodedError("repository_not_found", "repository not found", { relativePath: name.relativePath });
    checkRepositoryId(name, lfsStore.id);
    return lfsStore;
  }

  async #downloadOne(pointer: Pointer, lfsStore: LfsStore, links: NodeLinks, signal: AbortSignal): Promise<BatchObject> {
    let found = await this.#find(lfsStore, pointer, signal);
    // Some clients do not report the end of an upload.
    if (!found && (await this.#tryFinalize(lfsStore, pointer, signal))) found = await this.#find(lfsStore, pointer, signal);
    if (!found) throw missing(pointer.oid);
    return await downloadOf(pointer, found, lfsStore, links);
  }

  async #uploadOne(pointer: Pointer, lfsStore: LfsStore, links: NodeLinks, signal: AbortSignal): Promise<BatchObject> {
    this.#checkSize(pointer);
    if (await this.#exists(lfsStore, pointer, signal)) return pointer;
    const direct = await directUploadOf(pointer, randomHex(this.#deps.random, 16), lfsStore, links, signal);
    if (direct) return direct;
    await this.#spool.checkFreeSpace(pointer.size);
    return nodeUploadOf(pointer, links);
  }

  async #exists(lfsStore: LfsStore, pointer: Pointer, signal: AbortSignal): Promise<boolean> {
    return (await this.#find(lfsStore, pointer, signal)) !== undefined || (await this.#tryFinalize(lfsStore, pointer, signal));
  }

  /** Looks for an earlier upload. If it cannot be used, the client has to upload the file again. */
  async #tryFinalize(lfsStore: LfsStore, pointer: Pointer, signal: AbortSignal): Promise<boolean> {
    try {
      return await this.#directUploads.finalize(lfsStore, pointer, signal);
    } catch (error) {
      if (signal.aborted || (CodedError.is(error) && error.fields["busy"] === true)) throw error;
      this.#deps.logger.warn("an uploaded LFS object could not be added", { oid: pointer.oid, error });
      return false;
    }
  }

  /** Errors: `invalid_argument` if the object's size differs from the pointer's. */
  async #find(lfsStore: LfsStore, { oid, size }: Pointer, signal: AbortSignal) {
    const found = await lfsStore.find(oid, signal);
    if (found && found.sizeBytes !== size) {
      throw new CodedError("invalid_argument", "the size in the pointer differs from the LFS object's", {
        oid,
        size,
        sizeBytes: found.sizeBytes,
      });
    }
    return found;
  }

  #checkSize({ oid, size }: Pointer): void {
    const { maxFileBytes = Number.POSITIVE_INFINITY } = this.#options;
    if (size <= maxFileBytes) return;
    throw new CodedError("invalid_argument", "the LFS object is larger than this server allows (lfs.max_file_bytes)", {
      oid,
      size,
      maxFileBytes,
    });
  }
}

function missing(oid: string): CodedError {
  return new CodedError("not_found", "the server does not have this LFS object; whoever has it can run: git lfs push --all REMOTE", {
    oid,
  });
}
