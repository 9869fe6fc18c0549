import { linkSignals, sharedAbortController } from "./signals.ts";

/** Runs tasks in parallel. If one fails, aborts the others, waits for them, and throws the first failure. */
export async function allOrAbort<T>(tasks: readonly ((signal: AbortSignal) => Promise<T>)[], signal: AbortSignal): Promise<T[]> {
  const failed = sharedAbortController();
  using linked = linkSignals(signal, failed.signal);
  const settled = await Promise.allSettled(
    tasks.map(async (task) => {
      try {
        return await task(linked.signal);
      } catch (error) {
        failed.abort(error);
        throw error;
      }
    }),
  );
  if (failed.signal.aborted) throw failed.signal.reason;
  return settled.map((result) => (result as PromiseFulfilledResult<T>).value);
}
