import { expect, test } from "vitest";
import { defaultPlacement, type Placement } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import { type RpcNodes, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

const repositoryAt = (relativePath: string) => ({ storageName: "default", relativePath });

/** How many reads and writes each node has served. */
function served({ nodes }: RpcNodes, method = "FindDefaultBranchName"): Record<string, number> {
  return Object.fromEntries(nodes.map(({ name, handled }) => [name, handled.filter((one) => one === method).length]));
}

test("reads that arrive anywhere are shared by the three owners, and a fourth node never gets one", async () => {
  await using cluster = await startRpcNodes(4, toyServices, { replicas: 3, spreads: true });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n3"));
  for (let i = 0; i < 200; i++) {
    // A client that knows nothing yet.
    await using client = new GitalyClient({ addresses: cluster.nodes[i % 4]?.address ?? "" });
    await client.ref.findDefaultBranchName({ repository });
  }
  const { n1 = 0, n2 = 0, n3 = 0, n4 } = served(cluster);
  expect(n4).toBe(0);
  for (const count of [n1, n2, n3]) expect(count).toBeGreaterThan(30);
});

test("a client that was redirected once shares its reads among all owners, and writes to the first", async () => {
  await using cluster = await startRpcNodes(4, toyServices, { replicas: 3, spreads: true });
  const repository = repositoryAt(cluster.pathOwnedBy("n2", "n1", "n3"));
  await using client = new GitalyClient({ addresses: cluster.nodes[3]?.address ?? "" });
  let redirects = 0;
  const onHeader = ({ hops }: { hops: number }) => {
    redirects += hops;
  };
  for (let i = 0; i < 300; i++) {
    await client.ref.findDefaultBranchName({ repository }, { onHeader });
    if (i % 10 === 0) await client.repository.createRepository({ repository }, { onHeader });
  }
  const { n1 = 0, n2 = 0, n3 = 0, n4 } = served(cluster);
  expect(n4).toBe(0);
  for (const count of [n1, n2, n3]) expect(count).toBeGreaterThan(60);
  expect(served(cluster, "CreateRepository")).toEqual({ n1: 0, n2: 30, n3: 0, n4: 0 });
  expect(redirects).toBe(1);
});

test("a client that knows one owner of several learns of the others, and one that knows none stays with the owner that it has", async () => {
  const placementOf = () => ({ ...defaultPlacement, replicas: 3 });
  await using cluster = await startRpcNodes(4, toyServices, { spreads: true, placementOf });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n3"));
  const addresses = cluster.nodes[0]?.address ?? "";
  await using client = new GitalyClient({ addresses });
  for (let i = 0; i < 10; i++) await client.ref.findDefaultBranchName({ repository });
  expect(served(cluster)).toEqual({ n1: 10, n2: 0, n3: 0, n4: 0 });
  const metadata = { "gitaly-known-owners": "1" };
  const hops: number[] = [];
  await client.ref.findDefaultBranchName({ repository }, { metadata, onHeader: (info) => void hops.push(info.hops) });
  expect(hops).toEqual([1]);
  for (let i = 0; i < 50; i++) await client.ref.findDefaultBranchName({ repository });
  for (const name of ["n1", "n2", "n3"]) expect(served(cluster)[name]).toBeGreaterThan(5);
});

test("calls that set their own number of owners do not change where others go", async () => {
  await using cluster = await startRpcNodes(5, toyServices, { spreads: true });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n3"));
  await using client = new GitalyClient({ addresses: cluster.nodes[3]?.address ?? "" });
  let redirects = 0;
  const onHeader = ({ hops }: { hops: number }) => {
    redirects += hops;
  };
  for (let i = 0; i < 100; i++) {
    await client.ref.findDefaultBranchName({ repository }, { onHeader });
    await client.ref.findDefaultBranchName({ repository }, { onHeader, metadata: { "gitaly-replicas": "3" } });
  }
  const { n1 = 0, n2 = 0, n3 = 0, n4, n5 } = served(cluster);
  expect([n4, n5]).toEqual([0, 0]);
  expect(n1).toBeGreaterThan(100);
  for (const count of [n2, n3]) expect(count).toBeGreaterThan(10);
  // One for each kind of call, if the client does not know the ring by then.
  expect(redirects).toBeLessThanOrEqual(2);
});

test("clients that stay with the owner of a repository follow when it gets hot, and come back when it is not", async () => {
  let placement: Placement = defaultPlacement;
  await using cluster = await startRpcNodes(4, toyServices, { spreads: true, placementOf: () => placement });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n3"));
  await using client = new GitalyClient({ addresses: cluster.nodes[3]?.address ?? "" });
  const read = async (count: number) => {
    for (const { handled } of cluster.nodes) handled.length = 0;
    for (let i = 0; i < count; i++) await client.ref.findDefaultBranchName({ repository });
    return served(cluster);
  };
  expect(await read(20)).toEqual({ n1: 20, n2: 0, n3: 0, n4: 0 });
  placement = { ...defaultPlacement, hotReplicas: 3 };
  const { n4, ...owners } = await read(300);
  expect(n4).toBe(0);
  for (const count of Object.values(owners)) expect(count).toBeGreaterThan(60);
  placement = defaultPlacement;
  expect(await read(20)).toEqual({ n1: 20, n2: 0, n3: 0, n4: 0 });
});

/** Puts the nodes into these zones. */
function setZones({ nodes }: RpcNodes, zones: Readonly<Record<string, string>>): void {
  for (const node of nodes) {
    const { ring, members, self } = node.view;
    const sites = ring.sites.map((site) => ({ ...site, zone: zones[site.name] ?? "" }));
    node.view = { self, ring: new Ring(sites, ring), members: members.map((member) => ({ ...member, zone: zones[member.name] ?? "" })) };
  }
}

test("when a repository gets hot, clients in a zone with one owner read from all owners", async () => {
  let placement: Placement = defaultPlacement;
  await using cluster = await startRpcNodes(4, toyServices, { spreads: true, placementOf: () => placement });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n3", "n4"));
  setZones(cluster, { n1: "us", n2: "us", n3: "ap", n4: "eu" });
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "", zone: "eu" });
  const read = async (count: number) => {
    for (const { handled } of cluster.nodes) handled.length = 0;
    for (let i = 0; i < count; i++) await client.ref.findDefaultBranchName({ repository });
    return served(cluster);
  };
  const atHome = { n1: 0, n2: 0, n3: 0, n4: 20 };
  expect(await read(20)).toEqual(atHome);
  placement = { ...defaultPlacement, hotReplicas: 4 };
  for (const count of Object.values(await read(300))) expect(count).toBeGreaterThan(40);
  placement = defaultPlacement;
  expect(await read(20)).toEqual(atHome);
});

test("a client in a zone reads there, and its writes go where all writes go", async () => {
  await using cluster = await startRpcNodes(4, toyServices, { spreads: true });
  const repository = repositoryAt(cluster.pathOwnedBy("n1", "n2", "n4", "n3"));
  setZones(cluster, { n1: "us", n2: "us", n3: "eu", n4: "eu" });
  await using client = new GitalyClient({ addresses: cluster.nodes[1]?.address ?? "", zone: "eu" });
  let redirects = 0;
  for (let i = 0; i < 10; i++) {
    const onHeader = ({ hops }: { hops: number }) => {
      redirects += hops;
    };
    await client.ref.findDefaultBranchName({ repository }, { onHeader });
    await client.repository.createRepository({ repository }, { onHeader });
  }
  expect(served(cluster)).toEqual({ n1: 0, n2: 0, n3: 0, n4: 10 });
  expect(served(cluster, "CreateRepository")).toEqual({ n1: 10, n2: 0, n3: 0, n4: 0 });
  // One for reads, and one for writes if the client does not know the ring by then.
  expect(redirects).toBeLessThanOrEqual(2);
});
