import { CodedError } from "../../../base/index.ts";
import { type MemberView, nodesWithoutProtection } from "../../../routing/index.ts";

const maxNamed = 10;

/** Refuses a rule that some member would not enforce. Errors: `failed_precondition`. */
export function checkEnforced(view: MemberView, rule: "branch protection" | "token revocations"): void {
  const nodes = nodesWithoutProtection(view);
  if (nodes.length === 0) return;
  const names = nodes.length > maxNamed ? [...nodes.slice(0, maxNamed), `${nodes.length - maxNamed} more`] : nodes;
  throw new CodedError("failed_precondition", `upgrade these nodes first, which do not enforce ${rule}: ${names.join(", ")}`);
}
