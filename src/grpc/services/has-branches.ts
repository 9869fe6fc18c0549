import { hasRefs, type RefSnapshot } from "../../refs/index.ts";

/** Whether a repository has any branch. */
export function hasBranches({ refs }: Pick<RefSnapshot, "refs">): boolean {
  return hasRefs(refs, "refs/heads/");
}
