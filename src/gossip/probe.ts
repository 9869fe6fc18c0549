import { type Clock, type Random, sharedAbortController } from "../base/index.ts";
import type { Acks } from "./acks.ts";
import type { GossipAddress } from "./address.ts";
import type { Awareness } from "./awareness.ts";
import type { IndirectPingMessage, PacketMessage, Source } from "./codec/message.ts";
import type { GossipMetrics } from "./gossip-metrics.ts";
import type { NodeRecord } from "./node-record.ts";
import type { StreamAnswer } from "./push-pull.ts";

export interface ProbeOptions {
  readonly name: string;
  readonly probeIntervalMs: number;
  readonly probeTimeoutMs: number;
  readonly indirectChecks: number;
  readonly streamProbes: boolean;
  readonly crashProof: boolean;
}

export interface ProbeDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly acks: Acks;
  readonly awareness: Awareness;
  readonly metrics: GossipMetrics;
  /** Returns up to `count` different random nodes that `accept` accepts. */
  readonly sample: (count: number, accept: (node: NodeRecord) => boolean) => readonly NodeRecord[];
  readonly source: () => Source;
  readonly send: (to: GossipAddress, messages: readonly PacketMessage[], versions?: Uint8Array) => void;
  /** Pings the node over TCP until the signal aborts. Never rejects. */
  readonly streamPing: (node: NodeRecord, signal: AbortSignal) => Promise<StreamAnswer>;
  readonly afterPoll: (fn: () => void) => void;
  readonly onFailed: (node: NodeRecord) => void;
  /** Called when the node's port refused TCP connections of this member and of a helper. */
  readonly onRefused: (node: NodeRecord) => void;
  readonly onAnsweredOverStream: (node: NodeRecord) => void;
  /** Called when the node itself acknowledged the ping before others were asked. */
  readonly onDirectAck: (node: NodeRecord, roundTripMs: number, payload: Uint8Array | null) => void;
}

/** First protocol version whose members answer a failed indirect probe with a nack. */
const nackVersion = 4;
/** First protocol version whose members answer pings over TCP. */
const streamPingVersion = 3;

/** Probes one member: first directly, then through helpers and over TCP. */
export class Probe implements Disposable {
  readonly #target: NodeRecord;
  readonly #options: ProbeOptions;
  readonly #deps: ProbeDeps;
  readonly #onEnd: (isRefusedAlive: boolean) => void;
  readonly #seqNos: number[] = [];
  readonly #startedMs: number;
  readonly #intervalMs: number;
  #stream: AbortController | undefined;
  #timers: Disposable[] = [];
  #ended = false;
  #othersAsked = false;
  #streamAnswer: StreamAnswer = "silent";
  #helpers: readonly NodeRecord[] = [];
  #nacksExpected = 0;
  #nacks = 0;
  #proofsAwaited = 0;

