import type { Clock } from "../base/index.ts";
import type { Metrics } from "../observability/index.ts";

/** The outbox entries that a node has to deliver and has not, as of its last round and its failures since. */
export class OutboxBacklog {
  /** When each was written, by id. For an entry that no round has read yet, when it was first listed. */
  readonly entries = new Map<string, number>();
  readonly #clock: Clock;

  constructor(clock: Clock, metrics: Metrics | undefined) {
    this.#clock = clock;
    metrics?.gauge("gitaly_hook_outbox_entries", "Post-receive notifications that wait for a retry on this node", [], (gauge) =>
      gauge.set(this.entries.size),
    );
    metrics?.gauge("gitaly_hook_outbox_oldest_age_seconds", "Age of the oldest waiting notification; 0 if there is none", [], (gauge) =>
      gauge.set(this.#oldestAgeSeconds),
    );
  }

  /** For `gitaly status`, which lists it only while there is a backlog. */
  get checks(): readonly { readonly name: string; readonly ok: boolean; readonly message: string }[] {
    const message = `undelivered post-receive notifications: ${this.entries.size}; the oldest is ${this.#oldestAgeSeconds} s old`;
    return this.entries.size === 0 ? [] : [{ name: "hook_outbox", ok: false, message }];
  }

  get #oldestAgeSeconds(): number {
    const nowMs = this.#clock.now();
    return Math.floor([...this.entries.values()].reduce((oldest, sinceMs) => Math.max(oldest, nowMs - sinceMs), 0) / 1000);
  }
}
