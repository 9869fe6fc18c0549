import type { RefSnapshot } from "../../refs/index.ts";

/** Whether a repository has any branch. */
export function hasBranches({ refs }: Pick<RefSnapshot, "refs">): boolean {
  const [branch] = refs.withPrefix("refs/heads/");
  return branch !== undefined;
}
