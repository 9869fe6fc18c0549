import type { ServerHttp2Stream } from "node:http2";
import {
  abortable,
  type Clock,
  CodedError,
  type MemoryBudget,
  type MemoryReservation,
  nextSlice,
  readMessages,
  runInSlices,
  runSteps,
  Slices,
  startDeadline,
} from "../../base/index.ts";
import { decodeRequest, decompressRequest, type RequestFormat } from "./wire/decode-request.ts";
import { type EncodedMessage, MessageReader } from "./wire/message-reader.ts";

/** A longer message is examined in slices. */
const maxBytesAtOnce = 16 * 1024;

/** The request of a method that takes only one. Dispose it when the call ends. */
export class UnaryRequest implements Disposable {
  readonly #format: RequestFormat;
  readonly #memory: MemoryReservation;
  /** Undefined once the rest of the stream is thrown away. */
  #reader: MessageReader | undefined;
  readonly #onReady: () => void;
  #message: EncodedMessage | undefined;
  #request: object | undefined;
  #failure: unknown;
  /** Stops the decoding of a large message, whose bytes the budget no longer counts after the call. */
  #decoding: AbortController | undefined;

  /** Calls `onReady` once `first` has a result. That never happens if the client disconnects earlier. */
  constructor(stream: ServerHttp2Stream, format: RequestFormat, budget: MemoryBudget, onReady: () => void) {
    this.#memory = budget.reserve();
    this.#format = format;
    this.#reader = new MessageReader(format.maxBytes);
    this.#onReady = onReady;
    stream.on("data", (chunk: Buffer) => this.#read(chunk));
    stream.on("end", () => this.#decode());
  }

  /** Throws if the request is not valid. */
  first(): object {
    if (this.#request === undefined) throw this.#failure;
    return this.#request;
  }

  /** The client may keep the stream open after the call, so nothing that it has sent stays referenced. */
  [Symbol.dispose](): void {
    this.#reader = undefined;
    this.#message = undefined;
    this.#decoding?.abort(new CodedError("cancelled", "the call has ended"));
    this.#memory[Symbol.dispose]();
  }

  #read(chunk: Buffer): void {
    if (!this.#reader) return;
    try {
      this.#memory.grow(chunk.length);
      this.#reader.push(chunk);
      this.#message ??= this.#reader.next();
      if (this.#message && this.#reader.hasRemainder) throw new CodedError("protocol_error", "the method takes one request message only");
    } catch (error) {
      this.#fail(error);
    }
  }

  #decode(): void {
    if (!this.#reader) return;
    if (!this.#message) this.#fail(new CodedError("protocol_error", "the call has no whole request message"));
    else if (!this.#message.isCompressed) this.#accept(this.#message.bytes);
    else {
      decompressRequest(this.#message.bytes, this.#format, this.#memory).then(
        (plain) => this.#accept(plain),
        (error: unknown) => this.#fail(error),
      );
    }
  }

  #accept(bytes: Buffer): void {
    if (!this.#reader) return;
    const steps = decodeRequest(bytes, this.#format, this.#memory);
    if (bytes.length > maxBytesAtOnce) {
      this.#decoding = new AbortController();
      runInSlices(steps, this.#decoding.signal).then(
        (request) => {
          this.#request = request;
          this.#onReady();
        },
        (error: unknown) => this.#fail(error),
      );
      return;
    }
    try {
      this.#request = runSteps(steps);
    } catch (error) {
      this.#failure = error;
    }
    this.#onReady();
  }

  #fail(error: unknown): void {
    this.#failure = error;
    this[Symbol.dispose]();
    this.#onReady();
  }
}

interface StreamDeps {
  /** The client may take this long to send the first message. */
  readonly firstMessageMs: number;
  readonly clock: Clock;
  readonly memory: MemoryBudget;
}

/** The requests of a method that takes any number. Dispose it when the call ends. */
export class RequestStream implements Disposable {
  readonly #budget: MemoryBudget;
  /** Handlers keep the first message. Those that gather later ones reserve memory for them by themselves. */
  readonly #firstMemory: MemoryReservation;
  /** That of the message that is being read or handled. */
  #memory: MemoryReservation;
  #isDisposed = false;
  readonly #messages: AsyncGenerator<object>;
  readonly #readFirst: () => Promise<object | undefined>;
  #first: Promise<object | undefined> | undefined;

  constructor(stream: ServerHttp2Stream, format: RequestFormat, { firstMessageMs, clock, memory }: StreamDeps, signal: AbortSignal) {
    this.#budget = memory;
    this.#firstMemory = memory.reserve();
    this.#memory = this.#firstMemory;
    const messages = this.#decoded(stream, format, signal);
    this.#messages = messages;
    this.#readFirst = async () => {
      using deadline = startDeadline(clock, firstMessageMs, signal);
      const { value } = await abortable(messages.next(), deadline.signal);
      return value ?? undefined;
    };
  }

  /** Undefined if the client closes its side without sending any. Rejects if the request is not valid. */
  first(): Promise<object | undefined> {
    this.#first ??= this.#readFirst();
    return this.#first;
  }

  /** The messages after the first. */
  rest(): AsyncIterable<object> {
    return this.#messages;
  }

  async *all(): AsyncGenerator<object> {
    const message = await this.first();
    if (message === undefined) return;
    yield message;
    yield* this.#messages;
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    this.#firstMemory[Symbol.dispose]();
    this.#memory[Symbol.dispose]();
  }

  /** A reader that outlives its call must neither reserve memory nor take the request for complete. */
  #checkOpen(): void {
    if (this.#isDisposed) throw new CodedError("cancelled", "the call has ended");
  }

  async *#decoded(stream: ServerHttp2Stream, format: RequestFormat, signal: AbortSignal): AsyncGenerator<object> {
    const reader = new MessageReader(format.maxBytes);
    const slices = new Slices();
    for await (const chunk of readMessages(stream, signal) as AsyncIterable<Buffer>) {
      this.#checkOpen();
      this.#memory.grow(chunk.length);
      reader.push(chunk);
      for (let message = reader.next(); message; message = reader.next()) {
        const bytes = message.isCompressed ? await decompressRequest(message.bytes, format, this.#memory) : message.bytes;
        yield await runInSlices(decodeRequest(bytes, format, this.#memory), signal);
        if (this.#memory === this.#firstMemory) this.#memory.shrink(reader.restBytes);
        else this.#memory[Symbol.dispose]();
        // A chunk can hold a million messages.
        if (slices.isOver(4 + (bytes.length >> 8))) await nextSlice();
        this.#checkOpen();
        this.#memory = this.#budget.reserve();
        this.#memory.grow(reader.restBytes);
      }
    }
    if (reader.hasRemainder) throw new CodedError("protocol_error", "the call ends within a request message");
  }
}
