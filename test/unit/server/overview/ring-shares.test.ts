import { expect, test } from "vitest";
import { ownerShares, Ring, type Site } from "../../../../src/ring/index.ts";
import { RingShares } from "../../../../src/server/overview/cluster-overview.ts";

const sites: readonly Site[] = [
  { name: "a", weight: 1, zone: "x" },
  { name: "b", weight: 2, zone: "y" },
  { name: "c", weight: 1, zone: "y" },
];
const ring = new Ring(sites, { replicas: 2 });

test("shares stay right for a ring with the same sites, and for no other", () => {
  const shares = new RingShares(ring);
  expect(shares.shares).toEqual(ownerShares(ring));
  expect(shares.isFor(new Ring([...sites].reverse(), { replicas: 2 }))).toBe(true);
  expect(shares.isFor(new Ring(sites, { replicas: 1 }))).toBe(false);
  expect(shares.isFor(new Ring(sites.slice(1), { replicas: 2 }))).toBe(false);
  expect(shares.isFor(new Ring([{ name: "a", weight: 1, zone: "y" }, ...sites.slice(1)], { replicas: 2 }))).toBe(false);
});

test("nodes that start get the share of the ring that has them", () => {
  const shares = new RingShares(ring);
  for (const site of [
    { name: "d", weight: 1, zone: "x" },
    { name: "e", weight: 1, zone: "x" },
    { name: "f", weight: 3, zone: "x" },
    { name: "g", weight: 1, zone: "z" },
  ]) {
    expect(shares.nextShare(site), site.name).toBeCloseTo(ownerShares(new Ring([...sites, site], { replicas: 2 })).get(site.name) ?? 0);
  }
});
