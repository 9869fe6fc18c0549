import { createHash } from "node:crypto";
import { abortable, type Clock, CodedError, startDeadline } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { parseWholePack, type WholePack } from "./join-packs.ts";

/** A small pack that takes longer to arrive is not buffered whole. */
const readAheadTimeoutMs = 500;

/** The body of a push after its commands. It can be read once. */
export class PushBody implements AsyncIterator<Uint8Array> {
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #staysOpen: { readonly clock: Clock } | undefined;
  /** A read of the source whose result has not been consumed yet. */
  #pending: Promise<IteratorResult<Uint8Array>> | undefined;
  #peeked: Buffer | undefined;
  #onEnd = () => {};
  #isEnded = false;
  /** Resolves when the client has sent everything. */
  readonly ended = new Promise<void>((resolve) => {
    this.#onEnd = resolve;
  });

  /** With `staysOpen`, the client sends nothing after its pack, but does not end the stream either. */
  constructor(source: AsyncIterator<Uint8Array>, staysOpen?: { readonly clock: Clock }) {
    this.#staysOpen = staysOpen;
    this.#source = source;
  }

  async next(): Promise<IteratorResult<Uint8Array>> {
    if (this.#peeked) {
      const value = this.#peeked;
      this.#peeked = undefined;
      return { done: false, value };
    }
    if (this.#isEnded) return { done: true, value: undefined };
    const result = await this.#read();
    this.#pending = undefined;
    if (result.done) this.#end();
    return result;
  }

  #read(): Promise<IteratorResult<Uint8Array>> {
    this.#pending ??= this.#source.next();
    return this.#pending;
  }

  #end(): void {
    this.#isEnded = true;
    this.#onEnd();
  }

  /** The number of objects in the pack's header. Leaves the header in the body. Undefined if there is no pack. */
  async packObjectCount(): Promise<number | undefined> {
    const header = await this.#peek(12);
    if (header.length < 12 || header.toString("latin1", 0, 4) !== "PACK") return undefined;
    return header.readUInt32BE(8);
  }

  /** Reads a pack without objects. Returns whether its checksum is right. */
  async takeEmptyPack(objectFormat: ObjectFormat): Promise<boolean> {
    const pack = await this.#peek(12 + checksumBytes(objectFormat));
    await this.drain(0);
    const checksum = createHash(objectFormat).update(pack.subarray(0, 12)).digest();
    return checksum.equals(pack.subarray(12));
  }

  /** Reads and discards what follows the pack, or what is left of it if git did not take it all. Errors: `limit_exceeded`; those of the source. */
  async drain(maxBytes: number): Promise<void> {
    this.#peeked = undefined;
    if (this.#staysOpen) return this.#end();
    let drainedBytes = 0;
    for (let result = await this.next(); !result.done; result = await this.next()) {
      drainedBytes += result.value.length;
      if (drainedBytes > maxBytes) throw new CodedError("limit_exceeded", "the push has too much data after its pack", { maxBytes });
    }
  }

  /** The rest of the body, if it is an undamaged pack of at most `maxBytes` that arrives in time. It stays in the body. */
  async peekWholePack(maxBytes: number, objectFormat: ObjectFormat): Promise<WholePack | undefined> {
    const rest = await (this.#staysOpen ? this.#peekPack(maxBytes + 1, objectFormat, this.#staysOpen.clock) : this.#peek(maxBytes + 1));
    return rest.length <= maxBytes ? parseWholePack(rest, objectFormat) : undefined;
  }

  /**
   * Peeks up to the pack's trailing checksum, or at least `maxBytes`. A client that has sent a damaged pack waits for the response, so this
   * has a short timeout.
   */
  async #peekPack(maxBytes: number, objectFormat: ObjectFormat, clock: Clock): Promise<Buffer> {
    const hash = createHash(objectFormat);
    const chunks: Uint8Array[] = [];
    // The last bytes, which may be the checksum.
    let tail: Buffer = Buffer.alloc(0);
    using deadline = startDeadline(clock, readAheadTimeoutMs);
    for (let length = 0; length < maxBytes; length += chunks.at(-1)?.length ?? 0) {
      if (!this.#peeked && !this.#isEnded) await abortable(this.#read(), deadline.signal).catch(() => {});
      if (deadline.signal.aborted) break;
      const result = await this.next();
      if (result.done) break;
      chunks.push(result.value);
      const unhashed = Buffer.concat([tail, result.value]);
      tail = unhashed.subarray(-checksumBytes(objectFormat));
      hash.update(unhashed.subarray(0, unhashed.length - tail.length));
      if (hash.copy().digest().equals(tail)) {
        this.#end();
        break;
      }
    }
    this.#peeked = Buffer.concat(chunks);
    return this.#peeked;
  }

  /** At least `bytes` bytes, or all that are left. They stay in the body. */
  async #peek(bytes: number): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for (let length = 0; length < bytes; length += chunks.at(-1)?.length ?? 0) {
      const result = await this.next();
      if (result.done) break;
      chunks.push(result.value);
    }
    this.#peeked = Buffer.concat(chunks);
    return this.#peeked;
  }
}

function checksumBytes(objectFormat: ObjectFormat): number {
  return objectFormat === "sha1" ? 20 : 32;
}
