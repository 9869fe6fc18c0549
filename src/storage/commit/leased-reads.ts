import { LRUCache } from "lru-cache";
import { abortable, backoffMs, type Clock, CodedError, entryLimit, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import { maxUnconfirmedMs, type Standing } from "../leases/grants.ts";
import { contentDigest, type Generation, type Lease } from "../records/generation.ts";
import { fillSlot } from "../records/slot.ts";
import { successor } from "../records/successor.ts";
import { adoptOutcome, type ChangeDeps, type ChangeOptions, newTransaction } from "./change-repository.ts";

/** A PUT costs about as much as this many GETs, so that many misses within the window pay for a lease record. */
const missesPerRecord = 12;
const missWindowMs = 60_000;
/** Records are permanent. Two nodes that disagree about the owners would otherwise replace each other in them without end. */
const cooldown = { firstMs: 5000, maxMs: 3_600_000 };

interface Misses {
  sinceMs: number;
  count: number;
  /** The records that followed each other closely, and when the last one was due. */
  records: number;
  recordAtMs: number;
}

/** Decides when reads of a repository are frequent enough for a lease record. */
class LeaseRecordPolicy {
  readonly #clock: Clock;
  readonly #misses = new LRUCache<string, Misses>(entryLimit(10_000));

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes a miss that a record would have avoided. Returns whether one is due. */
  noteMiss(path: string): boolean {
    const nowMs = this.#clock.monotonic();
    const misses = this.#misses.get(path) ?? { sinceMs: nowMs, count: 0, records: 0, recordAtMs: nowMs };
    this.#misses.set(path, misses);
    if (nowMs - misses.sinceMs >= missWindowMs) Object.assign(misses, { sinceMs: nowMs, count: 0 });
    const cooldownMs = misses.records === 0 ? 0 : backoffMs(misses.records, cooldown.firstMs, cooldown.maxMs);
    const sinceRecordMs = nowMs - misses.recordAtMs;
    if (++misses.count < missesPerRecord || sinceRecordMs < cooldownMs) return false;
    const records = sinceRecordMs > 2 * cooldownMs + missWindowMs ? 1 : misses.records + 1;
    this.#misses.set(path, { sinceMs: nowMs, count: 0, records, recordAtMs: nowMs });
    return true;
  }
}

/** A generation that a read lease proves to be the newest. */
export interface LeasedGeneration {
  readonly generation: Generation;
  /**
   * Has the store prove the same, for a write that ends without winning a slot: its result must not depend on clocks. Errors: `conflict`,
   * `store_unavailable`.
   */
  verify(signal: AbortSignal): Promise<void>;
}

export interface LeasedReadsDeps extends ChangeDeps, MonitorDeps {
  readonly logger: Logger;
  /** Whether this node may write a record that names holders. */
  readonly mayWrite: () => boolean;
  readonly closing: AbortSignal;
}

/** A recall that no record has followed for this long probably came from a writer that failed. */
const abandonedRecallMs = 5000;
/** After this wait for a slow write, a lookup lets the next push be checked meanwhile. */
const ownWriteTimeoutMs = 250;

/** Serves the newest generations from memory, and keeps the grants of the repositories that are read. */
export class LeasedReads {
  readonly #options: ChangeOptions;
  readonly #deps: LeasedReadsDeps;
  readonly #policy: LeaseRecordPolicy;
  /** The repositories with a background task. */
  readonly #busy = new Set<string>();
  readonly #tasks: TaskTracker;

  constructor(options: ChangeOptions, deps: LeasedReadsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#tasks = new TaskTracker("lease_record", deps);
    this.#policy = new LeaseRecordPolicy(deps.clock);
  }

  /** Undefined if the caller must look in the store. */
  read(path: string): LeasedGeneration | undefined {
    return this.#serve(path, this.#deps.reader.known(path));
  }

  /** Like `read`, but first waits for this node's record in flight, behind which a write must queue anyway. Errors: the signal's reason. */
  async readToWrite(path: string, signal: AbortSignal): Promise<LeasedGeneration | undefined> {
    const writing = this.#deps.leases.ownWrite(path);
    if (!writing) return this.read(path);
    using deadline = startDeadline(this.#deps.clock, ownWriteTimeoutMs, signal);
    const won = await abortable(writing, deadline.signal).catch(() => undefined);
    signal.throwIfAborted();
    return this.#serve(path, won);
  }

  /** The newest generation, from the store. It can be served from memory afterwards, if it is granted. */
  async lookUp(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    const confirm = this.#deps.leases.expectLookup();
    const newest = await this.#deps.reader.newest(path, signal);
    if (newest) confirm(newest);
    return newest;
  }

  /** Resolves when the background tasks have ended. */
  settled(): Promise<void> {
    return this.#tasks.settled();
  }

  #serve(path: string, generation: Generation | undefined): LeasedGeneration | undefined {
    const { leases, reader } = this.#deps;
    const { lease } = leases;
    if (!lease) return undefined;
    const standing = generation && leases.standingOf(generation);
    if (!generation || standing?.state !== "granted") {
      leases.counters.add("misses");
      if (generation && standing && needsRecord(standing)) this.#noteMiss(generation);
      return undefined;
    }
    leases.counters.add("hits");
    reader.confirm(path);
    if (standing.ageMs > maxUnconfirmedMs / 2) this.#inBackground(path, (signal) => this.lookUp(path, signal));
    return { generation, verify: (signal) => this.#verify(generation, lease, signal) };
  }

  async #verify({ path, digest }: Generation, lease: Lease, signal: AbortSignal): Promise<void> {
    if ((await this.lookUp(path, signal))?.digest === digest) return;
    // Unless it revoked the lease, the writer of the next generation waited for a recall, which came after the read.
    if (!(await this.#deps.leases.isRevoked(lease, signal))) return;
    throw new CodedError("conflict", "the repository changed during the request; try again", { relativePath: path }, { retryAfterMs: 100 });
  }

  #noteMiss(generation: Generation): void {
    const { path } = generation;
    if (!this.#wouldHold(generation) || !this.#policy.noteMiss(path)) return;
    this.#inBackground(path, (signal) => this.#extendLease(path, signal));
  }

  /** Whether a record that this node writes after `base` would name it. */
  #wouldHold(base: Generation): boolean {
    const { leases, mayWrite } = this.#deps;
    return leases.isUsable && mayWrite() && leases.holdersOf(base).some(({ id }) => id === leases.lease?.id);
  }

  /** Makes one attempt. After a lost race, further misses decide again. */
  async #extendLease(path: string, signal: AbortSignal): Promise<void> {
    const base = await this.lookUp(path, signal);
    if (!base || !this.#wouldHold(base) || !needsRecord(this.#deps.leases.standingOf(base))) return;
    await writeLeaseRecord(base, this.#options, this.#deps, signal);
  }

  #inBackground(path: string, task: (signal: AbortSignal) => Promise<unknown>): void {
    if (this.#busy.has(path)) return;
    const { clock, closing, logger } = this.#deps;
    const run = async () => {
      using deadline = startDeadline(clock, this.#options.commitTimeoutMs, closing);
      // Reads go to the store meanwhile, and report its errors.
      await task(deadline.signal).catch((error: unknown) =>
        logger.debug("a read lease was not extended to a repository", { relativePath: path, error }),
      );
      this.#busy.delete(path);
    };
    this.#busy.add(path);
    this.#tasks.spawn(run());
  }
}

/** Makes one attempt to write a record with the content of `base` after it. Errors: those of `adoptOutcome`. */
export async function writeLeaseRecord(base: Generation, options: ChangeOptions, deps: ChangeDeps, signal: AbortSignal): Promise<void> {
  // The repository does not count as changed, so the record keeps the time of its base.
  const transaction = { ...newTransaction({ kind: "lease", actor: "" }, options, deps), writtenAtMs: base.writtenAtMs };
  const record = deps.encode(successor(base, transaction, { sameAs: contentDigest(base) }));
  adoptOutcome(await fillSlot(deps, record, signal), record.generation, deps);
}

function needsRecord(standing: Standing): boolean {
  return standing.state === "ungranted" || (standing.state === "recalled" && standing.ageMs >= abandonedRecallMs);
}
