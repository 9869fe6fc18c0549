import { Duplex } from "node:stream";
import { type Client, connectivityState, Metadata, status } from "@grpc/grpc-js";
import { type Clock, CodedError, type Random, sharedAbortController } from "../../../src/base/index.ts";
import type { SimNetwork } from "../../support/gossip/sim-network.ts";
import type { RoutingNode } from "./routing-node.ts";

export interface SimConnectionDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: SimNetwork;
  /** The host of the client. */
  readonly from: string;
  /** The running node on a host. */
  readonly nodeOn: (host: string) => RoutingNode | undefined;
}

/** A client notices after this long that its peer has gone silent: two keepalive periods. */
const lostAfterMs = 40_000;
const lost = () => new CodedError("node_unavailable", "the connection is lost");

/** Stands for grpc-js's connection to one node, in virtual time. */
export class SimConnection {
  readonly #host: string;
  readonly #deps: SimConnectionDeps;
  #state = connectivityState.IDLE;
  #node: RoutingNode | undefined;
  readonly #watchers = new Set<() => void>();

  constructor(url: string, deps: SimConnectionDeps) {
    this.#host = new URL(url.replace("grpc:", "http:")).hostname;
    this.#deps = deps;
  }

  /** The connection as the client takes it, which uses no other methods. */
  get client(): Client {
    return this as unknown as Client;
  }

  getChannel(): this {
    return this;
  }

  close(): void {}

  getConnectivityState(connects: boolean): connectivityState {
    if (this.#state === connectivityState.READY && !this.#node?.runs) this.#state = connectivityState.IDLE;
    if (connects && this.#state === connectivityState.IDLE) {
      this.#state = connectivityState.CONNECTING;
      void this.#connect();
    }
    return this.#state;
  }

  watchConnectivityState(seen: connectivityState, deadline: number, callback: (error?: Error) => void): void {
    if (this.#state !== seen) {
      callback();
      return;
    }
    const { clock } = this.#deps;
    const timer = clock.timer(deadline - clock.now(), () => {
      this.#watchers.delete(notice);
      callback(new Error("deadline"));
    });
    const notice = () => {
      timer[Symbol.dispose]();
      callback();
    };
    this.#watchers.add(notice);
  }

  async #connect(): Promise<void> {
    const { clock, network, from, nodeOn } = this.#deps;
    for (;;) {
      await this.#sleep(1);
      const answer = network.answerOf(from, this.#host);
      if (answer === "silence") {
        await clock.sleep(500, sharedAbortController().signal);
        continue;
      }
      this.#node = nodeOn(this.#host);
      this.#state = answer === "an answer" && this.#node ? connectivityState.READY : connectivityState.TRANSIENT_FAILURE;
      for (const notice of this.#watchers) notice();
      this.#watchers.clear();
      return;
    }
  }

  /** One call. Like grpc-js, it reports a failure before the status. */
  makeBidiStreamRequest(
    path: string,
    _serialize: unknown,
    deserialize: (bytes: Buffer) => object,
    metadata: Metadata,
  ): Duplex & { cancel(): void } {
    const cancelled = sharedAbortController();
    const call = new Duplex({
      objectMode: true,
      read: () => {},
      write: (message: object, _encoding, done) => {
        done();
        void this.#run(path, message, metadata, cancelled.signal, (event, value) => {
          if (event === "message") call.push(deserialize(value as Buffer));
          else if (event === "metadata") call.emit("metadata", value);
          else {
            call.push(null);
            const result = value as { code: status };
            if (result.code !== status.OK) call.emit("error", Object.assign(new Error("failed"), value));
            call.emit("status", value);
          }
        });
      },
    });
    return Object.assign(call, { cancel: () => cancelled.abort(new CodedError("cancelled", "the client cancelled")) });
  }

  async #run(
    path: string,
    message: object,
    metadata: Metadata,
    signal: AbortSignal,
    tell: (event: "message" | "metadata" | "status", value: object) => void,
  ): Promise<void> {
    const node = this.#node as RoutingNode;
    try {
      await this.#travel(node, signal);
      const answer = node.serve(path, message, metadata, signal);
      for (;;) {
        const step = await this.#next(node, answer, signal);
        await this.#travel(node, signal);
        if (step.done) return;
        tell(step.value.event, step.value.value);
      }
    } catch (error) {
      const code = signal.aborted ? status.CANCELLED : status.UNAVAILABLE;
      tell("status", { code, details: String(error), metadata: new Metadata() });
    }
  }

  /** The next part of an answer. Rejects if the node ends before it comes. */
  async #next<T>(node: RoutingNode, answer: AsyncIterator<T>, signal: AbortSignal): Promise<IteratorResult<T>> {
    const next = answer.next();
    next.catch(() => {});
    for (;;) {
      const step = await Promise.race([next, this.#sleep(1000).then(() => undefined)]);
      if (step) return step;
      if (!node.runs || signal.aborted) throw lost();
    }
  }

  /** Takes the time that data needs from one side to the other. Rejects if the node has ended, or is silent for too long. */
  async #travel(node: RoutingNode, signal: AbortSignal): Promise<void> {
    const { clock, network, from } = this.#deps;
    const endMs = clock.monotonic() + lostAfterMs;
    await this.#sleep(1);
    while (node.runs && network.answerOf(from, this.#host) === "silence") {
      signal.throwIfAborted();
      if (clock.monotonic() > endMs) throw lost();
      await this.#sleep(500);
    }
    if (!node.runs) throw lost();
  }

  async #sleep(maxMs: number): Promise<void> {
    const { clock, random } = this.#deps;
    await clock.sleep(maxMs * (0.5 + random.float() / 2), sharedAbortController().signal);
  }
}
