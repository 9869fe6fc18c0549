import type { Placement } from "../base/index.ts";

/** A call's overrides of the repository's own placement. */
export interface CallPlacementOptions {
  readonly kind: "read" | "write";
  /** Number of owners. */
  readonly replicas?: number | undefined;
  /** The caller's zone. Applies only to reads: writes are faster if they all go to one node. */
  readonly zone?: string | undefined;
}

/** The effective placement of a repository for one call. A zone pinned by the operator is not overridden. */
export function callPlacement(placement: Placement, { kind, replicas, zone = "" }: CallPlacementOptions): Placement {
  const zoned = kind === "read" && zone !== "" && !placement.pinned ? { ...placement, zone } : placement;
  return replicas === undefined ? zoned : { ...zoned, replicas, hotReplicas: 0 };
}
