import { type Clock, neverAborted } from "../../base/index.ts";
import type { Host } from "../hosts/host.ts";
import type { HostList } from "../hosts/host-list.ts";
import { isReached, type Position } from "../position/position.ts";
import type { Session } from "../session.ts";

export interface OwnWritesDeps {
  readonly hosts: HostList;
  readonly clock: Clock;
  /** The end of the primary's log, asked after this call began. Its system is "" if the primary does not answer. */
  readonly written: () => Promise<Position>;
  /** A replica's current position. Undefined if it does not answer. */
  readonly reachedBy: (host: Host) => Promise<Position | undefined>;
}

/** A position that covers the first `count` writes. */
interface Located {
  readonly count: number;
  readonly position: Position;
  readonly primary: Host | undefined;
}

// A replica nearby has a write within a few milliseconds. Only if none has it by then, the read goes to the primary.
const waitMs = 20;
const firstPauseMs = 1;
const longestPauseMs = 100;
// With more than 50 writes a second, most reads would have to wait. Those that find no replica at once go to the primary.
const waitedGapMs = 20;
// With more than 125 writes a second, asking for positions would cost more than the replicas relieve the primary of.
const askedGapMs = 8;
// A single pause must not hide that writes are frequent.
const longestGapMs = 40;
const gapsRemembered = 10;
// After a pause of this length writes count as rare again.
const calmMs = 50;
// Without reads nobody needs to know what the replicas have.
const interestMs = 1000;

/**
 * Keeps reads that belong to no session on servers that show what this process has written. Replicas are asked only
 * after a write, and only while there are reads.
 */
export class OwnWrites {
  readonly #deps: OwnWritesDeps;
  #count = 0;
  #located: Located | undefined;
  #locating: Promise<Located | undefined> | undefined;
  /** The number of writes that reads must see, and the time of the latest read that looked for them. */
  #wanted = 0;
  #wantedAtMs = Number.NEGATIVE_INFINITY;
  /** The time of the latest write, and the average time between the latest ones. */
  #notedAtMs = Number.NEGATIVE_INFINITY;
  #gapMs = longestGapMs;
  readonly #watched = new Set<Host>();
  readonly #waiting = new Set<() => void>();
  /** No replica had the latest write in time, so reads no longer wait until one has caught up. */
  #behind = false;

  constructor(deps: OwnWritesDeps) {
    this.#deps = deps;
  }

  /** Call it before the caller learns of a write. */
  note(): void {
    const nowMs = this.#deps.clock.monotonic();
    this.#count++;
    this.#gapMs += (Math.min(longestGapMs, nowMs - this.#notedAtMs) - this.#gapMs) / gapsRemembered;
    this.#notedAtMs = nowMs;
    // A read will probably follow. It then waits less, or not at all.
    if (this.#isRead && !this.#isCloserThan(askedGapMs)) this.#pursue(this.#count);
  }

  /**
   * Restricts a session to replicas that show all writes so far, or to the primary if there are none. Waits a few
   * milliseconds for a replica. Undefined if there is nothing to wait for.
   */
  follow(session: Session): Promise<void> | undefined {
    const wanted = this.#count;
    const { pinned } = session;
    // If the session's server is out of use, its next one is chosen by the primary's current position.
    if (pinned && (pinned.shownWrites >= wanted || !this.#isUsable(pinned))) return undefined;
    if (this.#every((host) => host.shownWrites >= wanted)) return undefined;
    this.#wantedAtMs = this.#deps.clock.monotonic();
    if (!this.#isCloserThan(askedGapMs)) this.#pursue(wanted);
    if (this.#isCloserThan(waitedGapMs) || this.#behind || this.#showing(wanted, pinned).length > 0) {
      this.#restrict(session, wanted);
      return undefined;
    }
    return this.#wait(wanted, pinned).then(() => this.#restrict(session, wanted));
  }

  get #isRead(): boolean {
    return this.#deps.clock.monotonic() - this.#wantedAtMs < interestMs;
  }

  /** Whether there is less than this time between one write and the next. */
  #isCloserThan(gapMs: number): boolean {
    return this.#gapMs < gapMs && this.#deps.clock.monotonic() - this.#notedAtMs < calmMs;
  }

  /** Begins to ask the replicas that lack some of the first `wanted` writes. */
  #pursue(wanted: number): void {
    this.#wanted = wanted;
    if (this.#deps.hosts.snapshot.primary?.host.facts?.walRefused) return;
    for (const { host, usable } of this.#deps.hosts.snapshot.replicas) {
      if (usable && host.shownWrites < wanted && !this.#watched.has(host)) void this.#watch(host);
    }
  }

  #every(test: (host: Host) => boolean): boolean {
    for (const { host, usable } of this.#deps.hosts.snapshot.replicas) if (usable && !test(host)) return false;
    return true;
  }

  #isUsable(host: Host): boolean {
    return this.#deps.hosts.snapshot.replicas.some((one) => one.usable && one.host === host);
  }

  /** The usable replicas that show the first `wanted` writes. Only `pinned` counts if the session has read there. */
  #showing(wanted: number, pinned: Host | undefined): Host[] {
    const hosts = this.#deps.hosts.snapshot.replicas.filter(({ usable }) => usable).map(({ host }) => host);
    return hosts.filter((host) => host.shownWrites >= wanted && (pinned ?? host) === host);
  }

  #restrict(session: Session, wanted: number): void {
    const showing = this.#showing(wanted, session.pinned);
    if (showing.length === 0 || !this.#located) {
      session.stuck = true;
      return;
    }
    session.required = [this.#located.position];
    session.caughtUp = new Set(showing);
  }

  /** Resolves when a replica shows the first `wanted` writes, or after a short time. */
  #wait(wanted: number, pinned: Host | undefined): Promise<void> {
    return new Promise((resolve) => {
      const end = () => {
        this.#waiting.delete(look);
        timer[Symbol.dispose]();
        resolve();
      };
      const look = () => {
        if (this.#showing(wanted, pinned).length > 0) end();
      };
      const timer = this.#deps.clock.timer(waitMs, () => {
        this.#behind = true;
        end();
      });
      this.#waiting.add(look);
    });
  }

  /** Asks a replica for its position until it shows what reads want to see. */
  async #watch(host: Host): Promise<void> {
    const { clock, reachedBy } = this.#deps;
    this.#watched.add(host);
    let pauseMs = firstPauseMs;
    while (host.shownWrites < this.#wanted && this.#isRead && this.#isUsable(host)) {
      const located = await this.#locate();
      const reached = located && (await reachedBy(host));
      if (located && reached && isReached(located.position, reached)) {
        host.shownWrites = located.count;
        this.#behind = false;
        pauseMs = firstPauseMs;
        for (const look of this.#waiting) look();
      } else {
        await clock.sleep(pauseMs, neverAborted);
        pauseMs = Math.min(2 * pauseMs, longestPauseMs);
      }
    }
    this.#watched.delete(host);
  }

  /** A position that covers what the latest read must see. After a failover the new primary's position replaces the old one's. */
  #locate(): Promise<Located | undefined> {
    const primary = this.#deps.hosts.snapshot.primary?.host;
    const known = this.#located;
    if (known && known.count >= this.#wanted && (!primary || known.primary === primary)) return Promise.resolve(known);
    this.#locating ??= this.#ask(primary).finally(() => {
      this.#locating = undefined;
    });
    return this.#locating;
  }

  async #ask(primary: Host | undefined): Promise<Located | undefined> {
    const count = this.#count;
    const position = await this.#deps.written();
    if (position.systemId === "") return undefined;
    this.#located = { count, position, primary };
    return this.#located;
  }
}
