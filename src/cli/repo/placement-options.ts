import type { SetPlacementRequest } from "../../proto/gen/gitaly_gossip/v1/SetPlacementRequest.ts";
import { UsageError } from "../errors.ts";
import { plain } from "../output.ts";

/** Options of `repo set` that say which nodes serve a repository. */
export interface PlacementOptions {
  /** A number, or "default". */
  readonly replicas?: string;
  /** False after `--no-zone`. */
  readonly zone?: string | false;
  readonly preferZone?: string;
}

type PlacementChange = Pick<SetPlacementRequest, "replicas" | "zone">;

/** Reads the options. Undefined if there are none. Errors: `UsageError`. */
export function placementChange({ replicas, zone, preferZone }: PlacementOptions): PlacementChange | undefined {
  if (replicas === undefined && zone === undefined && preferZone === undefined) return undefined;
  if (replicas !== undefined && !/^(default|[1-9]\d{0,3})$/.test(replicas)) {
    throw new UsageError("--replicas must be a number from 1, or default");
  }
  if (zone !== undefined && preferZone !== undefined) throw new UsageError("--prefer-zone cannot be combined with --zone or --no-zone");
  const name = preferZone ?? zone;
  if (name === "") throw new UsageError("a zone needs a name", "--no-zone lets any zone serve the repository");
  return {
    ...(replicas !== undefined && { replicas: replicas === "default" ? 0 : Number(replicas) }),
    ...(name !== undefined && { zone: name === false ? {} : { name, pinned: preferZone === undefined } }),
  };
}

/** Describes the change for the user. */
export function describePlacement({ replicas, zone }: PlacementChange): string {
  const count = replicas === undefined ? [] : [replicas === 0 ? "on as many nodes as the cluster's default" : `on ${replicas} nodes`];
  const zoneText = zone ? [zone.name ? `${zone.pinned ? "only" : "first"} in zone ${plain(zone.name)}` : "in any zone"] : [];
  return [...count, ...zoneText].join(", ");
}
