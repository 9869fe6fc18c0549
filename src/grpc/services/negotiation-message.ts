import type { NegotiationStatistics } from "../../git/index.ts";
import type { PackfileNegotiationStatistics } from "../../proto/gen/gitaly/PackfileNegotiationStatistics.ts";

/** Converts a fetch's negotiation statistics to the message that GitLab logs. */
export function negotiationMessage({ payloadBytes, capabilities, ...counts }: NegotiationStatistics): PackfileNegotiationStatistics {
  return { ...counts, payloadSize: payloadBytes, caps: [...capabilities] };
}
