import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, type MemoryReservation, nextSlice, Slices } from "../../../base/index.ts";
import { type LargeObject, type NewObject, objectIdOf } from "../../../git/index.ts";
import type { RepositoryWrite } from "../../../repository/index.ts";

/** The content of a file that is not in the repository yet. */
export interface NewContent {
  readonly oid: string;
  readonly object: NewObject | LargeObject;
}

interface SpillFile {
  readonly path: string;
  readonly handle: FileHandle;
  sizeBytes: number;
}

/** Memory budget for the contents of one commit. The rest spills to a file. */
const maxBufferedBytes = 16 * 1024 * 1024;
/** Approximate memory overhead of a chunk. */
const chunkOverheadBytes = 200;
/** The same limit as for a push. */
const maxBytes = 32 * 1024 ** 3;

/** Collects the contents of new files, one after the other. They stay available until the write ends. */
export class NewContents implements AsyncDisposable {
  readonly #write: Pick<RepositoryWrite, "base" | "quarantineDir">;
  readonly #maxBufferedBytes: number;
  readonly #maxBytes: number;
  readonly #memory: MemoryReservation | undefined;
  readonly #slices = new Slices();
  #bytes = 0;
  #bufferedBytes = 0;
  #chunks: Uint8Array[] = [];
  /** Memory used by `#chunks`. */
  #chunkBytes = 0;
  /** The offset of the current content in `#file`. Undefined if it is in memory. */
  #start: number | undefined;
  #file: SpillFile | undefined;

  constructor(
    write: Pick<RepositoryWrite, "base" | "quarantineDir">,
    options: { readonly maxHeldBytes?: number; readonly maxBytes?: number; readonly memory?: MemoryReservation | undefined } = {},
  ) {
    this.#write = write;
    this.#memory = options.memory;
    this.#maxBufferedBytes = options.maxHeldBytes ?? maxBufferedBytes;
    this.#maxBytes = options.maxBytes ?? maxBytes;
  }

  /** Appends a chunk to the current content. Errors: `limit_exceeded` if all contents together are too large. */
  async add(piece: Uint8Array): Promise<void> {
    if (piece.length === 0) return;
    this.#bytes += piece.length;
    if (this.#bytes > this.#maxBytes) {
      throw new CodedError("limit_exceeded", "the files of one commit are too large together", { maxBytes: this.#maxBytes });
    }
    this.#chunks.push(piece);
    this.#chunkBytes += piece.length + chunkOverheadBytes;
    if (this.#start === undefined && this.#bufferedBytes + this.#chunkBytes <= this.#maxBufferedBytes)
      return this.#memory?.grow(piece.length + chunkOverheadBytes);
    const file = await this.#openFile();
    this.#start ??= file.sizeBytes;
    for (const bytes of this.#chunks) {
      await file.handle.writeFile(bytes);
      file.sizeBytes += bytes.length;
    }
    this.#chunks = [];
    this.#chunkBytes = 0;
  }

  /** Completes the current content, which is empty if nothing was added. */
  async finish(): Promise<NewContent> {
    if (this.#slices.isOver(4 + (this.#chunkBytes >> 10))) await nextSlice();
    const { objectFormat } = this.#write.base;
    const start = this.#start;
    if (start !== undefined && this.#file) {
      this.#start = undefined;
      const { path, sizeBytes: end } = this.#file;
      const sizeBytes = end - start;
      const read = (): AsyncIterable<Uint8Array> => createReadStream(path, { start, end: end - 1 });
      const hash = createHash(objectFormat).update(`blob ${sizeBytes}\0`);
      for await (const chunk of read()) hash.update(chunk);
      return { oid: hash.digest("hex"), object: { type: "blob", sizeBytes, read } };
    }
    const object: NewObject = { type: "blob", content: Buffer.concat(this.#chunks) };
    this.#bufferedBytes += object.content.length;
    this.#chunks = [];
    this.#chunkBytes = 0;
    return { oid: objectIdOf(object, objectFormat), object };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#file?.handle.close();
  }

  async #openFile(): Promise<SpillFile> {
    if (this.#file) return this.#file;
    const path = join(await this.#write.quarantineDir(), "new-contents");
    this.#file = { path, handle: await open(path, "wx", 0o600), sizeBytes: 0 };
    return this.#file;
  }
}
