import { type Clock, startDeadline } from "../../../base/index.ts";

/** Runs `work` with a timeout of `ms`. Undefined on timeout, so that a page can omit the result. */
export async function withTimeLimit<T>(
  { clock }: { readonly clock: Clock },
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
  signal: AbortSignal,
): Promise<T | undefined> {
  using deadline = startDeadline(clock, ms, signal);
  try {
    return await work(deadline.signal);
  } catch (error) {
    if (deadline.signal.aborted && !signal.aborted) return undefined;
    throw error;
  }
}
