import type { ChangeStatus } from "../../../operations/read/index.ts";

/** Maps git's status letters to the enum of `gitaly.ChangedPaths`. */
export const statusNames = {
  A: "ADDED",
  M: "MODIFIED",
  D: "DELETED",
  T: "TYPE_CHANGE",
  C: "COPIED",
  R: "RENAMED",
} as const satisfies Readonly<Record<ChangeStatus, string>>;
