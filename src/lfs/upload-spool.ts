import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { type FileHandle, open, readdir, rename, stat, statfs, unlink } from "node:fs/promises";
import { join } from "node:path";
import {
  abortable,
  type Clock,
  CodedError,
  errnoOf,
  linkSignals,
  makeDir,
  type Random,
  randomHex,
  sharedAbortController,
} from "../base/index.ts";

export interface UploadSpoolOptions {
  /** Created if necessary. Needs space for all concurrent uploads. */
  readonly dir: string;
  /** A partial upload is deleted if nothing was appended to it for this long. */
  readonly keepPartsMs: number;
}

/** An LFS object that a client uploads through the node. */
export interface IncomingFile {
  /** The id of the repository's LFS store. */
  readonly lfsStoreId: string;
  readonly oid: string;
  readonly sizeBytes: number;
}

interface Receiver {
  readonly stop: AbortController;
  readonly ended: Promise<unknown>;
}

/** Spools uploads to the node's disk and verifies them before they go to the store. An interrupted upload can be resumed. */
export class UploadSpool {
  readonly #options: UploadSpoolOptions;
  readonly #deps: { readonly clock: Clock; readonly random: Random };
  readonly #receivers = new Map<string, Receiver>();
  #sweptMs = Number.NEGATIVE_INFINITY;

