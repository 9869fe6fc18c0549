import { CodedError, type Placement } from "../../base/index.ts";
import type { Catalog } from "../../catalog/index.ts";
import { type HeatOptions, HeatWatch, type HeatWatchDeps, type ReadMeter } from "../../maintenance/index.ts";
import type { ClusteredRepositoriesDeps } from "../../repository/index.ts";
import { callPlacement, type MemberView, ownersOf } from "../../routing/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import { type WarmCalls, warmOnMember, warmOwners } from "../takeover/warm-on-member.ts";

export interface HeatParts {
  readonly node: Pick<HeatWatchDeps, "clock" | "random" | "logger" | "metrics" | "tasks"> & {
    readonly name: string;
    readonly views: MemberViews;
  };
  readonly catalog: Pick<Catalog, "placementOf" | "noteHeat">;
  readonly meter: ReadMeter;
  readonly calls: WarmCalls;
}

/** The callback through which repositories report reads to `meter`. None without a heat watch, since nothing would drain the meter. */
export function meteredReads({ hotReads }: HeatOptions, meter: ReadMeter): ClusteredRepositoriesDeps["onRead"] {
  return hotReads === 0 ? undefined : (relativePath) => meter.begin(relativePath);
}

/** Creates the watcher that gives this node's hot repositories more owners. */
export function openHeatWatch(options: HeatOptions, { node, catalog, meter, calls }: HeatParts): HeatWatch {
  const { storageName } = calls;
  const prepare: HeatWatchDeps["prepare"] = async (relativePath, replicas, signal) => {
    const view = node.views.current;
    const repository = { storageName, relativePath };
    const placement = placementHere(view, repository, catalog.placementOf(relativePath));
    const added = placement ? addedOwners(view, repository, placement, replicas) : [];
    const owners = await warmOwners(added, (member) => warmOnMember(member, [relativePath], calls, signal), signal);
    signal.throwIfAborted();
    // If one does not respond, the others still help.
    if (added.length > 0 && owners.every(({ problem }) => problem !== "")) {
      throw new CodedError("node_unavailable", "no further owner has fetched the repository", { problem: owners[0]?.problem });
    }
  };
  return new HeatWatch(options, {
    ...node,
    meter,
    prepare,
    ownersOf: (relativePath) => ownerCounts(node.views.current, { storageName, relativePath }, catalog.placementOf(relativePath)),
    publish: (hot, validMs, signal) => catalog.noteHeat(node.name, hot, validMs, signal),
  });
}

type Repository = Parameters<typeof ownersOf>[1];

/**
 * The placement by which this node owns the repository: the repository's own, or the one that applies to callers in this node's zone.
 * Undefined if the node is not an owner.
 */
function placementHere({ self, ring }: MemberView, repository: Repository, own: Placement): Placement | undefined {
  const zone = ring.sites.find(({ name }) => name === self)?.zone;
  const placements = [own, callPlacement(own, { kind: "read", zone })];
  return placements.find((placement) => ownersOf(ring, repository, placement).some(({ name }) => name === self));
}

/** Undefined if this node is no owner. */
export function ownerCounts(view: MemberView, repository: Repository, own: Placement): ReturnType<HeatWatchDeps["ownersOf"]> {
  const placement = placementHere(view, repository, own);
  if (!placement) return undefined;
  const { ring } = view;
  return {
    owners: ownersOf(ring, repository, placement).length,
    usualOwners: ownersOf(ring, repository, { ...placement, hotReplicas: 0 }).length,
    nodes: ownersOf(ring, repository, { ...placement, hotReplicas: ring.sites.length }).length,
  };
}

/** The ready nodes that become owners of a repository once it has `replicas` owners. */
function addedOwners({ self, ring, members }: MemberView, repository: Repository, placement: Placement, replicas: number) {
  const now = new Set(ownersOf(ring, repository, placement).map(({ name }) => name));
  const next = new Set(ownersOf(ring, repository, { ...placement, hotReplicas: replicas }).map(({ name }) => name));
  return members.filter(({ name, status }) => next.has(name) && !now.has(name) && name !== self && status === "ready");
}
