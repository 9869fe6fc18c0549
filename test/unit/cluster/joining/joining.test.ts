import { afterEach, beforeEach, expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { JoinLoop } from "../../../../src/cluster/joining/join-loop.ts";
import { findCluster } from "../../../../src/cluster/joining/locate-cluster.ts";
import { type PeerResponse, type QueryPeersDeps, queryOnce, queryPeer } from "../../../../src/cluster/joining/query-peers.ts";
import type { JoinAddress } from "../../../../src/config/index.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter, simRandom } from "../../../support/base/sim-random.ts";

const clusterId = "00112233445566778899aabbccddeeff";
const answer: PeerResponse = {
  clusterId,
  node: "founder",
  storageName: "default",
  objectStorageUrl: "file:///store",
  objectStorageEmbedded: true,
  databaseDirectory: "",
  databaseUrls: [],
  replicas: 1,
  hashSeed: "0",
  gossipAddresses: ["127.0.0.1:7946"],
  decidedRing: {},
  endpoints: { name: "founder", grpcAddress: "127.0.0.1:8075", grpcTls: false, httpUrl: "", gossipAddress: "127.0.0.1:7946" },
  via: { host: "127.0.0.1", port: 8075, tls: false },
};
const target = (text: string): JoinAddress => ({ scheme: "grpc", host: text, port: 8075, text });
const refuse = () => Promise.reject(new CodedError("node_unavailable", "connection refused"));

let clock: SimClock;
let stop: AbortController;
/** host -> how it answers; a host that is not listed does not resolve. */
let hosts: Map<string, () => Promise<PeerResponse>>;
let asked: string[];
let deps: QueryPeersDeps;

beforeEach(() => {
  clock = new SimClock();
  stop = new AbortController();
  hosts = new Map();
  asked = [];
  deps = {
    clock,
    random: simRandom(1),
    logger: silentLogger,
    resolve: async (name) => {
      const found = [...hosts.keys()].filter((host) => host === name || host.startsWith(`${name}/`));
      if (found.length === 0) throw Object.assign(new Error("not found"), { code: "ENOTFOUND" });
      return found;
    },
    resolveServices: async () => [],
    bootstrap: async ({ host }) => {
      asked.push(host);
      return (hosts.get(host) as () => Promise<PeerResponse>)();
    },
    gossipMembers: async () => [{ host: "a", port: 8075, tls: false }],
  };
});
afterEach(() => stop.abort());

test("a node without a store keeps trying while connections are refused and names do not resolve, and joins soon after a member answers", async () => {
  const reasons: string[] = [];
  const found = findCluster([target("later"), target("down")], deps, (reason) => reasons.push(reason), stop.signal);
  hosts.set("down", refuse);
  await clock.advance(10_000);
  expect(reasons.at(-1)).toMatch(/later: the host name does not resolve \(ENOTFOUND\); .*; down: connection refused/);
  expect(asked.length).toBeGreaterThan(3);
  hosts.set("later", async () => answer);
  await clock.advance(3000);
  expect(await found).toEqual(answer);
});

test("the addresses of a name are tried until one answers, at most five of them", async () => {
  for (let i = 0; i < 4; i++) hosts.set(`many/${i}`, refuse);
  hosts.set("many/live", async () => answer);
  expect(await queryPeer(target("many"), deps, stop.signal)).toEqual(answer);
  asked = [];
  for (let i = 0; i < 200; i++) hosts.set(`crowd/${i}`, refuse);
  await expect(queryPeer(target("crowd"), deps, stop.signal)).rejects.toMatchObject({ code: "node_unavailable" });
  expect(asked).toHaveLength(5);
});

test("a service name leads to the hosts and ports of its records, the preferred ones first, and one without an address is passed over", async () => {
  const peers: [host: string, port: number, name: string | undefined][] = [];
  for (const host of ["near", "far", "spare"]) hosts.set(host, refuse);
  deps = {
    ...deps,
    resolveServices: async (name) =>
      name === "_grpc._tcp.gitaly.test"
        ? [
            { name: "spare", port: 3, priority: 20 },
            { name: "gone", port: 2, priority: 0 },
            { name: "near", port: 1, priority: 0 },
            { name: "far", port: 2, priority: 10 },
          ]
        : [],
    bootstrap: async ({ host, port, name }) => {
      peers.push([host, port, name]);
      return host === "far" ? answer : refuse();
    },
  };
  expect(await queryPeer(target("_grpc._tcp.gitaly.test"), deps, stop.signal)).toEqual(answer);
  expect(peers).toEqual([
    ["near", 1, "near"],
    ["far", 2, "far"],
  ]);
  await expect(queryPeer(target("_none._tcp.gitaly.test"), deps, stop.signal)).rejects.toMatchObject({ code: "node_unavailable" });
});

test("after two seconds without an answer from a peer that accepted the connection, the next address is asked", async () => {
  deps = {
    ...deps,
    bootstrap: ({ host }, signal) =>
      host === "pair/silent"
        ? new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)))
        : Promise.resolve(answer),
  };
  hosts.set("pair/silent", refuse).set("pair/live", refuse);
  const found = queryPeer(target("pair"), deps, stop.signal);
  await clock.advance(2000);
  expect(await found).toEqual(answer);
});

