import { expect, test } from "vitest";
import { parseAddress } from "../../../src/client/address.ts";
import { type KnownNodes, noNodes } from "../../../src/client/known-nodes.ts";
import { KnownRing } from "../../../src/client/known-ring.ts";
import { OwnerCache } from "../../../src/client/owner-cache.ts";
import { ringMessageOf } from "../../support/client/ring-message.ts";

const owner = (host: string): KnownNodes => ({ owners: [{ address: parseAddress(`${host}:1`), zone: "" }], ownerCount: 1, fallbacks: [] });
const [a, b] = [owner("a"), owner("b")];
const urls = ({ owners, fallbacks }: KnownNodes) => [...owners.map(({ address }) => address.url), ...fallbacks.map(({ url }) => url)];

test("owners are remembered until the ring changes, they fail, or the memory is full", () => {
  const memory = new OwnerCache(2);
  memory.set("x", a, "ring-1");
  memory.set("y", b, "ring-1");
  expect(memory.nodesFor("x")).toEqual(a);
  memory.set("z", a, "ring-1");
  expect(memory.nodesFor("y")).toEqual(noNodes);
  memory.invalidate("x");
  expect(memory.nodesFor("x")).toEqual(noNodes);
  memory.set("x", b, "ring-2");
  expect([memory.nodesFor("z"), memory.nodesFor("x")]).toEqual([noNodes, b]);
});

test("what a redirect says counts before what the ring gives, until another ring is known", () => {
  const memory = new OwnerCache(10);
  const ring = new KnownRing(ringMessageOf(["n1"]));
  memory.setRing(ring);
  memory.set("x", a, ring.fingerprint);
  expect(urls(memory.nodesFor("x"))).toEqual(["grpc://a:1", "grpc://n1:1"]);
  expect(urls(memory.nodesFor("y"))).toEqual(["grpc://n1:1"]);
  memory.setRing(new KnownRing(ringMessageOf(["n2"])));
  expect(urls(memory.nodesFor("x"))).toEqual(["grpc://n2:1"]);
});

test("an owner that a redirect has named is not asked while the ring suspects it", () => {
  const memory = new OwnerCache(10);
  const names = ["n1", "n2"];
  const { fingerprint } = new KnownRing(ringMessageOf(names));
  const owners = names.flatMap((name) => owner(name).owners);
  memory.set("x", { owners, ownerCount: 2, fallbacks: [] }, fingerprint);
  memory.setRing(new KnownRing(ringMessageOf(names, { suspects: ["n1"] })));
  expect(memory.nodesFor("x")).toMatchObject({ owners: [{ address: { host: "n2" } }], ownerCount: 2 });
  memory.setRing(new KnownRing(ringMessageOf(names)));
  expect(memory.nodesFor("x").owners).toEqual(owners);
});

test("while a change spreads, redirects of the next ring and of the described one count", () => {
  const memory = new OwnerCache(10);
  const ring = new KnownRing(ringMessageOf(["n1"]));
  memory.setRing(ring);
  memory.set("x", a, ring.fingerprint);
  memory.set("y", b, "the next ring");
  expect([urls(memory.nodesFor("x"))[0], urls(memory.nodesFor("y"))[0]]).toEqual(["grpc://a:1", "grpc://b:1"]);
});

test("calls with different zones or replica counts do not share an entry", () => {
  const memory = new OwnerCache(10);
  memory.set("x", a, "ring", { zone: "eu", replicas: 0 });
  expect(memory.nodesFor("x", { zone: "us", replicas: 0 })).toEqual(noNodes);
  expect(memory.nodesFor("x", { zone: "eu", replicas: 3 })).toEqual(noNodes);
});

test("calls with wishes have entries of their own, since they may have other owners", () => {
  for (const wish of [
    { zone: "eu", replicas: 0 },
    { zone: "", replicas: 3 },
  ]) {
    const memory = new OwnerCache(10);
    memory.set("x", a, "ring", wish);
    memory.set("x", b, "ring");
    expect([memory.nodesFor("x", wish), memory.nodesFor("x")]).toEqual([a, b]);
    memory.invalidate("x", wish);
    expect([memory.nodesFor("x", wish), memory.nodesFor("x")]).toEqual([noNodes, b]);
  }
});
