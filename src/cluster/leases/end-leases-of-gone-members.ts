import { isGone } from "../../routing/index.ts";
import type { Lease } from "../../storage/index.ts";
import type { MemberViews } from "../membership/member-view.ts";

/** Calls `end` with the lease of a member as soon as it fails, leaves or restarts, so that later writes need not wait for that. */
export function endLeasesOfGoneMembers(views: MemberViews, end: (lease: Lease) => void): Disposable {
  let known = new Map<string, Lease>();
  const update = () => {
    const { self, members } = views.current;
    const others = members.filter(({ name, status }) => name !== self && !isGone(status));
    const live = new Map(others.flatMap(({ lease }) => (lease ? [[lease.id, lease] as const] : [])));
    for (const [id, lease] of known) if (!live.has(id)) end(lease);
    known = live;
  };
  update();
  return views.onChange(update);
}