test("a start fails if a join address belongs to another cluster, and the error has both ids", async () => {
  hosts.set("other", async () => ({ ...answer, clusterId: "ff".repeat(16) }));
  await expect(queryOnce([target("other")], clusterId, deps, stop.signal)).rejects.toMatchObject({
    code: "cluster_mismatch",
    fields: { theirs: "ff".repeat(16), ours: clusterId, target: "other" },
  });
});

/** A loop whose node is "me". A node is a member once it is joined, and is known at the address that has its name. */
function loopFor(targets: JoinAddress[], options: { joining?: () => void; hadPeersBefore?: boolean } = {}) {
  const joined: string[] = [];
  const members = new Set<string>();
  const inherited: string[] = [];
  let refused = 0;
  const loop = new JoinLoop(targets, {
    ...deps,
    random: noJitter,
    clusterId,
    self: "me",
    isKnown: (_target, { host }) => members.has(host),
    isMember: ({ node }) => node === "me" || members.has(node),
    join: async ({ node }) => {
      options.joining?.();
      joined.push(node);
      members.add(node);
      return true;
    },
    inherit: ({ node }) => void inherited.push(node),
    alone: () => members.size === 0,
    hasFailedMember: () => true,
    hadPeersBefore: options.hadPeersBefore ?? false,
    refused: { ...noMetrics.counter("", ""), add: () => void refused++ },
  });
  const start = async () => {
    await loop.round(true, stop.signal);
    loop.noteMembers();
    void loop.task.run(stop.signal);
  };
  return { loop, start, joined, members, inherited, refusals: () => refused };
}

test("only a node that has never had a peer is told that nodes listen on loopback by default", async () => {
  hosts.set("dead", () => Promise.reject(new CodedError("node_unavailable", "refused", { mayListenOnLoopback: true })));
  const [fresh, restarted] = [loopFor([target("dead")]), loopFor([target("dead")], { hadPeersBefore: true })];
  for (const { loop } of [fresh, restarted]) await loop.round(true, stop.signal);
  expect(fresh.loop.problems).toEqual([expect.stringContaining("gitaly config init")]);
  const plain = ["cannot join dead: refused"];
  expect(restarted.loop.problems).toEqual(plain);
  fresh.members.add("peer");
  fresh.loop.noteMembers();
  expect(fresh.loop.notes).toEqual(plain);
  fresh.members.clear();
  fresh.loop.noteMembers();
  expect(fresh.loop.problems).toEqual(plain);
});

test("a node that serves joins through an address that was down at its start soon after it responds", async () => {
  hosts.set("late", refuse);
  const { loop, start, joined } = loopFor([target("late")]);
  await start();
  await clock.advance(120_000);
  expect([joined, loop.problems]).toEqual([[], ["cannot join late: connection refused"]]);
  hosts.set("late", async () => answer);
  await clock.advance(10_000);
  expect([joined, loop.problems]).toEqual([["founder"], []]);
});

