import { unlink } from "node:fs/promises";
import { type Clock, CodedError, checkRepositoryId, type KnownRepository, type Random, randomHex } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { ByteRange, ObjectStream } from "../storage/index.ts";
import { digestOfBytes } from "../storage/index.ts";
import { downloadOf, type NodeLinks, objectError, uploadOf } from "./batch.ts";
import { ClientUploads, workName } from "./client-uploads.ts";
import { Inbox } from "./inbox.ts";
import { LastingWork } from "./lasting-work.ts";
import { createLock, type LockPage, type LockQuery, type LockResult, listLocks, removeLock } from "./locks.ts";
import {
  type BatchAnswer,
  type BatchObject,
  isPointer,
  type LockMessage,
  type Pointer,
  readBatch,
  readLockPath,
  readPage,
  readPointer,
  readUnlock,
} from "./messages.ts";
import type { OpenShelf, Shelf } from "./shelf.ts";
import { damagedObject, verifiedContent } from "./verified-content.ts";

export interface LargeFileOptions {
  /** Where files that are uploaded through the node wait until the store has them. */
  readonly inboxDir: string;
  /** The largest file that the node takes. Undefined means any size. */
  readonly maxFileBytes: number | undefined;
}

export interface LargeFileDeps {
  readonly openShelf: OpenShelf;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** A large file that is open for downloads through the node. */
export interface OpenLargeFile {
  readonly sizeBytes: number;
  read(range: ByteRange): Promise<ObjectStream>;
}

/** Git-lfs ends a connection on which nothing happens for 30 s. */
const patienceMs = 20_000;
const keepPartsMs = 24 * 3_600_000;

/**
 * The large files and locks of this node's repositories, as the API of git-lfs has them. Bodies of requests are JSON values from the network.
 * All methods reject with `repository_not_found`, `permission_denied` if the repository has another id than the caller names, `invalid_argument` for a
 * malformed request, and `store_unavailable`; those that write also with `store_refuses_writes`.
 */
export class LargeFileService implements AsyncDisposable {
  readonly #options: LargeFileOptions;
  readonly #deps: LargeFileDeps;
  readonly #inbox: Inbox;
  readonly #work: LastingWork;
  readonly #clientUploads: ClientUploads;

