import type { Ring, Site } from "./ring.ts";

/** The probabilities that the sites of one zone are cheaper than a given cost. */
interface ZoneProbabilities {
  readonly size: number;
  readonly bySite: readonly number[];
  /** The probability that exactly 0, 1, 2, … of them are cheaper. */
  readonly byCount: readonly number[];
}

/**
 * The fraction of all keys that each site owns, from 0 to 1, for keys with the default placement. It follows from the weights and zones, by
 * the rules of `placedOwners`.
 */
export function ownerShares({ sites, replicas }: Pick<Ring, "sites" | "replicas">): ReadonlyMap<string, number> {
  if (replicas >= sites.length) return new Map(sites.map(({ name }) => [name, 1]));
  const zones = new Map<string, number[]>();
  for (const { zone = "", weight } of sites) {
    const inZone = zones.get(zone);
    if (inZone) inZone.push(weight);
    else zones.set(zone, [weight]);
  }
  // Equal sites have equal shares.
  const kindOf = ({ zone = "", weight }: Site) => `${weight} ${zone}`;
  const kinds = new Map(sites.map((site) => [kindOf(site), { site, share: 0 }]));
  const weights = sites.map(({ weight }) => weight);
  const highestCost = 20 / Math.min(...weights);
  // The share is an integral over the costs that a site has for different keys. On a logarithmic scale, few steps suffice.
  const step = Math.max(0.2, 1 / Math.sqrt(replicas + 1));
  for (let cost = 1e-4 / sumOf(weights); cost < highestCost; cost *= Math.exp(step)) {
    const probabilities = new Map([...zones].map(([zone, inZone]) => [zone, probabilitiesAt(cost, inZone, replicas)]));
    for (const kind of kinds.values()) {
      const { zone = "", weight } = kind.site;
      const density = step * weight * cost * Math.exp(-weight * cost);
      if (density > 1e-9)
        kind.share += density * ownershipProbability(zone, zones.get(zone)?.indexOf(weight) ?? 0, probabilities, replicas);
    }
  }
  return new Map(sites.map((site) => [site.name, Math.min(1, kinds.get(kindOf(site))?.share ?? 0)]));
}

function probabilitiesAt(cost: number, weights: readonly number[], replicas: number): ZoneProbabilities {
  const bySite = weights.map((weight) => 1 - Math.exp(-weight * cost));
  return { size: weights.length, bySite, byCount: countDistribution(bySite, replicas) };
}

/** The probability that the site at `index` of a zone owns a key, given the cost for which `probabilities` were computed. */
function ownershipProbability(
  zone: string,
  index: number,
  probabilities: ReadonlyMap<string, ZoneProbabilities>,
  replicas: number,
): number {
  const neighbours = countDistribution(probabilities.get(zone)?.bySite ?? [], replicas, index);
  const others = [...probabilities].filter(([name]) => name !== zone).map(([, other]) => other);
  let probability = 0;
  // A site with n cheaper ones in its zone is picked in round n, after n sites of every zone.
  for (let round = 0; round < replicas; round++) {
    const taken = round + sumOf(others.map(({ size }) => Math.min(size, round)));
    if (taken >= replicas) break;
    const cheaperInRound = others.map(({ byCount }) => 1 - sumOf(byCount.slice(0, round + 1)));
    probability += (neighbours[round] ?? 0) * sumOf(countDistribution(cheaperInRound, replicas - taken));
  }
  return probability;
}

/**
 * The probability that exactly 0, 1, 2, … of the independent events occur, up to `limit` entries. `without` is the index of an event to
 * omit.
 */
function countDistribution(probabilities: readonly number[], limit: number, without = -1): number[] {
  const counts = new Array<number>(limit).fill(0);
  counts[0] = 1;
  for (let i = 0; i < probabilities.length; i++) {
    if (i === without) continue;
    const probability = probabilities[i] as number;
    for (let count = limit - 1; count > 0; count--) {
      counts[count] = (counts[count] as number) * (1 - probability) + (counts[count - 1] as number) * probability;
    }
    counts[0] = (counts[0] as number) * (1 - probability);
  }
  return counts;
}

function sumOf(values: readonly number[]): number {
  let sum = 0;
  for (const value of values) sum += value;
  return sum;
}
