import type { FileHandle } from "node:fs/promises";
import { LRUCache } from "lru-cache";
import { CodedError } from "../../../../base/index.ts";

/** Blocks are large, because each chunk of a response costs a reader about the same. */
export const blockBytes = 1024 * 1024;

/** The maximum number of cached blocks. */
const maxBlocks = 64;
/** The maximum number of blocks in shared memory, which the garbage collector does not account for. */
const maxSharedBuffers = maxBlocks;

/** Blocks of files that several clients read at about the same time, so that each block is read once. */
export class FileBlocks {
  readonly #blocks = new LRUCache<string, Promise<Uint8Array>>({ max: maxBlocks });
  readonly #collected = new FinalizationRegistry<undefined>(() => {
    this.#sharedBuffers--;
  });
  #sharedBuffers = 0;

  get size(): number {
    return this.#blocks.size;
  }

  /** Reads the whole block `index` of a file, which has the number `id`. */
  read(id: number, file: FileHandle, index: number): Promise<Uint8Array> {
    const key = `${id}.${index}`;
    const cached = this.#blocks.get(key);
    if (cached) return cached;
    const block = readFully(file, index * blockBytes, this.#allocate());
    this.#blocks.set(key, block);
    block.catch(() => this.#blocks.delete(key));
    return block;
  }

  /** Evicts the first `count` blocks of a file. */
  evict(id: number, count: number): void {
    for (let index = 0; index < count; index++) this.#blocks.delete(`${id}.${index}`);
  }

  /**
   * Ordinary buffers that live for some seconds make the garbage collector go through the whole heap again and again, which takes more time than
   * sending them. It does not count shared memory, so the number of such blocks is limited here.
   */
  #allocate(): Uint8Array {
    if (this.#sharedBuffers >= maxSharedBuffers) return Buffer.allocUnsafeSlow(blockBytes);
    const memory = new SharedArrayBuffer(blockBytes);
    this.#sharedBuffers++;
    this.#collected.register(memory, undefined);
    return Buffer.from(memory);
  }
}

/** Fills `into` with the bytes of a file from `at` on. Errors: `internal` if there are fewer. */
export async function readFully(file: FileHandle, at: number, into: Uint8Array): Promise<Uint8Array> {
  const { bytesRead } = await file.read(into, 0, into.length, at);
  if (bytesRead < into.length) throw new CodedError("internal", "a cached response is truncated", { at });
  return into;
}
