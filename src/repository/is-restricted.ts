import type { CheckedPush } from "../git/index.ts";

/** Whether `receive.denyDeletes` and `receive.denyNonFastForwards` apply to a write. */
export function isRestricted(push: Pick<CheckedPush, "isPush" | "isRestricted">): boolean {
  return push.isPush !== false || push.isRestricted === true;
}
