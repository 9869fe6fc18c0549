import type { CodedError } from "../base/index.ts";

/** Why a ref update was rejected. */
export type RefProblem =
  /** The ref to create already exists. */
  | "exists"
  /** The ref does not have the expected old value. */
  | "elsewhere"
  /** Another process holds the ref's lock. */
  | "locked"
  /** A directory/file conflict with another ref. */
  | "name conflict"
  | "bad name"
  | "missing object"
  /** A branch must point at a commit. */
  | "no commit"
  /** Git rejects a new object. */
  | "bad object"
  | "other";

/** Why an update is rejected. */
export interface Rejection {
  /** "atomic": only because another update of the same atomic write is. "forbidden": by the rules of its branch. */
  readonly problem: RefProblem | "atomic" | "forbidden";
  /** What git's client shows beside the ref. */
  readonly reason: string;
  /** What to throw at a caller who is no git client, if that says more than `problem`. */
  readonly error?: CodedError;
}

export const atomicFailure: Rejection = { problem: "atomic", reason: "atomic push failure" };
export const badName: Rejection = { problem: "bad name", reason: "funny refname" };
export const missingObjects: Rejection = { problem: "missing object", reason: "missing necessary objects" };

/** A rejection that no caller tells apart from others. */
export function otherRejection(reason: string): Rejection {
  return { problem: "other", reason };
}
