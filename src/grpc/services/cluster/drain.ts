import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { drainMessage } from "./drain-message.ts";

const pollIntervalMs = 200;

/** Drain: stops the node as SIGTERM does, and streams its progress. */
export function drain(deps: Pick<ServicesDeps, "drain" | "node" | "clock">) {
  return async function* (_request: unknown, { signal }: { readonly signal: AbortSignal }): AsyncGenerator<ResponseOf<"Drain">> {
    const progress = deps.drain();
    for (let last = ""; ; await deps.clock.sleep(pollIntervalMs, signal)) {
      const current = progress();
      const { step, runningCalls } = current;
      const now = `${step} ${runningCalls}`;
      if (now !== last) yield drainMessage(deps.node.name, current);
      if (step === "done") return;
      last = now;
    }
  };
}
