import { type Clock, CodedError, offAbort, onAbort, type Requester, requesterOf } from "../../base/index.ts";

export interface FairPermitsOptions {
  readonly limit: number;
  /** Callers that may wait at once. */
  readonly maxWaiting: number;
  /** How long a request may wait. The node's own work waits until its signal aborts. */
  readonly maxWaitMs: number;
}

interface Waiter {
  readonly requester: Requester | undefined;
  readonly grant: () => void;
}

/**
 * A semaphore that no client and no repository can exhaust. The shares are dynamic thresholds (Choudhury and Hahne, 1998): a requester
 * gets another permit only while it holds less than a multiple of the free ones. The queue is shared in the same way, and a released
 * permit goes to the waiter whose client and repository hold the fewest.
 */
export class FairPermits {
  readonly #options: FairPermitsOptions;
  readonly #clock: Clock;
  readonly #held: Shares;
  readonly #queued: Shares;
  readonly #waiters = new Set<Waiter>();

  constructor(options: FairPermitsOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
    this.#held = new Shares(options.limit);
    this.#queued = new Shares(options.maxWaiting);
  }

  get held(): number {
    return this.#held.total;
  }

  /** Waits for a permit for the signal's requester. Errors: `limit_exceeded`, the signal's reason. */
  async acquire(signal: AbortSignal): Promise<Disposable> {
    signal.throwIfAborted();
    const requester = requesterOf(signal);
    if (this.#held.admits(requester)) this.#held.add(requester, 1);
    else await this.#wait(requester, signal);
    let isReleased = false;
    return {
      [Symbol.dispose]: () => {
        if (isReleased) return;
        isReleased = true;
        this.#held.add(requester, -1);
        for (let next = this.#nextWaiter(); next; next = this.#nextWaiter()) next.grant();
      },
    };
  }

  #wait(requester: Requester | undefined, signal: AbortSignal): Promise<void> {
    if (!this.#queued.admits(requester)) throw this.#refusal("too many requests are waiting for a git process (git.max_processes)");
    return new Promise((resolve, reject) => {
      const leave = () => {
        this.#waiters.delete(waiter);
        this.#queued.add(requester, -1);
        offAbort(signal, abort);
        timer?.[Symbol.dispose]();
      };
      const fail = (error: unknown) => {
        leave();
        reject(error);
      };
      const grant = () => {
        leave();
        this.#held.add(requester, 1);
        resolve();
      };
      const abort = () => fail(signal.reason);
      const timeOut = () => fail(this.#refusal("timed out waiting for a git process (git.max_processes, git.max_process_wait)"));
      const timer = requester && this.#clock.timer(this.#options.maxWaitMs, timeOut);
      const waiter = { requester, grant };
      this.#waiters.add(waiter);
      this.#queued.add(requester, 1);
      onAbort(signal, abort);
    });
  }

  /** Of equals, the one that has waited longest. */
  #nextWaiter(): Waiter | undefined {
    let next: Waiter | undefined;
    for (const waiter of this.#waiters) {
      if (!this.#held.admits(waiter.requester)) continue;
      if (!next || this.#held.usageOf(waiter.requester) < this.#held.usageOf(next.requester)) next = waiter;
    }
    return next;
  }

  #refusal(message: string): CodedError {
    return new CodedError(
      "limit_exceeded",
      message,
      { busy: true, limit: this.#options.limit, queued: this.#waiters.size },
      { retryAfterMs: 1000 },
    );
  }
}

/** A client may hold two thirds in one repository. */
const pairFactor = 2;
/** A client, which may be a proxy, may hold seven eighths in all; so may a repository. */
const groupFactor = 7;

/** Counts who holds how much of a capacity. */
class Shares {
  readonly #capacity: number;
  readonly #counts = new Map<string | Requester, number>();
  total = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  admits(requester: Requester | undefined): boolean {
    const free = this.#capacity - this.total;
    if (requester === undefined) return free > 0;
    const [client, repository, pair] = keysOf(requester);
    // A request may need a second process to finish, and would never release its first. One such request at a time exceeds the shares.
    if (this.#count(requester) === 1 && secondKeysOf(requester).every((key) => this.#count(key) === 0)) return free > 0;
    return this.#count(pair) < pairFactor * free && Math.max(this.#count(client), this.#count(repository)) < groupFactor * free;
  }

  usageOf(requester: Requester | undefined): number {
    if (requester === undefined) return 0;
    const [client, repository] = keysOf(requester);
    return this.#count(client) + this.#count(repository);
  }

  add(requester: Requester | undefined, amount: 1 | -1): void {
    this.total += amount;
    if (requester === undefined) return;
    const isSecond = this.#count(requester) === (amount === 1 ? 1 : 2);
    for (const key of [requester, ...keysOf(requester), ...(isSecond ? secondKeysOf(requester) : [])]) {
      const count = this.#count(key) + amount;
      if (count === 0) this.#counts.delete(key);
      else this.#counts.set(key, count);
    }
  }

  #count(key: string | Requester): number {
    return this.#counts.get(key) ?? 0;
  }
}

function keysOf({ client, repository }: Requester): readonly [client: string, repository: string, pair: string] {
  return [`client ${client}`, `repository ${repository}`, `pair ${client}\0${repository}`];
}

/** These count the requests that hold more than one. */
function secondKeysOf({ client, repository }: Requester): readonly string[] {
  return [`second for client ${client}`, `second in repository ${repository}`];
}
