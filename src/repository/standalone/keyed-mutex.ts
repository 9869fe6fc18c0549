import { Mutex } from "../../base/index.ts";

/** One holder at a time for each key. */
export class KeyedMutex {
  readonly #held = new Map<string, { readonly mutex: Mutex; users: number }>();

  /** Runs `work` exclusively for its key. Rejects with the signal's reason if that aborts before the lock is acquired. */
  async run<T>(key: string, work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const entry = this.#held.get(key) ?? { mutex: new Mutex(), users: 0 };
    this.#held.set(key, entry);
    entry.users++;
    try {
      return await entry.mutex.run(work, signal);
    } finally {
      entry.users--;
      if (entry.users === 0) this.#held.delete(key);
    }
  }
}
