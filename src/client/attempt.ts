import type { Client, ClientDuplexStream, Metadata, ServiceError, StatusObject } from "@grpc/grpc-js";
import { abortable, type Clock, CodedError, linkSignals, readMessages, sharedAbortController, writeMessage } from "../base/index.ts";
import type { ClientMethod } from "./client-method.ts";

const callOver = new CodedError("cancelled", "the call is over");

/**
 * How grpc-js describes calls that no node has begun: the connection was closing. It hides the code of HTTP/2 that says so.
 * On Node 26 a pending write fails first, with that code in its message.
 */
const notBegun = /^(?:Stream refused by server$|Failed to start HTTP\/2 stream with error|Write error: .* NGHTTP2_REFUSED_STREAM$)/;

/**
 * One attempt of a call at one node. It treats every method as a stream in both directions, because all methods look
 * alike on the wire.
 */
export class Attempt implements Disposable {
  /** The response's header, once it has arrived. */
  header: Metadata | undefined;
  /** The response's trailer, once the call has ended. */
  trailer: Metadata | undefined;
  /** True if the call has ended before the node began with it, because the connection was closing. */
  wasNotBegun = false;
  readonly #call: ClientDuplexStream<object, object>;
  readonly #ended: Promise<ServiceError | undefined>;
  #isOver = false;
  #onOver = () => {};
  readonly #answered: Promise<void>;

  constructor(client: Client, method: ClientMethod, metadata: Metadata, deadline: Date) {
    const { path, requestSerialize, responseDeserialize } = method.definition;
    this.#call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata, { deadline });
    let failure: ServiceError | undefined;
    this.#ended = new Promise((resolve) => {
      this.#call.on("error", (error: Error) => {
        failure = error as ServiceError;
      });
      this.#call.once("status", ({ metadata, details }: StatusObject) => {
        this.#isOver = true;
        this.wasNotBegun = notBegun.test(details) && !metadata.get("gitaly-node").length;
        this.trailer = metadata;
        this.#onOver();
        resolve(failure);
      });
    });
    this.#answered = new Promise((resolve) => {
      this.#call.once("metadata", (header: Metadata) => {
        this.header = header;
        resolve();
      });
      this.#call.once("status", () => resolve());
    });
  }

  /** Sends the first message, by which nodes route the call. `last` also ends the request. */
  sendFirst(message: object, last: boolean): void {
    this.#call.write(message);
    if (last) this.#call.end();
  }

  /**
   * Waits until a node accepts the call or the call ends.
   *
   * @returns the failure if the call ended with one. Errors: `deadline_exceeded` after `timeoutMs`, or the signal's
   * reason.
   */
  async accepted(clock: Clock, timeoutMs: number, signal: AbortSignal): Promise<ServiceError | undefined> {
    let onLate = () => {};
    const late = new Promise<never>((_, reject) => {
      onLate = () => reject(new CodedError("deadline_exceeded", "deadline passed", { afterMs: timeoutMs }));
    });
    using _timer = clock.timer(timeoutMs, onLate);
    await abortable(Promise.race([this.#answered, late]), signal);
    return this.header ? undefined : await this.#ended;
  }

  /** Sends the rest of a request stream, then ends it. Stops without an error if the call ends first. */
  async sendRest(messages: AsyncIterator<object>, signal: AbortSignal): Promise<void> {
    const over = sharedAbortController();
    this.#onOver = () => over.abort(callOver);
    if (this.#isOver) this.#onOver();
    using linked = linkSignals(signal, over.signal);
    try {
      for (;;) {
        const { value, done } = await abortable(messages.next(), linked.signal);
        if (done) break;
        await writeMessage(this.#call, value, linked.signal);
      }
      this.#call.end();
    } catch (error) {
      if (!this.#isOver) throw error;
    }
  }

  /** Yields the response messages. Rejects with the `ServiceError` if the call fails. */
  async *messages(signal: AbortSignal): AsyncGenerator<object, void, undefined> {
    yield* readMessages(this.#call, signal);
    const failure = await abortable(this.#ended, signal);
    if (failure) throw failure;
  }

  /** Cancels the call if it still runs. */
  [Symbol.dispose](): void {
    if (!this.#isOver) this.#call.cancel();
  }
}
