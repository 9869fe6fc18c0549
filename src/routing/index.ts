export { callPlacement, type Decision, decide, type Intent, type RoutingOptions } from "./decide.ts";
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
export { explainOwners, ownersOf, ringKey } from "./owners-of.ts";
export { ReadSpread } from "./read-spread.ts";
export { headerNumber, requestedPlacement } from "./routing-headers.ts";
