import { type Clock, type Code, CodedError } from "../../../base/index.ts";

/** Transient errors: a node restart, a busy object store, a lost write race. */
const transientCodes: readonly Code[] = ["node_unavailable", "redirect_exhausted", "outcome_unknown", "store_unavailable", "conflict"];
const backoffsMs = [500, 2000, 8000];

/** Runs `work` up to four times while it fails with a transient error. Each attempt must read the current state again. */
export async function withRetries<T>(work: () => Promise<T>, clock: Clock, signal: AbortSignal): Promise<T> {
  for (const backoffMs of backoffsMs) {
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      const isTransient = CodedError.is(error) && (transientCodes.includes(error.code) || error.retryAfterMs !== undefined);
      if (!isTransient) throw error;
      await clock.sleep(Math.max(backoffMs, Math.min(error.retryAfterMs ?? 0, 30_000)), signal);
    }
  }
  return await work();
}
