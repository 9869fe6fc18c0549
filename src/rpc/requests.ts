import type { ServerHttp2Stream } from "node:http2";
import { abortable, type Clock, CodedError, readMessages, startDeadline } from "../base/index.ts";
import { decompress } from "./wire/decompress.ts";
import { type EncodedMessage, MessageReader } from "./wire/message-reader.ts";

/** How the messages of a method's requests are read. */
export interface RequestFormat {
  readonly decode: (bytes: Uint8Array) => object;
  /** The header `grpc-encoding`. */
  readonly encoding: string | undefined;
  readonly maxBytes: number;
}

/** The request of a method that takes only one. */
export class OneRequest {
  readonly #format: RequestFormat;
  readonly #reader: MessageReader;
  readonly #onReady: () => void;
  #message: EncodedMessage | undefined;
  #request: object | undefined;
  #failure: unknown;

  /** Calls `onReady` when `first` has an answer. That never happens if the client goes away before. */
  constructor(stream: ServerHttp2Stream, format: RequestFormat, onReady: () => void) {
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

  #read(chunk: Buffer): void {
    // Whatever a client sends after a failure is thrown away.
    if (this.#failure !== undefined) return;
    try {
      this.#reader.push(chunk);
      this.#message ??= this.#reader.next();
      if (this.#message && this.#reader.hasRest) throw new CodedError("protocol_error", "the method takes one request message only");
    } catch (error) {
      this.#fail(error);
    }
  }

  #decode(): void {
    if (this.#failure !== undefined) return;
    const { encoding, maxBytes } = this.#format;
    if (!this.#message) this.#fail(new CodedError("protocol_error", "the call has no whole request message"));
    else if (!this.#message.isCompressed) this.#take(this.#message.bytes);
    else {
      decompress(this.#message.bytes, encoding, maxBytes).then(
        (plain) => this.#take(plain),
        (error: unknown) => this.#fail(error),
      );
    }
  }

  #take(bytes: Buffer): void {
    try {
      this.#request = decoded(bytes, this.#format);
    } catch (error) {
      this.#failure = error;
    }
    this.#onReady();
  }

  #fail(error: unknown): void {
    this.#failure = error;
    this.#onReady();
  }
}

/** The requests of a method that takes any number. */
export class RequestStream {
  readonly #messages: AsyncGenerator<object>;
  readonly #readFirst: () => Promise<object | undefined>;
  #first: Promise<object | undefined> | undefined;

  /** The client may take `firstMessageMs` to send the first message. */
  constructor(stream: ServerHttp2Stream, format: RequestFormat, firstMessageMs: number, clock: Clock, signal: AbortSignal) {
    const messages = decodedMessages(stream, format, signal);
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
}

async function* decodedMessages(stream: ServerHttp2Stream, format: RequestFormat, signal: AbortSignal): AsyncGenerator<object> {
  const reader = new MessageReader(format.maxBytes);
  for await (const chunk of readMessages(stream, signal)) {
    reader.push(chunk as Buffer);
    for (let message = reader.next(); message; message = reader.next()) {
      const { isCompressed, bytes } = message;
      yield decoded(isCompressed ? await decompress(bytes, format.encoding, format.maxBytes) : bytes, format);
    }
  }
  if (reader.hasRest) throw new CodedError("protocol_error", "the call ends within a request message");
}

function decoded(bytes: Buffer, { decode }: RequestFormat): object {
  try {
    return decode(bytes);
  } catch (cause) {
    throw new CodedError("protocol_error", "the request message cannot be decoded", {}, { cause });
  }
}
