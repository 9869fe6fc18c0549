import { type Clock, CodedError, sharedAbortController } from "../../base/index.ts";
import type { CliIo } from "../context.ts";

/** `drain` aborts at the first signal, `force` at the second. */
export interface StopSignals extends Disposable {
  readonly drain: AbortSignal;
  readonly force: AbortSignal;
}

/**
 * A second signal within this time is ignored. The terminal sends a Ctrl-C to all processes, and npm then forwards it to its child again,
 * with some delay on a busy machine.
 */
const debounceMs = 1000;

/** Listens for SIGTERM and SIGINT until disposed. */
export function listenForStop(io: CliIo, clock: Clock): StopSignals {
  const drain = sharedAbortController();
  const force = sharedAbortController();
  let firstMs = 0;
  const listener = io.onStopSignal(() => {
    const reason = new CodedError("cancelled", "stopped by a signal");
    if (!drain.signal.aborted) {
      firstMs = clock.monotonic();
      drain.abort(reason);
    } else if (clock.monotonic() - firstMs >= debounceMs) force.abort(reason);
  });
  return { drain: drain.signal, force: force.signal, [Symbol.dispose]: () => listener[Symbol.dispose]() };
}
