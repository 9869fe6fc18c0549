/** Something that was not copied, and why. */
export interface Problem {
  /** Undefined if it concerns the whole repository. */
  readonly ref: string | undefined;
  readonly reason: string;
}

/** The result of importing one repository. */
export interface Outcome {
  readonly result: "created" | "updated" | "unchanged";
  /** Refs that were created, moved or deleted. */
  readonly changedRefs: number;
  /** Refs that only the cluster has, and that stay. */
  readonly keptRefs: number;
  readonly problems: readonly Problem[];
}