test("a node that is alone again joins through the addresses that it had reached before", async () => {
  hosts.set("a", async () => answer);
  const { loop, start, joined, members } = loopFor([target("a")]);
  await start();
  await clock.advance(25_000);
  expect(joined).toHaveLength(1);
  members.clear();
  loop.noteMembers();
  await clock.advance(1000);
  expect(joined).toHaveLength(2);
});

test("ring settings are inherited also from a node that is a member already", async () => {
  hosts.set("a", async () => answer);
  const { start, joined, members, inherited } = loopFor([target("a")]);
  members.add("founder");
  await start();
  expect([joined, inherited]).toEqual([[], ["founder"]]);
});

test("a name is resolved again after a successful join, and only its new addresses are asked", async () => {
  const add = (host: string) => hosts.set(host, async () => ({ ...answer, node: host }));
  add("all/1");
  const { start, joined } = loopFor([target("all")]);
  await start();
  await clock.advance(60_000);
  add("all/2");
  await clock.advance(10_000);
  expect([joined, asked]).toEqual([
    ["all/1", "all/2"],
    ["all/1", "all/2"],
  ]);
});

test("a node that serves refuses and counts a join address of another cluster, and goes on", async () => {
  hosts.set("other", async () => ({ ...answer, clusterId: "ff".repeat(16) }));
  const { loop, joined, refusals } = loopFor([target("other")]);
  await expect(loop.round(true, stop.signal)).rejects.toMatchObject({ code: "cluster_mismatch" });
  await loop.round(false, stop.signal);
  expect([refusals(), loop.problems]).toEqual([1, [expect.stringContaining("belongs to another cluster")]]);
  expect(joined).toEqual([]);
});

test("a join address that leads to the node itself is no problem", async () => {
  hosts.set("mirror", async () => ({ ...answer, node: "me" }));
  const { loop, joined } = loopFor([target("mirror")]);
  await loop.round(true, stop.signal);
  expect([joined, loop.problems, loop.notes]).toEqual([[], [], []]);
});

test("a start fails if another live node has the same name, but a node that serves goes on", async () => {
  hosts.set("a", async () => answer);
  const taken = () => {
    throw new CodedError("failed_precondition", "another live node uses this name");
  };
  const { loop } = loopFor([target("a")], { joining: taken });
  await expect(loop.round(true, stop.signal)).rejects.toMatchObject({ code: "failed_precondition" });
  await loop.round(false, stop.signal);
  expect(loop.problems).toEqual(["cannot join a: another live node uses this name"]);
});

test("an address that never responds is only a note for a node with peers, and does not keep it from joining again", async () => {
  hosts.set("a", async () => answer).set("never", refuse);
  const { loop, start, joined, members } = loopFor([target("a"), target("never")]);
  await start();
  await clock.advance(60_000);
  expect([joined.length, loop.problems, loop.notes]).toEqual([1, [], ["cannot join never: connection refused"]]);
  members.clear();
  await clock.advance(10_000);
  expect(joined).toHaveLength(2);
});

test("a silent name server is named after six seconds", async () => {
  const asking = queryPeer(target("a"), { ...deps, resolve: () => new Promise(() => {}) }, stop.signal).catch(String);
  await clock.advance(6000);
  expect(await asking).toContain("the name server does not respond");
});

test("a node that is stopped ends its search for a cluster at once", async () => {
  hosts.set("down", refuse);
  const found = findCluster([target("down")], deps, () => {}, stop.signal);
  await clock.advance(10_000);
  stop.abort(new Error("stopped"));
  await expect(found).rejects.toThrow("stopped");
});

test("a node that waits for a silent name server can be stopped", async () => {
  const asking = queryPeer(target("a"), { ...deps, resolve: () => new Promise(() => {}) }, stop.signal);
  stop.abort(new Error("stopped"));
  await expect(asking).rejects.toThrow("stopped");
});
