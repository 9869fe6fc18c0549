import { abortable, type Clock, type MemoryBudget, type MemoryReservation } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { flushPkt, PktReader } from "../protocol/pkt-line.ts";
import { untilAborted } from "../protocol/until-aborted.ts";
import { PushBody } from "./push-body.ts";
import { MessageQueue, pumpProgress } from "./push-progress.ts";
import { type PushOutcome, pushReport } from "./push-report.ts";
import { type PushRequest, readPushRequest } from "./push-request.ts";

export interface ReceivePackLimits {
  /** The commands and options of a push may have this many bytes. Default: 32 MiB. */
  readonly maxCommandBytes: number;
  /** While the server works, the client gets a packet at least this often. Default: 5 s. */
  readonly keepAliveMs: number;
}

interface SessionOptions extends ReceivePackLimits {
  /** The client waits for the response without ending the stream, as over SSH. */
  readonly staysOpen: boolean;
  readonly clock: Clock;
  readonly memory: MemoryBudget;
}

interface Received {
  readonly request: PushRequest;
  readonly body: PushBody;
}

/** Speaks the protocol of `git-receive-pack` for one push. */
export class ReceivePack implements Disposable {
  /** Text for the client. */
  readonly messages = new MessageQueue();
  readonly #options: SessionOptions;
  readonly #signal: AbortSignal;
  readonly #reader: PktReader;
  readonly #memory: MemoryReservation;

  constructor(stream: AsyncIterable<Uint8Array>, options: SessionOptions, signal: AbortSignal) {
    this.#options = options;
    this.#signal = signal;
    this.#reader = new PktReader({ maxBytes: options.maxCommandBytes }, untilAborted(stream, signal));
    this.#memory = options.memory.reserve();
  }

  /** Reads a push up to its pack. Undefined for the empty request by which a client checks that it may push. */
  async read(objectFormat: ObjectFormat): Promise<Received | undefined> {
    const { staysOpen, clock, maxCommandBytes } = this.#options;
    const request = await readPushRequest(this.#reader, objectFormat, this.#memory);
    if (request) return { request, body: new PushBody(this.#reader.rest()[Symbol.asyncIterator](), staysOpen ? { clock } : undefined) };
    if (!staysOpen) await this.#reader.drain(maxCommandBytes);
    return undefined;
  }

  /** Sends the messages until `outcome` resolves, then the report, then the messages until `followUp` resolves. */
  async *respond(
    { request, body }: Received,
    outcome: Promise<PushOutcome>,
    followUp: Promise<unknown> | undefined,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const hasSideBand = request.capabilities.has("side-band-64k");
    // Some clients read nothing before they have sent everything.
    await Promise.race([body.ended, outcome]);
    if (hasSideBand) yield* pumpProgress(outcome, this.messages, this.#options);
    yield* pushReport(request, await outcome);
    const ended = followUp && abortable(followUp, this.#signal);
    if (ended && hasSideBand) yield* pumpProgress(ended, this.messages, this.#options);
    await ended;
    if (hasSideBand) yield flushPkt;
  }

  [Symbol.dispose](): void {
    this.#reader.close();
    this.#memory[Symbol.dispose]();
  }
}
