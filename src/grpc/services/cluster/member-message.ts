import type { Member } from "../../../proto/gen/gitaly_gossip/v1/Member.ts";
import { fullNote, type MemberInfo } from "../../../routing/index.ts";

/** Converts a member to its message. */
export function memberMessage(member: MemberInfo): Member {
  const { name, status, grpcAddress, grpcTls, httpUrl, gossipAddress, weight, zone, version, loadPercent = 0 } = member;
  return { name, status, grpcAddress, grpcTls, httpUrl, gossipAddress, weight, zone, version, note: fullNote(member), loadPercent };
}