  constructor(options: LargeFileOptions, deps: LargeFileDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "lfs" }) };
    this.#inbox = new Inbox({ dir: options.inboxDir, keepPartsMs }, deps);
    this.#work = new LastingWork({ patienceMs }, deps);
    this.#clientUploads = new ClientUploads({ work: this.#work, logger: this.#deps.logger });
  }

  /** Tells a client how to transfer files, and which ones the repository has already. */
  async batch(name: KnownRepository, body: unknown, links: NodeLinks, signal: AbortSignal): Promise<BatchAnswer> {
    const { operation, objects, transfers } = readBatch(body);
    const shelf = await this.#open(name, operation === "upload", signal);
    const answers = objects.map(async (object): Promise<BatchObject> => {
      if (!isPointer(object)) return { ...object, error: { code: 422, message: "not a valid SHA-256 and size" } };
      try {
        if (operation === "upload") return await this.#uploadOne(object, shelf, links, signal);
        return await this.#downloadOne(object, shelf, links, signal);
      } catch (error) {
        return objectError(object, error);
      }
    });
    // With tus, an upload that breaks off continues where it ended.
    const resumable = operation === "upload" && !shelf.direct && transfers?.includes("tus") === true;
    return { transfer: resumable ? "tus" : "basic", hash_algo: "sha256", objects: await Promise.all(answers) };
  }

  /** Adds a file that the client has uploaded to the store itself. Errors: `not_found`, `limit_exceeded` with `fields.busy`. */
  async verify(name: KnownRepository, body: unknown, signal: AbortSignal): Promise<void> {
    const pointer = readPointer(body);
    const shelf = await this.#open(name, true, signal);
    if (await this.#find(shelf, pointer, signal)) return;
    if (await this.#clientUploads.settle(shelf, pointer, signal)) return;
    throw new CodedError("not_found", "the uploaded file is not in the object store; push again", { oid: pointer.oid });
  }

  /** Errors: `not_found`. */
  async open(name: KnownRepository, oid: string, signal: AbortSignal): Promise<OpenLargeFile> {
    const shelf = await this.#open(name, false, signal);
    const found = await shelf.find(oid, signal);
    if (!found) throw missing(oid);
    // An empty object is never read.
    if (found.sizeBytes === 0 && oid !== digestOfBytes(new Uint8Array())) throw damagedObject(oid);
    return {
      sizeBytes: found.sizeBytes,
      async read(range) {
        const stream = await shelf.store.open(found.key, signal, range);
        if (!stream) throw missing(oid);
        const { sizeBytes } = stream;
        // The client verifies what it puts together from ranges.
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
    const shelf = await this.#open(name, true, signal);
    if (await this.#isThere(shelf, pointer, signal)) return pointer.size;
    return await this.#inbox.receivedBytes({ shelfId: shelf.id, oid: pointer.oid, sizeBytes: pointer.size });
  }

  /**
   * Takes a file, or with `offset` more of one, and adds it to the repository once it is whole. Returns how much of it is there. Errors: `invalid_argument` if the content does not match
   * the pointer, `limit_exceeded`, `conflict` if the offset is wrong.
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
    const shelf = await this.#open(name, true, signal);
    if (await this.#isThere(shelf, pointer, signal)) return sizeBytes;
    const incoming = { shelfId: shelf.id, oid, sizeBytes };
    const file = await (offset === undefined
      ? this.#inbox.receive(incoming, body, signal)
      : this.#inbox.resume(incoming, offset, body, signal));
    if (file === undefined) return await this.#inbox.receivedBytes(incoming);
    const started = this.#work.start(workName(shelf, oid), async (lasting) => {
      try {
        await shelf.keep(oid, { file, sizeBytes }, lasting);
      } finally {
        await unlink(file).catch(() => {});
      }
    });
    // Another client has just uploaded the same file.
    if (!started) await unlink(file).catch(() => {});
    await this.#work.join(workName(shelf, oid), signal);
    return sizeBytes;
  }

  /** Locks a path for `owner`. Returns the lock of somebody else, with `created` false, if there is one. */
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

  /** Lists the locks as the body of a request asks, which is what git-lfs does before a push. */
  async locksBeforePush(name: KnownRepository, body: unknown, signal: AbortSignal): Promise<LockPage> {
    const { cursor, limit } = readPage(body);
    return await this.locks(name, { cursor: cursor ?? undefined, limit: limit ?? undefined }, signal);
  }

  /** Ends uploads that have arrived and are not in the store yet. Their clients repeat them. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#work[Symbol.asyncDispose]();
  }

  async #open(name: KnownRepository, toWrite: boolean, signal: AbortSignal): Promise<Shelf> {
    const shelf = await this.#deps.openShelf(name, toWrite, signal);
    if (!shelf) throw new CodedError("repository_not_found", "repository not found", { relativePath: name.relativePath });
    checkRepositoryId(name, shelf.id);
    return shelf;
  }

  async #downloadOne(pointer: Pointer, shelf: Shelf, links: NodeLinks, signal: AbortSignal): Promise<BatchObject> {
    let found = await this.#find(shelf, pointer, signal);
    // Some clients do not report the end of an upload.
    if (!found && (await this.#settle(shelf, pointer, signal))) found = await this.#find(shelf, pointer, signal);
    if (!found) throw missing(pointer.oid);
    return await downloadOf(pointer, found, shelf, links);
  }

  async #uploadOne(pointer: Pointer, shelf: Shelf, links: NodeLinks, signal: AbortSignal): Promise<BatchObject> {
    this.#checkSize(pointer);
    if (await this.#isThere(shelf, pointer, signal)) return pointer;
    if (!shelf.direct || pointer.size > shelf.direct.maxBytes) await this.#inbox.checkRoom(pointer.size);
    return await uploadOf(pointer, randomHex(this.#deps.random, 16), shelf, links, signal);
  }

  async #isThere(shelf: Shelf, pointer: Pointer, signal: AbortSignal): Promise<boolean> {
    return (await this.#find(shelf, pointer, signal)) !== undefined || (await this.#settle(shelf, pointer, signal));
  }

  /** Looks for an earlier upload. If it cannot be used, the client has to upload the file again. */
  async #settle(shelf: Shelf, pointer: Pointer, signal: AbortSignal): Promise<boolean> {
    try {
      return await this.#clientUploads.settle(shelf, pointer, signal);
    } catch (error) {
      if (signal.aborted || (CodedError.is(error) && error.fields["busy"] === true)) throw error;
      this.#deps.logger.warn("an uploaded LFS object could not be added", { oid: pointer.oid, error });
      return false;
    }
  }

  /** Errors: `invalid_argument` if the file has another size than the pointer says. */
  async #find(shelf: Shelf, { oid, size }: Pointer, signal: AbortSignal) {
    const found = await shelf.find(oid, signal);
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
