import { abortable, sharedAbortController } from "./signals.ts";

interface Flight<T> {
  readonly promise: Promise<T>;
  readonly controller: AbortController;
  waiters: number;
}

/**
 * Deduplicates concurrent calls for one key: they share one run of the work. The work's signal aborts only when every caller has aborted. A
 * failure reaches every caller that is still waiting.
 *
 * Up to `maxDetached` runs go on without a caller instead, and later callers join them. Such work needs its own deadline.
 */
export class SingleFlight<T> {
  readonly #flights = new Map<string, Flight<T>>();
  readonly #detached = new Set<Flight<T>>();
  readonly #maxDetached: number;

  constructor({ maxDetached } = { maxDetached: 0 }) {
    this.#maxDetached = maxDetached;
  }

  async run(key: string, signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    let flight = this.#flights.get(key);
    if (!flight) {
      const controller = sharedAbortController(signal);
      const started: Flight<T> = { promise: work(controller.signal), controller, waiters: 0 };
      flight = started;
      this.#flights.set(key, started);
      const forget = () => {
        this.#detached.delete(started);
        if (this.#flights.get(key) === started) this.#flights.delete(key);
      };
      started.promise.then(forget, forget);
    }
    flight.waiters++;
    try {
      return await abortable(flight.promise, signal);
    } finally {
      flight.waiters--;
      if (flight.waiters === 0 && signal.aborted) this.#abandon(key, flight, signal.reason);
    }
  }

  #abandon(key: string, flight: Flight<T>, reason: unknown): void {
    if (this.#flights.get(key) === flight) {
      if (this.#detached.size < this.#maxDetached) this.#detached.add(flight);
      if (this.#detached.has(flight)) return;
      this.#flights.delete(key);
    }
    flight.controller.abort(reason);
  }
}