  constructor(options: UploadSpoolOptions, deps: { readonly clock: Clock; readonly random: Random }) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Refuses an upload for which the disk has no space now, before the client sends it. Errors: `limit_exceeded`. */
  async checkFreeSpace(sizeBytes: number): Promise<void> {
    await this.#prepare();
    const { bavail, bsize } = await statfs(this.#options.dir);
    if (bavail * bsize < sizeBytes) throw diskFullError("ENOSPC");
  }

  /**
   * How many bytes of a resumable upload were received; less than its size. Aborts a request that is still sending, since the client has
   * started a new one.
   */
  async receivedBytes(incoming: IncomingFile): Promise<number> {
    await abortReceiver(this.#receivers.get(partName(incoming)));
    return await this.#partSize(incoming);
  }

  /**
   * Receives a whole file. Returns the path of the verified file, which the caller then owns. Errors: `invalid_argument`, `limit_exceeded`
   * if the disk is full.
   */
  async receive(incoming: IncomingFile, body: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<string> {
    await this.#prepare();
    const file = this.#newFile();
    try {
      const received = await writeBody(file, 0, incoming, body, signal);
      if (received === incoming.sizeBytes) return file;
      throw new CodedError("invalid_argument", "the uploaded file is shorter than announced", { oid: incoming.oid, received });
    } catch (error) {
      await unlink(file).catch(ignoreMissing);
      throw localError(error);
    }
  }

  /**
   * Receives more of a file, from `offset` on. Received bytes are kept if the upload is interrupted. Returns the path of the verified file
   * as `receive` does, or undefined if it is still incomplete. Errors: as `receive`; `conflict` if `offset` is not where the received part
   * ends.
   */
  async resume(incoming: IncomingFile, offset: number, body: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<string | undefined> {
    const name = partName(incoming);
    const before = this.#receivers.get(name);
    const stop = sharedAbortController();
    using linked = linkSignals(signal, stop.signal);
    const work = this.#resumeAfter(before, incoming, offset, body, linked.signal);
    const receiver = { stop, ended: work.catch(() => {}) };
    // From here on, nobody else writes to the part before this request has ended.
    this.#receivers.set(name, receiver);
    try {
      return await work;
    } finally {
      if (this.#receivers.get(name) === receiver) this.#receivers.delete(name);
    }
  }

  async #resumeAfter(
    before: Receiver | undefined,
    incoming: IncomingFile,
    offset: number,
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    await abortReceiver(before);
    if ((await this.#partSize(incoming)) !== offset) {
      throw new CodedError("conflict", "the upload does not continue where the received part ends", { offset });
    }
    await this.#prepare();
    const part = join(this.#options.dir, partName(incoming));
    try {
      if ((await writeBody(part, offset, incoming, body, signal)) < incoming.sizeBytes) return undefined;
      const file = this.#newFile();
      await rename(part, file);
      return file;
    } catch (error) {
      // A part that is invalid or fills the disk must be deleted.
      if (!signal.aborted && !CodedError.is(error, "cancelled")) await unlink(part).catch(ignoreMissing);
      throw localError(error);
    }
  }

  async #partSize(incoming: IncomingFile): Promise<number> {
    const part = join(this.#options.dir, partName(incoming));
    const sizeBytes = (await stat(part).catch(ignoreMissing))?.size ?? 0;
    if (sizeBytes < incoming.sizeBytes) return sizeBytes;
    // The node died before it stored the file. A client that is told that the file is complete would send nothing more.
    await unlink(part).catch(ignoreMissing);
    return 0;
  }

  #newFile(): string {
    return join(this.#options.dir, `${randomHex(this.#deps.random, 16)}.new`);
  }

  /** Creates the directory, and periodically deletes abandoned parts. */
  async #prepare(): Promise<void> {
    const { dir, keepPartsMs } = this.#options;
    await makeDir(dir, 0o700).catch((error: unknown) => {
      throw localError(error);
    });
    const { clock } = this.#deps;
    if (clock.monotonic() - this.#sweptMs < keepPartsMs / 10) return;
    this.#sweptMs = clock.monotonic();
    for (const name of await readdir(dir)) {
      const found = await stat(join(dir, name)).catch(ignoreMissing);
      if (found && clock.now() - found.mtimeMs > keepPartsMs) await unlink(join(dir, name)).catch(ignoreMissing);
    }
  }
}

async function abortReceiver(receiver: Receiver | undefined): Promise<void> {
  receiver?.stop.abort(new CodedError("conflict", "the client has started another request for this upload"));
  await receiver?.ended;
}

function partName({ lfsStoreId, oid, sizeBytes }: IncomingFile): string {
  return `${lfsStoreId}.${oid}.${sizeBytes}.part`;
}

/** Writes the body after the first `offset` bytes of the file, and returns the new size. Once the file is complete, verifies its digest. */
async function writeBody(
  file: string,
  offset: number,
  { oid, sizeBytes }: IncomingFile,
  body: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<number> {
  const hash = createHash("sha256");
  if (offset > 0) for await (const chunk of createReadStream(file, { end: offset - 1, signal })) hash.update(chunk as Uint8Array);
  // The store keeps the mode of the file.
  await using handle = await open(file, offset > 0 ? "r+" : "w", 0o644);
  let received = offset;
  for await (const chunk of abortableChunks(body, signal)) {
    if (received + chunk.length > sizeBytes) {
      throw new CodedError("invalid_argument", "the uploaded file is longer than announced", { oid, sizeBytes });
    }
    await writeAll(handle, chunk, received);
    hash.update(chunk);
    received += chunk.length;
  }
  if (received === sizeBytes && hash.digest("hex") !== oid) {
    throw new CodedError("invalid_argument", "the uploaded content does not match its SHA-256; upload it again", { oid });
  }
  return received;
}

async function* abortableChunks(body: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const chunks = body[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await abortable(chunks.next(), signal).catch((cause: unknown) => {
        signal.throwIfAborted();
        throw CodedError.is(cause) ? cause : new CodedError("cancelled", "the upload was interrupted", {}, { cause });
      });
      if (next.done) return;
      yield next.value;
    }
  } finally {
    // Not awaited: a stalled body may never end.
    void Promise.resolve(chunks.return?.()).catch(() => {});
  }
}

async function writeAll(handle: FileHandle, chunk: Uint8Array, position: number): Promise<void> {
  for (let at = 0; at < chunk.length; ) at += (await handle.write(chunk, at, chunk.length - at, position + at)).bytesWritten;
}

function localError(error: unknown): unknown {
  const errno = errnoOf(error);
  if (CodedError.is(error) || errno === undefined || errno === "ABORT_ERR") return error;
  if (errno === "ENOSPC" || errno === "EDQUOT") return diskFullError(errno);
  return new CodedError("internal", "the node cannot store the upload on its disk", { errno }, { cause: error });
}

function diskFullError(errno: string): CodedError {
  return new CodedError("limit_exceeded", "the node's disk has no space for the upload", { errno }, { retryAfterMs: 10_000 });
}

function ignoreMissing(error: unknown): undefined {
  if (errnoOf(error) !== "ENOENT") throw error;
}
