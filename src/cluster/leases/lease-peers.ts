import type { Placement } from "../../base/index.ts";
import { isGone, type MemberInfo, ownersOf } from "../../routing/index.ts";
import type { LeasePeers, Recall } from "../../storage/index.ts";
import type { MemberViews } from "../membership/member-view.ts";

/** Sends a recall to a member, and resolves with whether it confirmed. Rejects if it does not respond. */
export type SendRecall = (member: MemberInfo, recall: Recall, signal: AbortSignal) => Promise<boolean>;

export interface LeasePeersDeps {
  readonly views: Pick<MemberViews, "current">;
  readonly placementOf: (relativePath: string) => Placement | undefined;
  readonly sendRecall: SendRecall;
}

/** The holders of read leases among the members. A holder that gossip does not know as live gets no recall, so its lease is revoked. */
export function leasePeers(storageName: string, { views, placementOf, sendRecall }: LeasePeersDeps): LeasePeers {
  return {
    async recall(recall, signal) {
      const holder = views.current.members.find(({ lease, status }) => lease?.id === recall.leaseId && !isGone(status));
      return holder !== undefined && (await sendRecall(holder, recall, signal).catch(() => false));
    },
    leasesOfOwners(relativePath) {
      const { ring, members } = views.current;
      const owners = new Set(ownersOf(ring, { storageName, relativePath }, placementOf(relativePath)).map(({ name }) => name));
      return members.flatMap(({ name, lease }) => (lease && owners.has(name) ? [lease.id] : []));
    },
    leases: () => views.current.members.flatMap(({ lease, status }) => (lease && !isGone(status) ? [lease] : [])),
  };
}
