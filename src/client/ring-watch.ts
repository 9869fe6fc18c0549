import { Backoff, type Clock, CodedError, linkSignals, type Random, sharedAbortController, shuffle } from "../base/index.ts";
import type { WatchRingResponse__Output } from "../proto/gen/gitaly_gossip/v1/WatchRingResponse.ts";
import type { Address } from "./address.ts";
import { KnownRing } from "./known-ring.ts";
import type { OwnerMemory } from "./owner-memory.ts";

export interface RingWatchDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly memory: OwnerMemory;
  /** Calls `WatchRing` at the first of `nodes` that takes the call. */
  readonly watch: (nodes: readonly Address[], signal: AbortSignal) => AsyncIterable<object>;
  /** Aborts when the client closes. */
  readonly closed: AbortSignal;
}

/** From this call on, the client watches although no node has redirected it. */
const patientCalls = 10;
/** Without calls for this long, the client stops watching: an open stream would keep its process alive. */
const idleMs = 10_000;
/** The longest wait before the client watches again. It doubles with each failure. */
const firstWaitMs = 1000;
const maxWaitMs = 60_000;

/**
 * Lets a node tell the client the ring and each change, so that the client knows the owners of repositories that it has not asked for. Watches
 * from the first redirect on, or after some calls: the client also needs the ring to find other nodes when those that it was told of are gone.
 */
export class RingWatch {
  readonly #deps: RingWatchDeps;
  #redirector: Address | undefined;
  #calls = 0;
  #calledAtMs = 0;
  #isRunning = false;

  constructor(deps: RingWatchDeps) {
    this.#deps = deps;
  }

  /** Notes a call about a repository. */
  called(): void {
    this.#calledAtMs = this.#deps.clock.monotonic();
    this.#calls++;
    if ((this.#redirector || this.#calls >= patientCalls) && !this.#isRunning) void this.#run();
  }

  /** Notes that `node` has redirected a call. */
  redirected(node: Address): void {
    this.#redirector = node;
    this.called();
  }

  async #run(): Promise<void> {
    const { clock, random, closed } = this.#deps;
    this.#isRunning = true;
    const idle = sharedAbortController();
    using linked = linkSignals(closed, idle.signal);
    using _timer = this.#stopWhenIdle(idle);
    const backoff = new Backoff({ firstMs: firstWaitMs, maxMs: maxWaitMs, jitter: "full" }, { clock, random });
    while (!linked.signal.aborted) {
      if (await this.#watch(linked.signal)) backoff.reset();
      // The clients of a node that stops do not all come to the next one at once.
      await backoff.wait(linked.signal).catch(() => {});
    }
    this.#isRunning = false;
  }

  /** Learns the ring until the stream ends. @returns whether there was one. */
  async #watch(signal: AbortSignal): Promise<boolean> {
    const { memory, random, watch } = this.#deps;
    const redirector = this.#redirector ? [this.#redirector] : [];
    const nodes = memory.ring ? [...shuffle(random, memory.ring.nodes), ...redirector] : redirector;
    let learned = false;
    try {
      for await (const message of watch(nodes, signal)) {
        memory.learn(new KnownRing(message as WatchRingResponse__Output));
        learned = true;
      }
    } catch {
      // Nothing is lost: redirects name the owners.
    }
    return learned;
  }

  #stopWhenIdle(idle: AbortController): Disposable {
    const { clock } = this.#deps;
    let timer: Disposable;
    const check = () => {
      const leftMs = this.#calledAtMs + idleMs - clock.monotonic();
      if (leftMs > 0) timer = clock.timer(leftMs, check);
      else idle.abort(new CodedError("cancelled", "the client is idle"));
    };
    check();
    return { [Symbol.dispose]: () => timer?.[Symbol.dispose]() };
  }
}
