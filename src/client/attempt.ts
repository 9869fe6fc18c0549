import type { Client, ClientDuplexStream, Metadata, ServiceError, StatusObject } from "@grpc/grpc-js";
import { abortable, type Clock, CodedError, linkSignals, readMessages, sharedAbortController, writeMessage } from "../base/index.ts";
import type { ClientMethod } from "./client-method.ts";

const callOver = new CodedError("cancelled", "the call is over");

/**
 * The status details that grpc-js gives a call that no node started because the connection was closing. It hides the HTTP/2 error code
 * (REFUSED_STREAM). On Node 26 a pending write fails first, with that code in its message.
 */
const refusedStreamPattern =
  /^(?:Stream refused by server$|Failed to start HTTP\/2 stream with error|Write error: .* NGHTTP2_REFUSED_STREAM$)/;

/** One attempt of a call on one node. It treats every method as a bidirectional stream, because all methods look alike on the wire. */
export class Attempt implements Disposable {
  /** The response's header, once it has arrived. */
  header: Metadata | undefined;
  /** The response's trailer, once the call has ended. */
  trailer: Metadata | undefined;
  /** True if the call ended before the node started it, because the connection was closing. */
  wasNotStarted = false;
  readonly #call: ClientDuplexStream<object, object>;
  readonly #ended: Promise<ServiceError | undefined>;
  #isDone = false;
  #onDone = () => {};
  readonly #responded: Promise<void>;

  constructor(client: Client, method: ClientMethod, metadata: Metadata, deadline: Date) {
    const { path, requestSerialize, responseDeserialize } = method.definition;
    this.#call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata, { deadline });
    let failure: ServiceError | undefined;
    this.#ended = new Promise((resolve) => {
      this.#call.on("error", (error: Error) => {
        failure = error as ServiceError;
      });
      this.#call.once("status", ({ metadata, details }: StatusObject) => {
        this.#isDone = true;
        this.wasNotStarted = refusedStreamPattern.test(details) && !metadata.get("gitaly-node").length;
        this.trailer = metadata;
        this.#onDone();
        resolve(failure);
      });
    });
    this.#responded = new Promise((resolve) => {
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
    let onTimeout = () => {};
    const timeout = new Promise<never>((_, reject) => {
      onTimeout = () => reject(new CodedError("deadline_exceeded", "deadline passed", { afterMs: timeoutMs }));
    });
    using _timer = clock.timer(timeoutMs, onTimeout);
    await abortable(Promise.race([this.#responded, timeout]), signal);
    return this.header ? undefined : await this.#ended;
  }

  /** Sends the rest of a request stream, then ends it. Stops without an error if the call ends first. */
  async sendRest(messages: AsyncIterator<object>, signal: AbortSignal): Promise<void> {
    const finished = sharedAbortController();
    this.#onDone = () => finished.abort(callOver);
    if (this.#isDone) this.#onDone();
    using linked = linkSignals(signal, finished.signal);
    try {
      for (;;) {
        const { value, done } = await abortable(messages.next(), linked.signal);
        if (done) break;
        await writeMessage(this.#call, value, linked.signal);
      }
      this.#call.end();
    } catch (error) {
      if (!this.#isDone) throw error;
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
    if (!this.#isDone) this.#call.cancel();
  }
}
