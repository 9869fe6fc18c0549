import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, type MemoryReservation, nextSlice, Slices } from "../../base/index.ts";
import { type LargeObject, type NewObject, objectIdOf } from "../../git/index.ts";
import type { RepositoryWrite } from "../../repository/index.ts";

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

/** The contents of one commit may have this many bytes in memory. The others wait in a file. */
const maxHeldBytes = 16 * 1024 * 1024;
/** A piece in memory costs about this much besides its bytes. */
const pieceCostBytes = 200;
/** A push takes no more either. */
const maxBytes = 32 * 1024 ** 3;

/** Takes the contents of new files, one after the other. They stay until the write ends. */
export class NewContents implements AsyncDisposable {
  readonly #write: Pick<RepositoryWrite, "base" | "quarantineDir">;
  readonly #maxHeldBytes: number;
  readonly #maxBytes: number;
  readonly #memory: MemoryReservation | undefined;
  readonly #slices = new Slices();
  #bytes = 0;
  #heldBytes = 0;
  #pieces: Uint8Array[] = [];
  /** What `#pieces` need in memory. */
  #pieceBytes = 0;
  /** Where the content in `#file` begins that is being taken. Undefined if it is in memory. */
  #start: number | undefined;
  #file: SpillFile | undefined;

  constructor(
    write: Pick<RepositoryWrite, "base" | "quarantineDir">,
    options: { readonly maxHeldBytes?: number; readonly maxBytes?: number; readonly memory?: MemoryReservation | undefined } = {},
  ) {
    this.#write = write;
    this.#memory = options.memory;
    this.#maxHeldBytes = options.maxHeldBytes ?? maxHeldBytes;
    this.#maxBytes = options.maxBytes ?? maxBytes;
  }

  /** Adds a piece to the content that `finish` will return. Errors: `limit_exceeded` if all contents together are too large. */
  async add(piece: Uint8Array): Promise<void> {
    if (piece.length === 0) return;
    this.#bytes += piece.length;
    if (this.#bytes > this.#maxBytes) {
      throw new CodedError("limit_exceeded", "the files of one commit are too large together", { maxBytes: this.#maxBytes });
    }
    this.#pieces.push(piece);
    this.#pieceBytes += piece.length + pieceCostBytes;
    if (this.#start === undefined && this.#heldBytes + this.#pieceBytes <= this.#maxHeldBytes)
      return this.#memory?.grow(piece.length + pieceCostBytes);
    const file = await this.#openFile();
    this.#start ??= file.sizeBytes;
    for (const bytes of this.#pieces) {
      await file.handle.writeFile(bytes);
      file.sizeBytes += bytes.length;
    }
    this.#pieces = [];
    this.#pieceBytes = 0;
  }

  /** Ends the content, which is empty if nothing was added. */
  async finish(): Promise<NewContent> {
    if (this.#slices.isOver(4 + (this.#pieceBytes >> 10))) await nextSlice();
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
    const object: NewObject = { type: "blob", content: Buffer.concat(this.#pieces) };
    this.#heldBytes += object.content.length;
    this.#pieces = [];
    this.#pieceBytes = 0;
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
