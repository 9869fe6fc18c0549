import type { ByteString } from "../../../base/index.ts";
import type { SourceRefs } from "./source-refs.ts";

/** Something that was not copied, and why. */
export interface Problem {
  /** Undefined if it concerns an LFS object or the whole repository. */
  readonly ref: ByteString | undefined;
  /** The LFS object that it concerns, with a path of its pointer. */
  readonly lfsObject?: { readonly oid: string; readonly path: ByteString };
  readonly reason: string;
}

/** The result of importing one repository. */
export interface Outcome {
  readonly result: "created" | "updated" | "unchanged" | "failed";
  /** Refs that were created, moved or deleted. */
  readonly changedRefs: number;
  /** Refs that only the cluster has, and that stay. */
  readonly keptRefs: number;
  readonly copiedLfsObjects: number;
  readonly problems: readonly Problem[];
}

/** The outcome of an import that failed as a whole. */
export function failedOutcome(reason: string): Outcome {
  return { result: "failed", changedRefs: 0, keptRefs: 0, copiedLfsObjects: 0, problems: [{ ref: undefined, reason }] };
}

/** What the attempts to import one repository have done so far. */
export interface Tally {
  /** The source's refs, if an attempt has created the repository. */
  createdFrom?: SourceRefs;
  changedRefs: number;
  copiedLfsObjects: number;
}
