const slabBytes = 4096;

/** A FIFO byte buffer. Small chunks are copied into slabs, so that many of them take little more memory than one large chunk. */
export class ByteQueue {
  #chunks: Buffer[] = [];
  /** The last chunk, if it has free space. */
  #slab: Buffer | undefined;
  #slabUsed = 0;
  #sizeBytes = 0;

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  add(chunk: Buffer): void {
    this.#sizeBytes += chunk.length;
    if (chunk.length >= slabBytes) {
      this.#closeSlab();
      this.#chunks.push(chunk);
      return;
    }
    if (!this.#slab || this.#slabUsed + chunk.length > slabBytes) {
      this.#closeSlab();
      this.#slab = Buffer.allocUnsafeSlow(slabBytes);
    }
    chunk.copy(this.#slab, this.#slabUsed);
    this.#slabUsed += chunk.length;
  }

  /** Removes and returns the first chunk. Undefined if the queue is empty. */
  take(): Buffer | undefined {
    if (this.#chunks.length === 0) this.#closeSlab();
    const chunk = this.#chunks.shift();
    this.#sizeBytes -= chunk?.length ?? 0;
    return chunk;
  }

  clear(): void {
    this.#chunks = [];
    this.#slab = undefined;
    this.#slabUsed = 0;
    this.#sizeBytes = 0;
  }

  #closeSlab(): void {
    if (this.#slab) this.#chunks.push(this.#slab.subarray(0, this.#slabUsed));
    this.#slab = undefined;
    this.#slabUsed = 0;
  }
}
