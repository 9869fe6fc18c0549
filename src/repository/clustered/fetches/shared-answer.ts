import { abortable, CodedError, sharedAbortController } from "../../../base/index.ts";
import { AnswerLog, type AnswerUsage } from "./answer-log.ts";
import { blockBytes } from "./file-blocks.ts";

export interface SharedAnswerDeps {
  /** Computes the answer. It is called once, and its signal aborts when nobody reads any more. */
  readonly compute: (signal: AbortSignal) => AsyncIterable<Uint8Array>;
  readonly usage: AnswerUsage;
  /** Called after each piece that was added. It may move pieces to the disk. */
  readonly onGrown: () => Promise<void>;
  /** Called once, when the answer has ended or nobody reads it any more. */
  readonly onEnd: (outcome: "complete" | "failed" | "abandoned") => void;
}

/** A larger chunk is a part of a pack, so more will follow soon. Smaller ones tell a person about progress. */
const packChunkBytes = 4096;

interface Reader {
  at: number;
}

/**
 * An answer that is computed once for any number of readers, each from its beginning. It is computed as fast as the fastest of them reads, and the
 * others read what is kept.
 */
export class SharedAnswer {
  readonly log: AnswerLog;
  readonly #deps: SharedAnswerDeps;
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #stop = sharedAbortController();
  readonly #readers = new Set<Reader>();
  #step: Promise<void> | undefined;
  #end: "complete" | "failed" | "abandoned" | undefined;
  #failure: unknown;
  #isOpen = true;
  #wasShared = false;
  #onMoved = () => {};

  constructor(deps: SharedAnswerDeps) {
    this.#deps = deps;
    this.log = new AnswerLog(deps.usage);
    this.#source = deps.compute(this.#stop.signal)[Symbol.asyncIterator]();
  }

  /** Whether somebody reads now. */
  get isRead(): boolean {
    return this.#readers.size > 0;
  }

  /** Whether it had more than one reader. */
  get wasShared(): boolean {
    return this.#wasShared;
  }

  /** Yields the answer from its beginning. Not allowed after `close`. Errors: those of the computation, the signal's reason. */
  async *read(signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const reader: Reader = { at: 0 };
    this.#wasShared ||= this.log.endAt > 0 || this.isRead;
    this.#readers.add(reader);
    try {
      for (;;) {
        const piece = await this.log.read(reader.at, this.#readers.size > 1);
        reader.at += piece.length;
        this.#moved();
        if (piece.length > 0) yield piece;
        else if (this.#end === undefined) await abortable(this.#next(), signal);
        else if (reader.at === this.log.endAt) break;
      }
      if (this.#end === "failed") throw this.#failure;
    } finally {
      this.#readers.delete(reader);
      this.#moved();
      if (!this.isRead) this.log.rest();
      if (!this.isRead && this.#end === undefined) this.#abandon();
    }
  }

  /** Takes no further readers, and keeps only what the present ones still need. The fastest of them then waits for the others. */
  close(): void {
    this.#isOpen = false;
    this.#moved();
  }

  #moved(): void {
    if (this.#isOpen) return;
    this.log.forget(this.#slowestAt());
    this.#onMoved();
  }

  #slowestAt(): number {
    let at = this.log.endAt;
    for (const reader of this.#readers) at = Math.min(at, reader.at);
    return at;
  }

  /** Adds the next piece, once for all readers that wait for it. */
  #next(): Promise<void> {
    this.#step ??= this.#grow().finally(() => {
      this.#step = undefined;
    });
    return this.#step;
  }

  async #grow(): Promise<void> {
    while (!this.#isOpen && this.#slowestAt() < this.log.endAt) {
      await new Promise<void>((resolve) => {
        this.#onMoved = resolve;
      });
    }
    const chunks: Uint8Array[] = [];
    let sizeBytes = 0;
    let end: "complete" | "failed" | undefined;
    try {
      for (;;) {
        const { done, value } = await this.#source.next();
        if (done) {
          end = "complete";
          break;
        }
        chunks.push(value);
        sizeBytes += value.length;
        if (this.#readers.size < 2 || value.length < packChunkBytes || sizeBytes + packChunkBytes > blockBytes) break;
      }
    } catch (error) {
      this.#failure = error;
      end = "failed";
    }
    if (sizeBytes > 0) {
      this.log.append(chunks.length === 1 ? (chunks[0] as Uint8Array) : Buffer.concat(chunks, sizeBytes));
      await this.#deps.onGrown();
    }
    if (end) this.#finish(end);
  }

  #abandon(): void {
    this.#finish("abandoned");
    this.#stop.abort(new CodedError("cancelled", "the response has no readers left"));
    void Promise.resolve(this.#source.return?.()).catch(() => {});
  }

  #finish(end: "complete" | "failed" | "abandoned"): void {
    if (this.#end !== undefined) return;
    this.#end = end;
    this.#deps.onEnd(end);
  }
}
