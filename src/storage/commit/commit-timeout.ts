import { type Clock, CodedError, startDeadline } from "../../base/index.ts";

/** Runs a commit with a timeout of `timeoutMs`. A timeout is reported as a slow store, since the deadline is not the caller's own. */
export async function withCommitTimeout<T>(
  { clock, path, timeoutMs }: { readonly clock: Clock; readonly path: string; readonly timeoutMs: number },
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  using deadline = startDeadline(clock, timeoutMs, signal);
  try {
    return await work(deadline.signal);
  } catch (error) {
    const { reason } = deadline.signal;
    // If the caller aborted first, the deadline has the caller's reason.
    throw error === reason && reason !== signal.reason ? commitTimeoutError(path) : error;
  }
}

/** The error for a change that timed out before anything was written. */
export function commitTimeoutError(path: string): CodedError {
  return new CodedError(
    "store_unavailable",
    "the object store timed out; nothing was written",
    { relativePath: path },
    { retryAfterMs: 1000 },
  );
}
