import { isGone, type MemberView } from "../../routing/index.ts";
import type { Lease } from "../../storage/index.ts";
import type { MemberViews } from "../membership/member-view.ts";

/** Calls `end` with the lease of a member as soon as it fails, leaves or restarts, so that later writes need not wait for that. */
export function endLeasesOfGoneMembers(views: Pick<MemberViews, "current" | "onChange">, end: (lease: Lease) => void): Disposable {
  let known = new Map<string, Lease>();
  const update = () => {
    const { self, members } = views.current;
    const others = members.filter(({ name, status }) => name !== self && !isGone(status));
    const live = new Map(others.flatMap(({ lease }) => (lease ? [[lease.id, lease] as const] : [])));
    const gone = [...known.values()].filter(({ id }) => !live.has(id));
    if (gone.length > 0 && !isIsolated(views.current)) for (const lease of gone) end(lease);
    known = live;
  };
  update();
  return views.onChange(update);
}

/** A node that reaches only a minority is probably the one at fault. It revokes a lease only when a write needs that. */
function isIsolated({ members }: MemberView): boolean {
  const expected = members.filter(({ status }) => status !== "left");
  return 2 * expected.filter(({ status }) => status === "failed" || status === "suspect").length > expected.length;
}
