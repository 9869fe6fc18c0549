import { Backoff, type Clock, CodedError, type Random } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { leaseMarkKey } from "../records/keys.ts";

export interface LeaseMarksDeps {
  /** Should have a request queue of its own, so that no transfer delays a renewal. */
  readonly store: Pick<ObjectStore, "get" | "createIfAbsent">;
  readonly clock: Clock;
  readonly random: Random;
}

type Mark = Parameters<typeof leaseMarkKey>[1];

const maxMarkBytes = 1024;

/** Whether a lease has a mark, as of a request that is sent after this call. Errors: `store_unavailable`. */
export async function hasMark({ store }: LeaseMarksDeps, leaseId: string, mark: Mark, signal: AbortSignal): Promise<boolean> {
  return (await store.get(leaseMarkKey(leaseId, mark), maxMarkBytes, signal)) !== undefined;
}

/** Resolves when the mark is known to exist. Retries until `signal` aborts. Errors: `store_unavailable`, the signal's reason. */
export async function writeMark(deps: LeaseMarksDeps, leaseId: string, mark: Mark, signal: AbortSignal): Promise<void> {
  const backoff = new Backoff({ firstMs: 50, maxMs: 1000 }, deps);
  const key = leaseMarkKey(leaseId, mark);
  for (;;) {
    const result = await deps.store.createIfAbsent(key, new Uint8Array(), signal);
    // Many nodes write the same mark at once, and a store may throttle all but one of them.
    if (result.outcome !== "unknown" || (await hasMark(deps, leaseId, mark, signal))) return;
    if (result.refused)
      throw new CodedError("store_unavailable", "the object store refuses the mark of a read lease", { key, answer: result.detail });
    await backoff.wait(signal);
  }
}
