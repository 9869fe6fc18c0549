import { isGone, type MemberView } from "../../routing/index.ts";
import type { MemberViews } from "./member-view.ts";

// Each read that falls back to the primary needs the count, and a view never changes.
const counted = new WeakMap<MemberView, number>();

/** The names of the members that run this software, and whether each of them is live. */
export function livenessOf({ members }: MemberView): ReadonlyMap<string, boolean> {
  return new Map(members.filter(({ grpcAddress }) => grpcAddress !== "").map(({ name, status }) => [name, !isGone(status)]));
}

/** Calls `listener` when a live node goes, or repositories get other owners. */
export function onOwnersChange(views: Pick<MemberViews, "current" | "onChange">, listener: () => void): Disposable {
  let before = views.current;
  return views.onChange(() => {
    const [was, now] = [before, views.current];
    before = now;
    if (was.ring.fingerprint !== now.ring.fingerprint) return listener();
    const liveness = livenessOf(now);
    if ([...livenessOf(was)].some(([name, isLive]) => isLive && !liveness.get(name))) listener();
  });
}

/** The number of live nodes in the view, this one included. Members of other software, which have no gRPC address, do not count. */
export function liveNodes(view: MemberView): number {
  const known = counted.get(view);
  if (known !== undefined) return known;
  const { self, members } = view;
  const others = members.filter(({ name, status, grpcAddress }) => name !== self && grpcAddress !== "" && !isGone(status));
  counted.set(view, 1 + others.length);
  return 1 + others.length;
}

/** The names of the live nodes that cannot relay GitLab's callbacks: those of version 0.1.0. */
export function nodesWithoutRelay({ members }: MemberView): readonly string[] {
  return members.filter(({ status, version }) => !isGone(status) && version === "0.1.0").map(({ name }) => name);
}
