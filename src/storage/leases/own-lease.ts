import { backgroundClock, backoffMs, randomHex, startDeadline, withJitter } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import type { Lease } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import { elapsedSince, type Instant, instantOf } from "./instant.ts";
import { hasFlag, type LeaseFlagsDeps, writeFlag } from "./lease-flags.ts";

export interface OwnLeaseDeps extends LeaseFlagsDeps, MonitorDeps {
  readonly logger: Logger;
  /** Called when another node has revoked the lease, which now has a new id. */
  readonly onRevoked: () => void;
  /** Ends the renewals. */
  readonly closing: AbortSignal;
}

/** Renewals stop this long after the last use, so that an idle node sends no requests. */
const idleAfterMs = 60_000;
/** A node that is revoked again and again, as one of two clusters on one store is, would delay a write each time. */
const revokedBackoff = { firstMs: 10_000, maxMs: 600_000, resetAfterMs: 3_600_000 };
const flagTimeoutMs = 2000;

/** The lease of this process. It is valid for one term from the moment it sent a request that found no revocation. */
export class OwnLease {
  /** Why the last renewal failed; "" if it succeeded. */
  renewalError = "";
  readonly #deps: OwnLeaseDeps;
  #lease: Lease;
  #renewedAt: Instant | undefined;
  #usedAtMs = 0;
  #isRenewing = false;
  #released: Promise<void> | undefined;
  #revocations = { count: 0, lastMs: 0 };
  #usableFromMs = Number.NEGATIVE_INFINITY;
  readonly #renewals: TaskTracker;

  constructor(termMs: number, deps: OwnLeaseDeps) {
    this.#deps = deps;
    this.#renewals = new TaskTracker("lease_renewal", deps);
    this.#lease = { id: randomHex(deps.random, idByteCount), termMs };
  }

  /** The lease to announce. After a revocation it is announced before it is usable, so that every writer knows where to recall it. */
  get lease(): Lease {
    return this.#lease;
  }

  /** Whether records may name the lease. */
  get isUsable(): boolean {
    return !this.#released && !this.#deps.closing.aborted && this.#deps.clock.monotonic() >= this.#usableFromMs;
  }

  /** Whether the term is running. Keeps the lease renewed for a while. */
  use(): boolean {
    if (!this.isUsable) return false;
    const { clock } = this.#deps;
    this.#usedAtMs = clock.monotonic();
    if (!this.#isRenewing) this.#renewals.spawn(this.#renewWhileUsed());
    return this.#renewedAt !== undefined && elapsedSince(this.#renewedAt, clock) < this.#lease.termMs;
  }

  /** Stops using the lease for good, and flags it as ended, so that no writer waits for it. Never rejects. */
  release(): Promise<void> {
    this.#released ??= this.#renewals.track(this.#flag(this.#lease, ["revoked", "ended"]));
    return this.#released;
  }

  async #renewWhileUsed(): Promise<void> {
    const { clock, closing } = this.#deps;
    this.#isRenewing = true;
    while (this.isUsable && clock.monotonic() - this.#usedAtMs < idleAfterMs) {
      // Renewals overlap, so that one slow response does not let the lease lapse.
      this.#renewals.spawn(this.#renew(this.#lease));
      await this.#renewals.pause(backgroundClock(clock).sleep(this.#lease.termMs / 3, closing)).catch(() => {});
    }
    this.#isRenewing = false;
  }

  async #renew(lease: Lease): Promise<void> {
    const { clock, closing } = this.#deps;
    const sentAt = instantOf(clock);
    using deadline = startDeadline(clock, lease.termMs, closing);
    const isRevoked = await hasFlag(this.#deps, lease.id, "revoked", deadline.signal).catch((error: unknown) => this.#noteFailure(error));
    if (lease !== this.#lease || this.#released || isRevoked === undefined) return;
    this.renewalError = "";
    if (isRevoked) await this.#replace(lease);
    else if (sentAt.monotonicMs >= (this.#renewedAt?.monotonicMs ?? sentAt.monotonicMs)) this.#renewedAt = sentAt;
  }

  /** The lease then lapses, and reads go to the store. */
  #noteFailure(error: unknown): undefined {
    const { closing, logger } = this.#deps;
    if (this.renewalError === "" && !closing.aborted) logger.warn("the read lease cannot be renewed", { error });
    this.renewalError = error instanceof Error ? error.message : String(error);
  }

  async #replace(revoked: Lease): Promise<void> {
    const { clock, random, logger, onRevoked } = this.#deps;
    const nowMs = clock.monotonic();
    const count = nowMs - this.#revocations.lastMs > revokedBackoff.resetAfterMs ? 1 : this.#revocations.count + 1;
    const pauseMs = withJitter(backoffMs(count, revokedBackoff.firstMs, revokedBackoff.maxMs), "equal", random);
    this.#revocations = { count, lastMs: nowMs };
    this.#usableFromMs = nowMs + pauseMs;
    this.#renewedAt = undefined;
    this.#lease = { ...revoked, id: randomHex(random, idByteCount) };
    logger.warn("another node could not reach this one and revoked its read lease", { lease: revoked.id, pauseMs: Math.round(pauseMs) });
    onRevoked();
    await this.#flag(revoked, ["ended"]);
  }

  /** Without the flags, a writer waits one term. */
  async #flag({ id }: Lease, flags: readonly ("revoked" | "ended")[]): Promise<void> {
    using deadline = startDeadline(this.#deps.clock, flagTimeoutMs, this.#deps.closing);
    await Promise.allSettled(flags.map((flag) => writeFlag(this.#deps, id, flag, deadline.signal)));
  }
}
