import { Backoff, type Clock, CodedError, linkSignals, type Random, sharedAbortController, shuffle } from "../base/index.ts";
import type { WatchRingResponse__Output } from "../proto/gen/gitaly_gossip/v1/WatchRingResponse.ts";
import type { Address } from "./address.ts";
import { KnownRing } from "./known-ring.ts";
import type { OwnerCache } from "./owner-cache.ts";

export interface RingWatchDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly ownerCache: OwnerCache;
  /** Calls `WatchRing` on the first of `nodes` that accepts the call. */
  readonly watch: (nodes: readonly Address[], signal: AbortSignal) => AsyncIterable<object>;
  /** Aborts when the client closes. */
  readonly closed: AbortSignal;
}

/** After this many calls the client starts watching even without a redirect. */
const callsBeforeWatch = 10;
/** Without calls for this long, the client stops watching: an open stream would keep its process alive. */
const idleMs = 10_000;
/** Upper bound of the backoff before the client watches again. It doubles with each failure. */
const initialBackoffMs = 1000;
const maxBackoffMs = 60_000;

/**
 * Subscribes to the ring and its changes, so that the client knows the owners of repositories that it has not requested yet. Starts at the
 * first redirect, or after some calls: the client also needs the ring to find other nodes when the ones it knows are down.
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

  /** Records a call that targets a repository. */
  recordCall(): void {
    this.#calledAtMs = this.#deps.clock.monotonic();
    this.#calls++;
    if ((this.#redirector || this.#calls >= callsBeforeWatch) && !this.#isRunning) void this.#run();
  }

  /** Records that `node` redirected a call. */
  recordRedirect(node: Address): void {
    this.#redirector = node;
    this.recordCall();
  }

  async #run(): Promise<void> {
    const { clock, random, closed } = this.#deps;
    this.#isRunning = true;
    const idle = sharedAbortController();
    using linked = linkSignals(closed, idle.signal);
    using _timer = this.#stopWhenIdle(idle);
    const backoff = new Backoff({ firstMs: initialBackoffMs, maxMs: maxBackoffMs, jitter: "full" }, { clock, random });
    while (!linked.signal.aborted) {
      if (await this.#watch(linked.signal)) backoff.reset();
      // Jitter, so that the clients of a stopping node do not all reconnect to the next one at once.
      await backoff.wait(linked.signal).catch(() => {});
    }
    this.#isRunning = false;
  }

  /** Applies ring updates until the stream ends. @returns whether any arrived. */
  async #watch(signal: AbortSignal): Promise<boolean> {
    const { ownerCache, random, watch } = this.#deps;
    const redirector = this.#redirector ? [this.#redirector] : [];
    const nodes = ownerCache.ring ? [...shuffle(random, ownerCache.ring.nodes), ...redirector] : redirector;
    let learned = false;
    try {
      for await (const message of watch(nodes, signal)) {
        ownerCache.setRing(new KnownRing(message as WatchRingResponse__Output));
        learned = true;
      }
    } catch {
      // Harmless: redirects still list the owners.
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
