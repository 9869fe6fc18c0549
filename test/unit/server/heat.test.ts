import { expect, test } from "vitest";
import { defaultPlacement } from "../../../src/base/index.ts";
import { meteredReads, ownerCounts } from "../../../src/cluster/load/open-heat-watch.ts";
import { ReadMeter } from "../../../src/maintenance/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import { ownersOf } from "../../../src/routing/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

const repository = { storageName: "default", relativePath: "a.git" };
const ring = new Ring(["a", "b", "c", "d"].map((name) => ({ name, weight: 1, zone: name < "c" ? "eu" : "us" })));
const self = ownersOf(ring, repository)[0]?.name ?? "";
const view = { self, ring, members: [] };

test("an owner knows how many owners there are, without the heat, and at most", () => {
  expect(ownerCounts(view, repository, defaultPlacement)).toEqual({ owners: 1, usualOwners: 1, nodes: 4 });
  expect(ownerCounts(view, repository, { ...defaultPlacement, replicas: 2, hotReplicas: 3 })).toEqual({
    owners: 3,
    usualOwners: 2,
    nodes: 4,
  });
  const zone = ring.sites.find(({ name }) => name === self)?.zone ?? "";
  expect(ownerCounts(view, repository, { ...defaultPlacement, zone, pinned: true })?.nodes).toBe(2);
});

test("a node that owns a repository only for callers in its own zone counts as an owner, any other node does not", () => {
  const zoneOf = (name: string) => ring.sites.find((site) => site.name === name)?.zone ?? "";
  for (const { name, zone = "" } of ring.sites) {
    const [first] = ownersOf(ring, repository, { ...defaultPlacement, zone });
    const counts = ownerCounts({ ...view, self: name }, repository, defaultPlacement);
    expect(counts).toEqual(name === first?.name ? { owners: 1, usualOwners: 1, nodes: 4 } : undefined);
    // Nobody reads a pinned repository elsewhere.
    if (zone !== zoneOf(self)) {
      const pinned = { ...defaultPlacement, zone: zoneOf(self), pinned: true };
      expect(ownerCounts({ ...view, self: name }, repository, pinned)).toBeUndefined();
    }
  }
});

test("reads are counted only if the node looks for hot repositories", () => {
  const meter = new ReadMeter({ clock: new SimClock() });
  expect(meteredReads({ hotReads: 0, maxReplicas: 8 }, meter)).toBeUndefined();
  expect(meteredReads({ hotReads: 8, maxReplicas: 8 }, meter)).toBeDefined();
});
