import { Backoff, type Clock, CodedError, type Random } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { leaseFlagKey } from "../records/keys.ts";

export interface LeaseFlagsDeps {
  /** Should have a request queue of its own, so that no transfer delays a renewal. */
  readonly store: Pick<ObjectStore, "get" | "createIfAbsent">;
  readonly clock: Clock;
  readonly random: Random;
}

type Flag = Parameters<typeof leaseFlagKey>[1];

const maxFlagBytes = 1024;

/** Whether a lease has a flag, as of a request that is sent after this call. Errors: `store_unavailable`. */
export async function hasFlag({ store }: LeaseFlagsDeps, leaseId: string, flag: Flag, signal: AbortSignal): Promise<boolean> {
  return (await store.get(leaseFlagKey(leaseId, flag), maxFlagBytes, signal)) !== undefined;
}

/** Resolves when the flag is known to exist. Retries until `signal` aborts. Errors: `store_unavailable`, the signal's reason. */
export async function writeFlag(deps: LeaseFlagsDeps, leaseId: string, flag: Flag, signal: AbortSignal): Promise<void> {
  const backoff = new Backoff({ firstMs: 50, maxMs: 1000 }, deps);
  const key = leaseFlagKey(leaseId, flag);
  for (;;) {
    const result = await deps.store.createIfAbsent(key, new Uint8Array(), signal);
    // Many nodes write the same flag at once, and a store may throttle all but one of them.
    if (result.outcome !== "unknown" || (await hasFlag(deps, leaseId, flag, signal))) return;
    if (result.refused)
      throw new CodedError("store_unavailable", "the object store refuses the flag of a read lease", { key, answer: result.detail });
    await backoff.wait(signal);
  }
}
