import { type Clock, CodedError, startDeadline } from "../base/index.ts";

/**
 * Runs the work of a commit, which ends after `timeoutMs`. Then the error says that the store was too slow, since the deadline is not the
 * caller's own.
 */
export async function inCommitTime<T>(
  { clock, path, timeoutMs }: { readonly clock: Clock; readonly path: string; readonly timeoutMs: number },
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  using deadline = startDeadline(clock, timeoutMs, signal);
  try {
    return await work(deadline.signal);
  } catch (error) {
    const { reason } = deadline.signal;
    // If the caller gave up first, its reason is the deadline's too.
    throw error === reason && reason !== signal.reason ? timeIsUp(path) : error;
  }
}

/** The error for a change that was given up before anything was written. */
export function timeIsUp(path: string): CodedError {
  return new CodedError(
    "store_unavailable",
    "the object store timed out; nothing was written",
    { relativePath: path },
    { retryAfterMs: 1000 },
  );
}
