import { LRUCache } from "lru-cache";
import { abortable, backgroundClock, type Clock, entryLimit, neverAborted, SingleFlight, startDeadline } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";
import type { Host } from "../hosts/host.ts";
import type { HostList, ReplicaState } from "../hosts/host-list.ts";
import type { WalEnd } from "../hosts/wal-end.ts";
import { isReached, type Position, unknownPosition } from "../position/position.ts";
import type { Session } from "../session.ts";
import { MemoryStickingStore } from "./memory-sticking-store.ts";
import { OwnWrites } from "./own-writes.ts";
import type { StickingStore } from "./sticking-store.ts";
import { type Found, StoredPositions, type StoredPositionsOptions } from "./stored-positions.ts";
import type { TokenStickingStore } from "./token-sticking-store.ts";
import { type WriteBatch, WritePositions } from "./write-positions.ts";

/** How reads follow writes. */
export interface StickingOptions extends StoredPositionsOptions {
  /** Time limit for a replica to report its position while a read waits. Default 100 ms. */
  readonly replicaPositionTimeoutMs: number;
  /**
   * Time limit for the primary to report the position of a write. Without an answer the write's keys stick to the
   * primary until they expire. Default 1000 ms.
   */
  readonly primaryPositionTimeoutMs: number;
}

export const defaultStickingOptions: StickingOptions = {
  storeTimeoutMs: 50,
  onStoreFailure: "primary",
  replicaPositionTimeoutMs: 100,
  primaryPositionTimeoutMs: 1000,
};

export interface StickingDeps {
  readonly store: StickingStore;
  readonly hosts: HostList;
  /** Whether discovery is on. An empty list of replicas may then be incomplete, while other processes already use some. */
  readonly discovers: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

const announceEveryMs = 1000;
const maxAnnouncedKeys = 10_000;

/**
 * Finds the replicas that have reached what a session must see, and stores the positions of its writes. Without
 * replicas it contacts nobody.
 */
export class Sticking {
  /** What this process has written, for reads that belong to no session. */
  readonly #own: OwnWrites;
  readonly #database: string;
  readonly #options: StickingOptions;
  readonly #deps: StickingDeps;
  readonly #picks: Counter;
  readonly #failures: Counter;
  readonly #stored: StoredPositions;
  readonly #positions: WritePositions;
  readonly #asked = new SingleFlight<Position | undefined>();
  /** Every announcement and every publication has a number. For each key the latest one decides. */
  #count = 0;
  readonly #latest = new LRUCache<string, number>(entryLimit(maxAnnouncedKeys));
  #poolReads = false;

