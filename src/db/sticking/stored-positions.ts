import { abortable, type Clock, startDeadline } from "../../base/index.ts";
import type { Counter, Logger } from "../../observability/index.ts";
import type { Position } from "../position/position.ts";
import type { Session } from "../session.ts";
import type { StickingStore } from "./sticking-store.ts";

export interface StoredPositionsOptions {
  /** Time limit of the sticking store. After it `onStoreFailure` decides. Default 50 ms. */
  readonly storeTimeoutMs: number;
  /** Where a session reads if the store fails: on the primary, or, with "ignore", on any server. Default "primary". */
  readonly onStoreFailure: "primary" | "ignore";
}

export interface StoredPositionsDeps {
  readonly store: StickingStore;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly failures: Counter;
}

/** A position from a store. */
export interface Found {
  readonly store: StickingStore;
  readonly key: string;
  readonly position: Position;
}

const warnEveryMs = 60_000;

/** One database's positions in the sticking store and in tokens. Every call has a time limit, and none rejects. */
export class StoredPositions {
  readonly #database: string;
  readonly #options: StoredPositionsOptions;
  readonly #deps: StoredPositionsDeps;
  #warnedAtMs = Number.NEGATIVE_INFINITY;

  constructor(database: string, options: StoredPositionsOptions, deps: StoredPositionsDeps) {
    this.#database = database;
    this.#options = options;
    this.#deps = deps;
  }

  /** Reads the positions of the session's keys and token. Undefined if a store fails and the option `onStoreFailure` is "primary". */
  async lookUp({ binding }: Session): Promise<readonly Found[] | undefined> {
    const sources = [
      { store: this.#deps.store, keys: binding.keys.map((key) => `${this.#database}/${key}`) },
      ...(binding.token ? [{ store: binding.token, keys: [this.#database] }] : []),
    ];
    const found: Found[] = [];
    for (const { store, keys } of sources) {
      if (keys.length === 0) continue;
      const positions = await this.#bounded("read", (signal) => store.read(keys, signal));
      if (!positions && this.#options.onStoreFailure === "primary") return undefined;
      for (const [i, position] of positions?.entries() ?? []) if (position) found.push({ store, key: keys[i] as string, position });
    }
    return found;
  }

  async write(keys: readonly string[], position: Position): Promise<void> {
    const names = keys.map((key) => `${this.#database}/${key}`);
    if (names.length > 0) await this.#bounded("write", (signal) => this.#deps.store.write(names, position, signal));
  }

  /** Removes the positions in the background, unless they have changed. */
  release(found: readonly Found[]): void {
    for (const { store, key, position } of found) void this.#bounded("release", (signal) => store.release(key, position, signal));
  }

  /** Calls a store with a time limit. Undefined if it fails. */
  async #bounded<T>(step: "read" | "write" | "release", use: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    using deadline = startDeadline(this.#deps.clock, this.#options.storeTimeoutMs);
    try {
      return await abortable(use(deadline.signal), deadline.signal);
    } catch (error) {
      this.#deps.failures.add(1, { step });
      const now = this.#deps.clock.monotonic();
      if (now - this.#warnedAtMs >= warnEveryMs) {
        this.#warnedAtMs = now;
        this.#deps.logger.warn("the sticking store failed or timed out", { step, error });
      }
      return undefined;
    }
  }
}
