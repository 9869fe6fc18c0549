import { defaultPlacement, type Placement, type Random } from "../base/index.ts";
import type { Ring, Site } from "./ring.ts";

/**
 * Returns the sites that own a key, in order of preference: the first takes the writes. Pure, so that all nodes with the same ring and placement
 * agree.
 *
 * The owners are spread over the zones: none has two while another has none. Within that rule the ring's order decides, so a site that joins,
 * leaves or changes its weight moves keys only from or to itself, and more replicas only add owners at the end.
 */
export function placedOwners(ring: Ring, key: Uint8Array | string, placement: Placement = defaultPlacement): Site[] {
  const { zone, pinned } = placement;
  const replicas = Math.max(placement.replicas || ring.replicas, placement.hotReplicas);
  const isZoneKnown = zone !== "" && ring.zones.has(zone);
  // Nearly every key has one owner, anywhere.
  if (!isZoneKnown && (replicas === 1 || ring.zones.size < 2)) return ring.owners(key, replicas);
  const ranked = ring.owners(key, ring.sites.length);
  if (isZoneKnown && pinned) return ranked.filter((site) => site.zone === zone).slice(0, replicas);
  return inRounds(ranked, isZoneKnown ? zone : undefined).slice(0, replicas);
}

/** One site of each zone, then a second one of each, and so on; in each round the preferred zone comes first. */
function inRounds(ranked: readonly Site[], preferred: string | undefined): Site[] {
  const seen = new Map<string, number>();
  const rounds: Site[][] = [];
  for (const site of ranked) {
    const { zone = "" } = site;
    const round = seen.get(zone) ?? 0;
    seen.set(zone, round + 1);
    rounds[round] ??= [];
    if (zone === preferred) rounds[round].unshift(site);
    else rounds[round].push(site);
  }
  return rounds.flat();
}

/**
 * Orders the owners of a key for one read. The first is the less loaded of two random ones (power of two choices), from the caller's zone
 * if it has any. The others follow in their order, as fallbacks.
 */
export function readerFirst<T extends { readonly zone?: string | undefined }>(
  owners: readonly T[],
  zone: string,
  loadOf: (owner: T) => number,
  random: Random,
): readonly T[] {
  if (owners.length < 2) return owners;
  const near = zone === "" ? [] : owners.filter((owner) => owner.zone === zone);
  const candidates = near.length > 0 ? near : owners;
  const one = random.int(candidates.length);
  // Uniformly any index other than `one`.
  const other = candidates.length === 1 ? one : (one + 1 + random.int(candidates.length - 1)) % candidates.length;
  const [a, b] = [candidates[one] as T, candidates[other] as T];
  const chosen = loadOf(b) < loadOf(a) ? b : a;
  return [chosen, ...owners.filter((owner) => owner !== chosen)];
}
