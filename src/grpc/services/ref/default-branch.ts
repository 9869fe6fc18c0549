import type { ByteString } from "../../../base/index.ts";
import type { RefSnapshot } from "../../../refs/index.ts";

/**
 * The default branch: HEAD's branch, else main, master, or the first branch. A detached HEAD has no branch. Undefined if there is no
 * branch.
 */
export function defaultBranch(view: Pick<RefSnapshot, "head" | "refs">): ByteString | undefined {
  for (const name of [view.head, "refs/heads/main", "refs/heads/master"]) {
    if (name !== "HEAD" && view.refs.get(name)) return name;
  }
  for (const { name } of view.refs.withPrefix("refs/heads/")) return name;
  return undefined;
}