  /** `database` is the load balancer's name. The same keys are independent in another database. */
  constructor(database: string, options: StickingOptions, deps: StickingDeps) {
    this.#database = database;
    this.#options = options;
    this.#deps = deps;
    this.#positions = new WritePositions(() => this.#askPrimary(), backgroundClock(deps.clock));
    this.#own = new OwnWrites({
      hosts: deps.hosts,
      clock: backgroundClock(deps.clock),
      written: () => this.written(),
      reachedBy: (host) => this.reachedBy(host),
    });
    this.#picks = deps.metrics.counter(
      "dblb_sticky_picks_total",
      "Sessions with a pending write position, by which replicas had caught up",
      ["result"],
    );
    this.#failures = deps.metrics.counter("dblb_sticking_failures_total", "Failed sticking store operations and position lookups", [
      "step",
    ]);
    this.#stored = new StoredPositions(database, options, { ...deps, failures: this.#failures });
  }

  /**
   * Decides once, before the session's first read, where its reads may go. Either sticks the session to the primary, or
   * lets {@link serves} choose between the replicas. Never rejects. Returns undefined if there is nothing to wait for.
   */
  prepare(session: Session): Promise<void> | undefined {
    if (session.stuck || this.#deps.hosts.snapshot.replicas.length === 0) return undefined;
    if (isUnbound(session)) return session.seesOwnWrites ? this.#own.follow(session) : undefined;
    session.prepared ??= this.#prepare(session);
    return session.prepared;
  }

  /** From now on, reads that must see all writes of this process may come at any time. */
  expectPoolReads(): void {
    this.#poolReads = true;
    if (this.#hasPositions) this.#positions.locateNow();
  }

  /** Records that the session may have written. Call it before the caller learns of the write. */
  noteWrite(session: Session, acknowledged: boolean): void {
    if (acknowledged) session.lastWrite = this.#positions.acknowledged();
    this.#own.note();
    if (!acknowledged || !this.#hasPositions) return;
    if (this.#poolReads) this.#positions.locateNow();
    // The end of the session queries the position anyway.
    else if (session.explicit) this.#positions.locateSoon();
  }

  /** The usable replicas that have the last acknowledged write which the session must see. Needs no primary. Never rejects. */
  async replicasFor(session: Session): Promise<ReadonlySet<Host>> {
    const required = await this.#acknowledgedFor(session);
    if (!required || required.some(({ systemId }) => systemId === "")) return new Set();
    const usable = this.#usable();
    const has = (reached: Position | undefined) => required.length === 0 || hasReached(required, reached);
    const known = usable.filter(({ reached }) => has(reached));
    if (known.length > 0) return new Set(known.map(({ host }) => host));
    const reached = await Promise.all(usable.map(({ host }) => this.reachedBy(host)));
    return new Set(usable.filter((_, i) => has(reached[i])).map(({ host }) => host));
  }

  /** Whether a replica has reached what this session must see. */
  serves(session: Session, replica: ReplicaState): boolean {
    return session.required.length === 0 || session.caughtUp?.has(replica.host) === true || hasReached(session.required, replica.reached);
  }

  /** The server that answered this session's reads is unavailable. The next one must have reached the primary's current position. */
  async moveOn(session: Session): Promise<void> {
    session.pinned = undefined;
    using patience = startDeadline(this.#deps.clock, this.#options.replicaPositionTimeoutMs);
    const current = await abortable(this.written(), patience.signal).catch(() => unknownPosition);
    // Without a primary nothing shows how old the replicas' data is. Older data is better than none, if it has the caller's writes.
    const write = this.#lastWriteFor(session);
    if (current.systemId === "" && !write) return;
    const position = current.systemId === "" ? (write?.position ?? unknownPosition) : current;
    session.required = [...session.required, position];
    session.caughtUp = undefined;
    await this.#pick(session, []);
  }

  /**
   * Sends later sessions with the same keys to the primary until `publish` knows the position of this session's writes.
   * Call it before the caller learns of a write. Never rejects.
   */
  announce(session: Session): Promise<void> | undefined {
    const { keys } = session.binding;
    if (keys.length === 0 || !this.#matters) return undefined;
    const nowMs = this.#deps.clock.monotonic();
    const { announced } = session;
    // Keys expire, so a long session announces its writes again. Another session may have replaced the announcement.
    const fresh = announced && nowMs - announced.atMs < announceEveryMs;
    if (fresh && keys.every((key) => this.#latest.get(key) === announced.number)) return undefined;
    session.announced = { number: this.#take(keys), atMs: nowMs };
    return this.#stored.write(keys, unknownPosition);
  }

  /** Stores the position of the session's writes for its keys and its token. Never rejects. */
  async publish(session: Session): Promise<void> {
    if (!session.unpublished) return;
    const { announced, lastWrite } = session;
    session.unpublished = false;
    session.announced = undefined;
    const { keys, token } = session.binding;
    if ((keys.length === 0 && !token) || !this.#matters) return;
    // Only a store of this process shows that no other session has written for these keys since.
    const isLatest = this.#deps.store instanceof MemoryStickingStore && keys.every((key) => this.#latest.get(key) === announced?.number);
    const number = this.#take(keys);
    const current = await this.written();
    // The position of the session's last write does for a primary that has failed since.
    const position = current.systemId === "" ? (lastWrite?.position ?? current) : current;
    // No write was confirmed to the caller. Keys without a position would send all their reads to a primary that is unavailable.
    if (position.systemId === "" && !session.acknowledged) return;
    await token?.write([this.#database], position);
    await this.#stored.write(this.#current(keys, number), isLatest ? position : current);
  }

  /** Stores the primary's current position for every key. Never rejects. */
  async stick(keys: readonly string[]): Promise<void> {
    if (keys.length === 0 || !this.#matters) return;
    const number = this.#take(keys);
    const position = await this.written();
    await this.#stored.write(this.#current(keys, number), position);
  }

  /**
   * Stores the primary's current position in a caller's token. If `known` is false, the token requires the primary
   * instead. Never rejects.
   */
  async stickToken(token: TokenStickingStore, known: boolean): Promise<void> {
    if (this.#matters) await token.write([this.#database], known ? await this.written() : unknownPosition);
  }

  /** The end of the primary's log, asked after this call began. `unknownPosition` if the primary does not answer. */
  written(): Promise<Position> {
    return this.#positions.current();
  }

  /** Whether a usable replica has reached all of `required`. Asks the replicas if the last checks do not prove it. */
  async isReachedSomewhere(required: readonly Position[]): Promise<boolean> {
    const usable = this.#usable();
    if (usable.some((replica) => hasReached(required, replica.reached))) return true;
    return await anyTrue(usable.map(async ({ host }) => hasReached(required, await this.reachedBy(host))));
  }

  /** Asks a server for its current position. Undefined if it does not answer in time. Never rejects. */
  async reachedBy(host: Host): Promise<Position | undefined> {
    try {
      return await this.#asked.run(host.name, neverAborted, () => this.#askReplica(host));
    } catch {
      this.#failures.add(1, { step: "ask" });
      return undefined;
    }
  }

  /**
   * The current position of the replica that answers a session's reads. Undefined if there is none, or if it may lack
   * what the session must see.
   */
  async seenBy(session: Session): Promise<Position | undefined> {
    // A concurrent read may still be finding out what the session must see.
    await session.prepared;
    const { pinned, prepared, stuck, required, binding } = session;
    if (stuck || pinned?.role !== "replica" || (!prepared && (binding.keys.length > 0 || binding.token?.empty === false))) return undefined;
    const reached = await this.reachedBy(pinned);
    return hasReached(required, reached) ? reached : undefined;
  }

  #lastWriteFor(session: Session): WriteBatch | undefined {
    return session.seesOwnWrites && isUnbound(session) ? this.#positions.latest : session.lastWrite;
  }

  /** The positions of the acknowledged writes that the session must see. Undefined if they are not known. */
  async #acknowledgedFor(session: Session): Promise<readonly Position[] | undefined> {
    const write = this.#lastWriteFor(session);
    // The session's own write is later than all that it was bound to.
    if (write) return write.position && [write.position];
    const found = session.primaryOnly ? undefined : await this.#stored.lookUp(session);
    return found && [...session.required, ...found.map(({ position }) => position)];
  }

  /** Replaces what was announced for the keys. */
  #take(keys: readonly string[]): number {
    this.#count++;
    for (const key of keys) this.#latest.set(key, this.#count);
    return this.#count;
  }

  /** The keys for which nothing was announced or published since. A position may lack such a later write. */
  #current(keys: readonly string[], number: number): readonly string[] {
    return keys.filter((key) => (this.#latest.get(key) ?? number) === number);
  }

  async #prepare(session: Session): Promise<void> {
    const found = await this.#stored.lookUp(session);
    if (!found) {
      session.stuck = true;
      this.#picks.add(1, { result: "store_failed" });
      return;
    }
    session.required = [...session.binding.required, ...found.map(({ position }) => position)];
    if (session.required.length > 0) await this.#pick(session, found);
  }

  /**
   * Looks for a replica that has reached what is required, first by the last checks, then by asking. Sticks the session
   * to the primary if there is none.
   */
  async #pick(session: Session, found: readonly Found[]): Promise<void> {
    const { required } = session;
    const known = this.#usable().filter((replica) => hasReached(required, replica.reached));
    if (known.length > 0) {
      this.#picked(known.length === this.#deps.hosts.snapshot.replicas.length, found);
      return;
    }
    const comparable = required.every(({ systemId }) => systemId !== "");
    const answers = (comparable ? this.#usable() : []).map(async ({ host }) => {
      if (!hasReached(required, await this.reachedBy(host))) return false;
      session.caughtUp ??= new Set();
      session.caughtUp.add(host);
      return true;
    });
    if (!(await anyTrue(answers))) {
      session.stuck = true;
      this.#picks.add(1, { result: "none" });
      return;
    }
    const listed = this.#deps.hosts.snapshot.replicas.length;
    void Promise.all(answers).then((all) => this.#picked(all.length === listed && all.every(Boolean), found));
  }

  /**
   * If all listed replicas have reached the positions, the keys are no longer needed. A replica that is out of use
   * counts, since it may return with older data.
   */
  #picked(all: boolean, found: readonly Found[]): void {
    this.#picks.add(1, { result: all ? "all" : "some" });
    if (all) this.#stored.release(found);
  }

  async #askPrimary(): Promise<WalEnd> {
    using deadline = startDeadline(this.#deps.clock, this.#options.primaryPositionTimeoutMs);
    try {
      const position = await this.#deps.hosts.snapshot.primary?.host.written(deadline.signal);
      if (position) return position;
    } catch {
      // The counter below records the failure.
    }
    this.#failures.add(1, { step: "position" });
    return unknownPosition;
  }

  async #askReplica(host: Host): Promise<Position | undefined> {
    using deadline = startDeadline(this.#deps.clock, this.#options.replicaPositionTimeoutMs);
    return await host.reached(this.#deps.hosts.snapshot.primary?.position, deadline.signal);
  }

  /** Whether any process may read from a replica. */
  get #matters(): boolean {
    return this.#deps.discovers || this.#deps.hosts.snapshot.replicas.length > 0;
  }

  /** Whether there are replicas whose positions can be compared with the primary's. */
  get #hasPositions(): boolean {
    const { primary, replicas } = this.#deps.hosts.snapshot;
    return replicas.length > 0 && !primary?.host.facts?.walRefused;
  }

  #usable(): readonly ReplicaState[] {
    return this.#deps.hosts.snapshot.replicas.filter((replica) => replica.usable);
  }
}

function isUnbound({ binding: { keys, token, required } }: Session): boolean {
  return keys.length === 0 && (token?.empty ?? true) && required.length === 0;
}

function hasReached(required: readonly Position[], reached: Position | undefined): boolean {
  return reached !== undefined && required.every((position) => isReached(position, reached) === true);
}

/** Resolves with true as soon as one of the answers is true. The answers never reject. */
async function anyTrue(answers: readonly Promise<boolean>[]): Promise<boolean> {
  const wins = answers.map(async (answer) => {
    if (!(await answer)) throw new Error("not this one");
  });
  return await Promise.any(wins).then(
    () => true,
    () => false,
  );
}
