import { CodedError } from "../../base/index.ts";

/** The error of a request that needs a part which the node has not opened yet. */
export function nodeStarting(): CodedError {
  const message = "the node is starting";
  return new CodedError("node_unavailable", message, { reason: message }, { retryAfterMs: 1000 });
}
