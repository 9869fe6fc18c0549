export type { Decision, Intent, RoutingOptions } from "./decide.ts";
export { callPlacement, decide } from "./decide.ts";
export { explainOwners } from "./explain-owners.ts";
export { gainedOwners, ringWith, ringWithout } from "./future-ring.ts";
export {
  fullNote,
  isGone,
  type MemberInfo,
  type MemberStatus,
  type MemberView,
  maxWeight,
  nodesWithoutProtection,
  type SettingConflict,
} from "./member-view.ts";
export { ownersOf, ringKey } from "./owners-of.ts";
export { ReadSpread } from "./read-spread.ts";
