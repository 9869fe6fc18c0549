import { formatOf, type ReadLeases } from "../../storage/index.ts";

/** The line of `gitaly status` about read leases. It is always ok: without a lease, reads are only slower. Empty if there is nothing to say. */
export function leaseChecks(
  { lease, isUsable, renewalError, counters: { counts } }: Pick<ReadLeases, "lease" | "isUsable" | "renewalError" | "counters">,
  writableFormat: number,
): readonly { readonly name: string; readonly ok: true; readonly message: string; readonly note?: boolean }[] {
  const recallsSent = counts.recallsConfirmed + counts.recallsUnconfirmed;
  if (!lease && recallsSent + counts.revocationsSent === 0) return [];
  const stateOf = () => {
    if (!lease) return "off";
    if (writableFormat < formatOf.leases)
      return `waiting until all members and storage.max_record_format allow record format ${formatOf.leases}`;
    if (!isUsable) return "paused after a revocation or for a drain";
    return renewalError === "" ? "on" : `the last renewal failed (${renewalError})`;
  };
  const state = stateOf();
  const message = [
    state,
    `reads: ${counts.hits} hits, ${counts.misses} misses`,
    `recalls: ${recallsSent} sent (${counts.recallsUnconfirmed} unconfirmed), ${counts.recallsReceived} received`,
    `revocations: ${counts.revocationsSent} sent, ${counts.revocationsReceived} received`,
  ].join("; ");
  return [{ name: "read_leases", ok: true, message, ...(state !== "on" && state !== "off" && { note: true }) }];
}
