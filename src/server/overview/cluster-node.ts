import type { ClusterNode, NodeReport } from "../../http/ui/index.ts";
import type { StatusResponse } from "../../proto/gen/gitaly_gossip/v1/StatusResponse.ts";
import { fullNote, type MemberInfo } from "../../routing/index.ts";
import type { PollResult } from "./member-reports.ts";
import { reportOf } from "./report-of.ts";
import type { RingShares } from "./ring-shares.ts";

/** Combines what is known about a member. */
export function clusterNode(member: MemberInfo, result: PollResult<NodeReport> | undefined, shares: RingShares): ClusterNode {
  const { name, status, httpUrl, zone, version, weight, loadPercent } = member;
  return {
    name,
    status,
    httpUrl,
    zone,
    version,
    weight,
    loadPercent,
    note: fullNote(member),
    share: shares.shares.get(name) ?? 0,
    nextShare: status === "warming" && weight > 0 ? shares.nextShare({ name, weight, zone }) : undefined,
    isResponding: result?.isResponding,
    report: result?.report,
  };
}

export function standaloneNode(own: StatusResponse): ClusterNode {
  const { node = "", state = "", version = "", storages = [] } = own;
  return {
    name: node,
    status: state,
    httpUrl: storages[0]?.httpUrl ?? "",
    version,
    zone: "",
    weight: 0,
    loadPercent: undefined,
    note: "",
    share: 0,
    nextShare: undefined,
    isResponding: true,
    report: reportOf(own),
  };
}
