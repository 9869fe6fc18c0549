import { LRUCache } from "lru-cache";
import { type Clock, entryLimit } from "../../base/index.ts";
import type { Generation } from "../records/generation.ts";
import { elapsedSince, type Instant, instantOf } from "./instant.ts";

/** Without a request that confirms it, a generation is served this long at most. This bounds what a damaged store can hide. */
export const maxUnconfirmedMs = 60_000;

/** What a holder knows of one repository. It is evicted as a whole: a grant without its recalls would serve a superseded generation. */
interface Entry {
  /** The lease with which this node won a slot since the entry exists. */
  grantedTo: string | undefined;
  recalledUpTo: number;
  recalledAtMs: number;
  /** The newest generation that this node has won or found to be the newest, and when it sent that request. */
  confirmed: (Pick<Generation, "n" | "digest"> & { readonly sentAt: Instant }) | undefined;
}

/**
 * Whether a holder may serve a generation from memory. `ungranted` and `recalled` last until a new record is written, and `unconfirmed`
 * until the next lookup. `ageMs` is the time since the recall or the confirmation.
 */
export type Standing = { readonly state: "ungranted" | "unconfirmed" } | { readonly state: "recalled" | "granted"; readonly ageMs: number };

/** The repositories that this node may serve under its lease, and their recalls. */
export class Grants {
  readonly #clock: Clock;
  readonly #entries: LRUCache<string, Entry>;

  constructor(maxRepositories: number, clock: Clock) {
    this.#clock = clock;
    this.#entries = new LRUCache(entryLimit(maxRepositories));
  }

  /** Starts to note the recalls of a repository. The result grants it, unless the entry was evicted since and may have missed one. */
  expect({ path, n, digest }: Generation, leaseId: string): () => void {
    const sentAt = instantOf(this.#clock);
    const entry = this.#entries.get(path) ?? { grantedTo: undefined, recalledUpTo: 0, recalledAtMs: 0, confirmed: undefined };
    this.#entries.set(path, entry);
    // An evicted entry is never read again, so granting it has no effect.
    return () => {
      entry.grantedTo = leaseId;
      entry.confirmed = { n, digest, sentAt };
    };
  }

  /** Stops serving the generations up to `n`, including those that this node has not seen yet. */
  recall(path: string, n: number): void {
    const entry = this.#entries.peek(path);
    if (!entry || n < entry.recalledUpTo) return;
    entry.recalledUpTo = n;
    entry.recalledAtMs = this.#clock.monotonic();
  }

  /** Notes that a request which was sent after `sentAt` found this generation to be the newest. */
  confirm({ path, n, digest }: Generation, sentAt: Instant): void {
    const entry = this.#entries.peek(path);
    if (entry?.confirmed && n >= entry.confirmed.n) entry.confirmed = { n, digest, sentAt };
  }

  /** What the entry says about a generation. The term of the lease is not considered. */
  standingOf({ path, n, digest, holders }: Generation, leaseId: string): Standing {
    const entry = this.#entries.get(path);
    if (entry?.grantedTo !== leaseId) return { state: "ungranted" };
    if (!holders.some(({ id }) => id === leaseId)) return { state: "ungranted" };
    if (entry.recalledUpTo === n) return { state: "recalled", ageMs: this.#clock.monotonic() - entry.recalledAtMs };
    if (entry.recalledUpTo > n || entry.confirmed?.digest !== digest) return { state: "unconfirmed" };
    const ageMs = elapsedSince(entry.confirmed.sentAt, this.#clock);
    return ageMs < maxUnconfirmedMs ? { state: "granted", ageMs } : { state: "unconfirmed" };
  }
}
