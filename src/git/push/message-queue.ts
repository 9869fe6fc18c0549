/** Side-band messages waiting to be sent. The writer limits their number. */
export class MessageQueue {
  #chunks: Uint8Array[] = [];
  #wake: (() => void) | undefined;

  put(chunk: Uint8Array): void {
    this.#chunks.push(chunk);
    this.#wake?.();
  }

  take(): Uint8Array[] {
    return this.#chunks.splice(0);
  }

  /** Calls `fn` at the next `put`. */
  onPut(fn: (() => void) | undefined): void {
    this.#wake = fn;
  }
}