  constructor(target: NodeRecord, options: ProbeOptions, deps: ProbeDeps, onEnd: (isRefusedAlive: boolean) => void) {
    this.#target = target;
    this.#options = options;
    this.#deps = deps;
    this.#onEnd = onEnd;
    this.#startedMs = deps.clock.monotonic();
    this.#intervalMs = deps.awareness.scale(options.probeIntervalMs);
    const seqNo = this.#expect(() => this.#onNack());
    const ping: PacketMessage = { type: "ping", seqNo, node: target.name, source: deps.source() };
    const { name: node, incarnation } = target;
    // The accusation goes with the ping, so that a suspect can refute it at once.
    const messages: PacketMessage[] =
      target.state === "suspect" ? [ping, { type: "suspect", node, incarnation, from: options.name }] : [ping];
    this.#timers.push(
      deps.clock.timer(options.probeTimeoutMs, () => this.#askOthers(seqNo)),
      deps.clock.timer(this.#intervalMs, () => this.#expire(this.#startedMs + this.#intervalMs, false)),
    );
    deps.send(target, messages, target.versions);
  }

  [Symbol.dispose](): void {
    this.#ended = true;
    this.#stream?.abort();
    for (const seqNo of this.#seqNos) this.#deps.acks.forget(seqNo);
    for (const timer of this.#timers) timer[Symbol.dispose]();
  }

  #expect(onNack: (refused: boolean) => void): number {
    const seqNo = this.#deps.acks.expect({ onAck: (payload) => this.#onAck(payload), onNack });
    this.#seqNos.push(seqNo);
    return seqNo;
  }

  #onAck(payload: Uint8Array | null): void {
    if (this.#ended) return;
    const roundTripMs = this.#deps.clock.monotonic() - this.#startedMs;
    this.#succeed("direct");
    // After helpers were asked, the acknowledgement may be one that a helper forwarded.
    if (!this.#othersAsked) this.#deps.onDirectAck(this.#target, roundTripMs, payload);
  }

  #askOthers(seqNo: number): void {
    this.#othersAsked = true;
    const target = this.#target;
    const { streamProbes, indirectChecks, name: self } = this.#options;
    this.#helpers = this.#deps.sample(indirectChecks, ({ name, state }) => state === "alive" && name !== target.name && name !== self);
    for (const helper of this.#helpers) {
      const nack = (helper.versions[1] ?? 0) >= nackVersion;
      if (nack) this.#nacksExpected++;
      this.#ask(helper, seqNo, { nack });
    }
    if (!streamProbes || (target.versions[1] ?? 0) < streamPingVersion) return;
    this.#stream = sharedAbortController();
    void this.#deps.streamPing(target, this.#stream.signal).then((answer) => this.#onStreamAnswer(answer));
  }

  #ask(helper: NodeRecord, seqNo: number, kind: Pick<IndirectPingMessage, "nack" | "stream">): void {
    const { address, port, name: node } = this.#target;
    const request: PacketMessage = { type: "indirectPing", seqNo, target: address, port, node, source: this.#deps.source(), ...kind };
    this.#deps.send(helper, [request], helper.versions);
  }

  #onStreamAnswer(answer: StreamAnswer) {
    this.#streamAnswer = answer;
    if (this.#ended || answer !== "refused") return;
    if (this.#options.crashProof) this.#askForProof();
    this.#concludeEarly();
  }

  /** Asks the helpers to try TCP as well. A single refusal may be caused by this member's network path; a second one proves the crash. */
  #askForProof(): void {
    const seqNo = this.#expect((refused) => {
      this.#proofsAwaited--;
      if (refused) this.#concludeRefused();
      else this.#concludeEarly();
    });
    this.#proofsAwaited = this.#helpers.length;
    for (const helper of this.#helpers) this.#ask(helper, seqNo, { nack: true, stream: true });
  }

  #onNack(): void {
    this.#nacks++;
    this.#concludeEarly();
  }

  /** Ends the probe early if the target refused this member's TCP connection and every helper sent a nack: no answer can come any more. */
  #concludeEarly(): void {
    const isOver = this.#helpers.length > 0 && this.#nacks >= this.#helpers.length && this.#proofsAwaited <= 0;
    if (!this.#ended && this.#streamAnswer === "refused" && isOver) this.#conclude();
  }

  /**
   * Handles the end of the interval. Packets that have arrived but were not read yet still count. If the timer fired late, this process
   * stalled, and the target gets another probe timeout to answer.
   */
  #expire(dueMs: number, extended: boolean): void {
    const { afterPoll, awareness, clock } = this.#deps;
    const lateMs = clock.monotonic() - dueMs;
    afterPoll(() => {
      if (this.#ended) return;
      const extraMs = this.#options.probeTimeoutMs;
      if (lateMs <= extraMs / 2 || extended) return this.#conclude();
      awareness.add(1);
      this.#timers.push(clock.timer(extraMs, () => this.#expire(clock.monotonic(), true)));
    });
  }

  #conclude() {
    if (this.#streamAnswer === "answered") return this.#succeed("stream");
    // Missing nacks mean that the helpers do not hear this node, which lowers its own health. Datagrams may be duplicated, hence the `max`.
    this.#deps.awareness.add(this.#nacksExpected > 0 ? Math.max(0, this.#nacksExpected - this.#nacks) : 1);
    this.#deps.metrics.probes.add(1, { result: "failed" });
    this.#end(false);
    this.#deps.onFailed(this.#target);
  }

  #concludeRefused(): void {
    if (this.#ended) return;
    this.#deps.metrics.probes.add(1, { result: "refused" });
    this.#end(true);
    this.#deps.onRefused(this.#target);
  }

  #succeed(how: "direct" | "stream"): void {
    if (this.#ended) return;
    this.#deps.awareness.add(-1);
    this.#deps.metrics.probes.add(1, { result: how });
    this.#end(this.#streamAnswer === "refused");
    if (how === "stream") this.#deps.onAnsweredOverStream(this.#target);
  }

  /** `isRefusedAlive` means that the target refuses TCP connections although it is not proven dead. */
  #end(isRefusedAlive: boolean): void {
    this[Symbol.dispose]();
    this.#onEnd(isRefusedAlive);
  }
}
