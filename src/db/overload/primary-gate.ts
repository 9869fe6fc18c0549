import { type Clock, offAbort, onAbort, type Random } from "../../base/index.ts";
import type { Counter, Metrics } from "../../observability/index.ts";
import { FallbackBudget } from "./fallback-budget.ts";
import { type OverloadOptions, readSlots } from "./overload-options.ts";
import { Permit } from "./permit.ts";
import { PrimaryShedError, type ShedReason } from "./primary-shed-error.ts";

/**
 * Why a read runs on the primary. `sticky`: its session wrote, or its caller asks for the primary. `fallback`: no replica is available.
 * `waiting`: the same, for a caller that would not retry. It uses the connections of `fallback`, without a rate limit.
 */
export type ReadKind = "sticky" | "fallback" | "waiting";

export interface PrimaryGateOptions extends OverloadOptions {
  readonly poolSize: number;
  readonly queueTimeoutMs: number;
  readonly maxQueuedPerServer: number;
}

export interface PrimaryGateDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  /** Counts refused reads by reason. */
  readonly shed: Counter;
  /** Whether the primary has no free connection. */
  readonly strained: () => boolean;
}

/** A part of the primary's connections. */
interface Share {
  readonly kind: "sticky" | "fallback";
  readonly slots: number;
  inUse: number;
}

interface Lane {
  readonly share: Share;
  readonly waitMs: number;
  readonly maxWaiting: number;
  /** Waiting reads, the oldest first. */
  readonly waiting: Set<(permit: Permit) => void>;
}

const minRetryMs = 100;
const maxRetryMs = 5000;

/** Admits reads to the primary, as many as it can serve beside its writes. Other reads wait, and are refused at their deadline. */
export class PrimaryGate {
  readonly #deps: PrimaryGateDeps;
  readonly #slots: number;
  readonly #lanes: Readonly<Record<ReadKind, Lane>>;
  readonly #budget: FallbackBudget;
  #timer: Disposable | undefined;

  constructor(options: PrimaryGateOptions, deps: PrimaryGateDeps) {
    const slots = readSlots(options.poolSize, options);
    this.#deps = deps;
    this.#slots = slots.reads;
    const sticky: Share = { kind: "sticky", slots: slots.reads, inUse: 0 };
    const fallback: Share = { kind: "fallback", slots: slots.fallback, inUse: 0 };
    this.#lanes = {
      sticky: { share: sticky, waitMs: options.queueTimeoutMs, maxWaiting: options.maxQueuedPerServer, waiting: new Set() },
      fallback: { share: fallback, waitMs: options.fallbackWaitMs, maxWaiting: options.maxQueuedReads, waiting: new Set() },
      waiting: { share: fallback, waitMs: options.queueTimeoutMs, maxWaiting: options.maxQueuedPerServer, waiting: new Set() },
    };
    this.#budget = new FallbackBudget(options, deps.clock.monotonic());
    deps.metrics.gauge("dblb_primary_queue", "Reads queued for the primary, by kind", ["kind"], (gauge) => {
      gauge.set(this.#lanes.sticky.waiting.size, { kind: "sticky" });
      gauge.set(this.#lanes.fallback.waiting.size + this.#lanes.waiting.waiting.size, { kind: "fallback" });
    });
    deps.metrics.gauge("dblb_fallback_per_second", "Current limit of reads that fall back to the primary per second", [], (gauge) =>
      gauge.set(this.#budget.perSecond(deps.clock.monotonic())),
    );
    deps.metrics.gauge("dblb_primary_reads", "Reads in flight on the primary, by kind", ["kind"], (gauge) => {
      for (const { kind, inUse } of [sticky, fallback]) gauge.set(inUse, { kind });
    });
  }

  /** Counts a read, wherever it runs. The limit of fall-back reads is a share of all reads. */
  noteRead(): void {
    this.#budget.noteRead(this.#deps.clock.monotonic());
  }

  /** Records that the primary failed a read. */
  noteTrouble(): void {
    this.#budget.notePrimary(true, this.#deps.clock.monotonic());
  }

  /** Waits for admission. Dispose the permit when the read has returned its connection. Errors: `PrimaryShedError`, the signal's reason. */
  async enter(kind: ReadKind, signal: AbortSignal): Promise<Permit> {
    signal.throwIfAborted();
    const lane = this.#lanes[kind];
    if (kind === "fallback") this.#budget.notePrimary(this.#deps.strained(), this.#deps.clock.monotonic());
    const permit = lane.waiting.size === 0 ? this.#admit(lane) : undefined;
    if (permit) return permit;
    if (lane.waiting.size >= lane.maxWaiting) throw this.#refuse(lane, "queue");
    return await this.#wait(lane, signal);
  }

  #wait(lane: Lane, signal: AbortSignal): Promise<Permit> {
    return new Promise((resolve, reject) => {
      const leave = () => {
        lane.waiting.delete(turn);
        timer[Symbol.dispose]();
        offAbort(signal, giveUp);
      };
      const turn = (permit: Permit) => {
        leave();
        resolve(permit);
      };
      const giveUp = () => {
        leave();
        reject(signal.reason);
      };
      const timer = this.#deps.clock.timer(lane.waitMs, () => {
        leave();
        reject(this.#refuse(lane, this.#full(lane) ? "slots" : "rate"));
      });
      onAbort(signal, giveUp);
      lane.waiting.add(turn);
      this.#callWhenFilled();
    });
  }

  /** Admits waiting reads. Sticky reads go first, since no replica can serve them. */
  #callNext(): void {
    for (const lane of [this.#lanes.sticky, this.#lanes.fallback, this.#lanes.waiting]) {
      for (const turn of lane.waiting) {
        const permit = this.#admit(lane);
        if (!permit) break;
        turn(permit);
      }
    }
    this.#callWhenFilled();
  }

  /** If only the rate limit holds up the next read, no released permit admits it. A timer does. */
  #callWhenFilled(): void {
    const { fallback } = this.#lanes;
    if (this.#timer || fallback.waiting.size === 0 || this.#full(fallback)) return;
    const waitMs = Math.min(this.#budget.waitMs(this.#deps.clock.monotonic()), fallback.waitMs);
    this.#timer = this.#deps.clock.timer(Math.max(1, waitMs), () => {
      this.#timer = undefined;
      this.#callNext();
    });
  }

  #full({ share }: Lane): boolean {
    return share.inUse >= share.slots || this.#lanes.sticky.share.inUse + this.#lanes.fallback.share.inUse >= this.#slots;
  }

  #admit(lane: Lane): Permit | undefined {
    if (this.#full(lane)) return undefined;
    if (lane === this.#lanes.fallback && !this.#budget.take(this.#deps.clock.monotonic())) return undefined;
    lane.share.inUse++;
    return new Permit(() => {
      lane.share.inUse--;
      this.#callNext();
    });
  }

  #refuse(lane: Lane, reason: ShedReason): PrimaryShedError {
    this.#deps.shed.add(1, { reason });
    const waitMs = reason === "slots" ? 0 : this.#budget.waitMs(this.#deps.clock.monotonic(), lane.waiting.size + 1);
    const bounded = Math.min(maxRetryMs, Math.max(minRetryMs, waitMs));
    // A random delay keeps refused callers from coming back at the same time.
    return new PrimaryShedError(reason, lane.share.kind, Math.round(bounded * (1 + this.#deps.random.float())));
  }
}
