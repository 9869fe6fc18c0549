import { isGone, type MemberView } from "../../routing/index.ts";

/** The names of the live nodes that cannot relay GitLab's callbacks: those of version 0.1.0. */
export function nodesWithoutRelay({ members }: MemberView): readonly string[] {
  return members.filter(({ status, version }) => !isGone(status) && version === "0.1.0").map(({ name }) => name);
}
