import { LRUCache } from "lru-cache";
import { CodedError, entryLimit, SingleFlight, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import type { Lease } from "../records/generation.ts";
import { withDriftMargin } from "./instant.ts";
import { hasFlag, type LeaseFlagsDeps, writeFlag } from "./lease-flags.ts";

export interface RevocationsDeps extends LeaseFlagsDeps, MonitorDeps {
  readonly logger: Logger;
  /** Called for each lease that this node revokes. */
  readonly onRevoking: () => void;
  readonly closing: AbortSignal;
}

const flagTimeoutMs = 30_000;

/** Ends the leases of holders that do not confirm a recall. */
export class Revocations {
  readonly #deps: RevocationsDeps;
  readonly #ended = new LRUCache<string, true>(entryLimit(10_000));
  /** A revocation outlives its callers, so that a client with a short deadline succeeds on a retry. */
  readonly #running = new SingleFlight<void>({ maxDetached: 10_000 });
  readonly #tasks: TaskTracker;

  constructor(deps: RevocationsDeps) {
    this.#deps = deps;
    this.#tasks = new TaskTracker("lease_revocation", deps);
  }

  /** Whether this node knows that the lease has ended. */
  hasEnded({ id }: Lease): boolean {
    return this.#ended.get(id) === true;
  }

  /** Resolves when the holder serves no repository under this lease, and never will. Errors: `store_unavailable`, the signal's reason. */
  async end(lease: Lease, signal: AbortSignal): Promise<void> {
    if (!this.hasEnded(lease)) await this.#running.run(lease.id, signal, () => this.#tasks.track(this.#end(lease)));
  }

  async #end({ id, termMs }: Lease): Promise<void> {
    const { clock, closing, logger, onRevoking } = this.#deps;
    if (!(await this.#bounded((signal) => hasFlag(this.#deps, id, "ended", signal)))) {
      await this.#bounded((signal) => writeFlag(this.#deps, id, "revoked", signal));
      logger.info("revoked the read lease of another node; writes to its repositories wait until the term is over", { lease: id, termMs });
      onRevoking();
      // No renewal that is sent from now on succeeds.
      await this.#tasks.pause(clock.sleep(withDriftMargin(termMs), closing));
      // The flag only spares other writers the wait.
      this.#tasks.spawn(this.#bounded((signal) => writeFlag(this.#deps, id, "ended", signal)));
    }
    this.#ended.set(id, true);
  }

  async #bounded<T>(request: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { clock, closing } = this.#deps;
    using deadline = startDeadline(clock, flagTimeoutMs, closing);
    return await request(deadline.signal).catch((cause: unknown) => {
      if (!CodedError.is(cause, "deadline_exceeded")) throw cause;
      throw new CodedError("store_unavailable", "the object store timed out while a read lease was revoked", {}, { cause });
    });
  }
}
