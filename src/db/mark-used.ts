import type { Analysis } from "./analyse.ts";
import type { Lease } from "./hosts/host.ts";

/** Call this before a text runs on a lent connection, so that the next borrower finds nothing of it. */
export function markUsed(lease: Lease, { leavesState, needsReset }: Analysis): void {
  if (leavesState) lease.discard();
  else if (needsReset) lease.reset();
}
