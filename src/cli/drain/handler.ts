import { CodedError } from "../../base/index.ts";
import type { DrainResponse__Output } from "../../proto/gen/gitaly_gossip/v1/DrainResponse.ts";
import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { formatJson, plain } from "../output.ts";
import { Progress } from "../progress.ts";
import { type AddrOptions, longCommandTimeoutMs, withClient } from "../with-client.ts";

const stepTexts: Readonly<Record<string, string>> = {
  STEP_HAND_OVER: "handing over repositories",
  STEP_LEAVE_RING: "leaving the ring",
  STEP_FINISH_CALLS: "refusing new calls and finishing those in flight",
};

/** Stops the node and shows its progress. Returns 0 once its last request has ended, and 1 if peers may still send it requests. */
export async function runDrain(options: AddrOptions, context: CliContext): Promise<number> {
  const { io } = context;
  const done = await withClient(options, context, (client, signal) => drain(client, context, signal), longCommandTimeoutMs);
  const { node, unconfirmedPeers } = done;
  if (options.json) io.stdout(formatJson({ node, drained: true, unconfirmed_peers: unconfirmedPeers }));
  else io.stdout(`${plain(node)} has finished its calls and stops\n`);
  if (unconfirmedPeers.length === 0) return 0;
  io.stderr(`gitaly: these peers have not confirmed the drain: ${plain(unconfirmedPeers.join(", "))}\n`);
  io.stderr('hint: they may send requests to the node until they detect that it left; see "gitaly status" on them\n');
  return 1;
}

/** Returns the last response. Errors: `deadline_exceeded` if the node aborted calls, and those of the call. */
async function drain(client: CliClient, context: CliContext, signal: AbortSignal): Promise<DrainResponse__Output> {
  const progress = new Progress(context);
  let last: DrainResponse__Output | undefined;
  let maxCalls = 1;
  try {
    for await (const response of client.cluster.drain({}, { signal })) {
      const { node, step, runningCalls } = response;
      const text = stepTexts[step];
      if (text !== undefined && step !== last?.step) progress.log(`${plain(node)}: ${text}`);
      if (step === "STEP_DONE") return response;
      last = response;
      maxCalls = Math.max(maxCalls, runningCalls);
      if (step === "STEP_FINISH_CALLS") progress.show(() => ({ share: 1 - runningCalls / maxCalls, text: `${runningCalls} calls left` }));
    }
  } catch (error) {
    // When its drain timeout expires, the node aborts this call together with the others.
    if (signal.aborted || last?.step !== "STEP_FINISH_CALLS" || !CodedError.is(error)) throw error;
  } finally {
    progress.end();
  }
  const fields = { node: last?.node, calls: last?.runningCalls };
  throw new CodedError("deadline_exceeded", "the node aborted calls that did not finish in time", fields);
}
