/** Which nodes serve a repository, where that differs from the cluster's default. */
export interface Placement {
  /** Number of owners (k). 0 means the cluster's default. */
  readonly replicas: number;
  /** The zone that the first owner is in; "" for any. */
  readonly zone: string;
  /** Whether all owners are in `zone`. If no node of the ring is, this has no effect. */
  readonly pinned: boolean;
  /** The minimum number of owners while the repository is hot (has many concurrent reads); else 0. */
  readonly hotReplicas: number;
}

export const defaultPlacement: Placement = Object.freeze({ replicas: 0, zone: "", pinned: false, hotReplicas: 0 });

/** Serializes the zone of a placement for records and the catalog; "" for any. */
export function zoneText({ zone, pinned }: Pick<Placement, "zone" | "pinned">): string {
  return zone === "" ? "" : `${pinned ? "only" : "prefer"} ${zone}`;
}

/** Parses the output of {@link zoneText}. An unknown format from a later version means any zone. */
export function parseZoneText(text: string): Pick<Placement, "zone" | "pinned"> {
  const [, rule, zone = ""] = /^(only|prefer) (.+)$/su.exec(text) ?? [];
  return { zone, pinned: rule === "only" };
}
