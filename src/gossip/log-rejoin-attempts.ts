import { type Clock, CodedError } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { formatAddress } from "./address.ts";
import { LimitedWarnings } from "./limited-warnings.ts";
import type { RejoinDeps } from "./rejoin.ts";

/** Logs the outcome of each attempt to reach a lost peer. Failures are routine, unless another cluster responds. */
export function logRejoinAttempts(deps: { readonly clock: Clock; readonly logger: Logger }): RejoinDeps["onAttempt"] {
  const refusals = new LimitedWarnings(deps);
  return (to, error) => {
    const fields = { address: formatAddress(to), error };
    if (error === undefined) deps.logger.info("reached a lost gossip peer", fields);
    else if (CodedError.is(error, "cluster_mismatch")) refusals.warn(error.message, fields);
    else deps.logger.debug("a lost gossip peer does not respond", fields);
  };
}
