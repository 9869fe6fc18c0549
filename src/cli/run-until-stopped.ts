import { abortable } from "../base/index.ts";
import type { CliContext } from "./context.ts";
import { Progress } from "./progress.ts";
import { listenForStop } from "./serve/stop-signals.ts";

/** Runs work that shows its progress. The first stop signal aborts it, and the second abandons it. Undefined if it was interrupted. */
export async function runUntilStopped<T>(
  context: CliContext,
  work: (progress: Progress, signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  using stop = listenForStop(context.io, context.deps.clock);
  const progress = new Progress(context);
  try {
    return await abortable(work(progress, stop.drain), stop.force);
  } catch (error) {
    if (!stop.drain.aborted) throw error;
    return undefined;
  } finally {
    progress.end();
  }
}
