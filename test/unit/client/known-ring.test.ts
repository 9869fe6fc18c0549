import { expect, test } from "vitest";
import { KnownRing } from "../../../src/client/known-ring.ts";
import { Ring } from "../../../src/ring/index.ts";
import { ringMessageOf } from "../../support/client/ring-message.ts";

const names = ["n1", "n2", "n3", "n4", "n5", "n6"];
const path = "default\0group/project.git";
const order = new Ring(names.map((name) => ({ name, weight: 1 }))).owners(path, names.length).map(({ name }) => name);
const asked = (ring: KnownRing, repository = path) => {
  const { owners, fallbacks } = ring.nodesFor(repository);
  return [...owners.map(({ address }) => address), ...fallbacks].map(({ host }) => host);
};

test("the owners come first, then the nodes that would own the repository without them", () => {
  expect(asked(new KnownRing(ringMessageOf(names)))).toEqual(order.slice(0, 4));
  expect(asked(new KnownRing(ringMessageOf(names, { replicas: 2 })))).toEqual(order.slice(0, 5));
});

test("suspects are not asked", () => {
  const ring = new KnownRing(ringMessageOf(names, { suspects: order.slice(0, 1) }));
  expect(asked(ring)).toEqual(order.slice(1, 4));
  expect(ring.nodes.map(({ host }) => host).sort()).toEqual([...order.slice(1)].sort());
});

test("if the nodes compute owners in another way, the client leaves that to them", () => {
  const ring = new KnownRing({ ...ringMessageOf(names), ringFingerprint: "0123456789abcdef" });
  expect(asked(ring)).toEqual([]);
  expect(ring.nodes).toHaveLength(names.length);
});

test("a path that is too long for any repository has no owners, and nodes without a valid address are not asked", () => {
  expect(asked(new KnownRing(ringMessageOf(names)), `default\0${"x".repeat(10_000)}`)).toEqual([]);
  const message = ringMessageOf(names);
  const [lost] = order;
  const sites = message.sites.map((site) => (site.name === lost ? { ...site, grpcAddress: "" } : site));
  expect(asked(new KnownRing({ ...message, sites }))).toEqual(order.slice(1, 4));
});
