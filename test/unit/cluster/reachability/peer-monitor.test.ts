import { afterEach, expect, test } from "vitest";
import { CodedError, sharedAbortController } from "../../../../src/base/index.ts";
import { MemberViews } from "../../../../src/cluster/membership/member-view.ts";
import { InboundTest } from "../../../../src/cluster/reachability/inbound-test.ts";
import { PeerMonitor } from "../../../../src/cluster/reachability/peer-monitor.ts";
import type { PeerNetwork } from "../../../../src/cluster/reachability/peer-network.ts";
import { endpointsMessage, resultsOf } from "../../../../src/cluster/reachability/probe-messages.ts";
import { ProbeResponder } from "../../../../src/cluster/reachability/probe-responder.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

let stop = sharedAbortController();
afterEach(() => stop.abort());

/** `slow`: connections are accepted, and requests get no response. */
type Link = "up" | "dropped" | "refused" | "slow" | "token";

/** Nodes n00, n01 and so on, on virtual time. `world.link` decides what becomes of each request. */
function cluster(size: number, { older = [] as string[] } = {}) {
  stop = sharedAbortController();
  const clock = new SimClock();
  const names = Array.from({ length: size }, (_, i) => `n${String(i).padStart(2, "0")}`);
  const members = names.map((name) => memberInfo(name, { supportsProbe: !older.includes(name) }));
  const world = {
    link: (_from: string, _to: string, _port: number | "udp"): Link => "up",
    storeFailing: [] as string[],
    vouchedFor: new Set<string>(),
    probes: new Map<string, number>(),
    pushPulls: [] as string[],
  };
  const responders = new Map<string, ProbeResponder>();
  const nodes = members.map((own, seed) => {
    const send = async (to: string, port: number | "udp", signal: AbortSignal) => {
      const link = world.link(own.name, to, port);
      if (link === "token") throw new CodedError("permission_denied", "wrong token");
      if (link === "refused") throw new Error("refused");
      await clock.sleep(link === "up" ? 1 : 1e9, signal);
    };
    const responder = (host: string) => {
      if (older.includes(host)) throw new Error(`${host} does not implement the request`);
      return responders.get(host) as ProbeResponder;
    };
    const network: PeerNetwork = {
      resolve: async (host) => [host],
      connect: async (host, port, signal) => {
        const link = world.link(own.name, host, port);
        if (link === "dropped") await clock.sleep(1e9, signal).catch(() => {});
        return link === "dropped" ? "timeout" : link === "refused" ? "refused" : "ok";
      },
      ping: ({ host, port }, { reliable, signal }) =>
        send(host, reliable ? port : "udp", signal).then(
          () => true,
          () => false,
        ),
      probe: async ({ host, port }, { clusterId = "", storeReached = false, suspects = [], caller }, signal) => {
        world.probes.set(own.name, (world.probes.get(own.name) ?? 0) + 1);
        await send(host, port, signal);
        const response = responder(host).probe({ clusterId, storeReached, suspects, caller: caller ? endpointsMessage(own) : null });
        return { clusterId: "", suspects: [], storeFailing: false, cacheFailing: false, ...response, node: host };
      },
      dialBack: async ({ host, port }, endpoints, signal) => {
        await send(host, port, signal);
        const { results = [] } = await responder(host).dialBack({ endpoints: endpointsMessage(endpoints) }, signal);
        return resultsOf({ results: results.map(({ path = "", result = "" }) => ({ path, result })) });
      },
    };
    const views = new MemberViews(own.name);
    views.publish(memberView(own.name, members, names));
    const store = {
      get failure() {
        return world.storeFailing.includes(own.name) ? "silent" : "";
      },
      reachesNow: async () => !world.storeFailing.includes(own.name),
      reachedByPeer: () => void world.vouchedFor.add(own.name),
    };
    const parts = {
      clock,
      network,
      store,
      logger: silentLogger,
      clusterId: "c",
      own: { current: own, alternatives: () => [], isLocal: () => false },
    };
    const monitor = new PeerMonitor({
      ...parts,
      views,
      random: simRandom(seed + 1),
      status: { state: "ready" },
      inbound: new InboundTest(parts),
      pushPull: async ({ host }) => void world.pushPulls.push(`${own.name}>${host}`),
    });
    responders.set(own.name, new ProbeResponder({ ...parts, monitor, status: { cacheError: "" } }));
    if (!older.includes(own.name)) void monitor.task.run(stop.signal);
    return { name: own.name, monitor, views };
  });
  const node = (index: number) => nodes[index] as (typeof nodes)[number];
  /** The nodes whose routing leaves `name` out. */
  const avoiding = (name: string, protocol: "grpc" | "http" = "grpc") =>
    nodes.filter(({ views }) => !views.routing(protocol).ring.sites.some((site) => site.name === name)).map((each) => each.name);
  const seconds = (count: number) => clock.advance(count * 1000);
  return { world, nodes, node, members, names, avoiding, seconds };
}

test("a node whose gRPC port becomes filtered is avoided for gRPC alone, learns that the fault is its own, and is used again later", async () => {
  const { world, nodes, node, avoiding, seconds } = cluster(3);
  await seconds(10);
  expect(nodes.flatMap(({ monitor }) => monitor.problems)).toEqual([]);
  world.link = (_from, to, port) => (to === "n02" && port === 8075 ? "dropped" : "up");
  await seconds(10);
  expect([avoiding("n02"), avoiding("n02", "http")]).toEqual([["n00", "n01"], []]);
  expect(node(0).monitor.problems).toEqual([
    expect.stringContaining("cannot reach n02 at n02:8075 (gRPC, TCP): timed out; allow TCP port 8075"),
  ]);
  await seconds(5);
  expect(nodes.map(({ monitor }) => monitor.ownFault)).toEqual(["", "", expect.stringContaining("cannot reach this node at n02:8075")]);
  world.link = () => "up";
  await seconds(8);
  expect([avoiding("n02"), nodes.flatMap(({ monitor }) => monitor.problems)]).toEqual([["n00", "n01"], []]);
  await seconds(8);
  expect(avoiding("n02")).toEqual([]);
});

test("a node that cannot connect to anybody makes nobody else think that the fault is theirs", async () => {
  const { world, nodes, avoiding, seconds } = cluster(3);
  await seconds(10);
  world.link = (from, _to, port) => (from === "n00" && port === 8075 ? "dropped" : "up");
  for (let second = 0; second < 40; second++) {
    await seconds(1);
    expect(nodes.map(({ monitor }) => monitor.ownFault)).toEqual(["", "", ""]);
  }
  expect([avoiding("n00"), avoiding("n01")]).toEqual([[], ["n00"]]);
});

test("one witness is not enough, because the fault may be its own", async () => {
  const { world, node, avoiding, seconds } = cluster(2);
  await seconds(10);
  world.link = (from, _to, port) => (from === "n01" && port === 8076 ? "refused" : "up");
  await seconds(30);
  expect([node(0).monitor.ownFault, node(0).monitor.problems.length, avoiding("n00", "http")]).toEqual(["", 1, ["n01"]]);
});

test("an HTTP listener that is on loopback on purpose is not tested", async () => {
  const { world, node, members, names, seconds } = cluster(2);
  node(0).views.publish(
    memberView(
      "n00",
      members.map((member) => ({ ...member, httpOnLoopback: true })),
      names,
    ),
  );
  world.link = (from, _to, port) => (from === "n00" && port === 8076 ? "refused" : "up");
  await seconds(20);
  expect(node(0).monitor.problems).toEqual([]);
});

test("a port that is filtered for all is reported, and is nobody's own fault", async () => {
  const { world, nodes, seconds } = cluster(3);
  await seconds(10);
  world.link = (_from, _to, port) => (port === 8076 ? "dropped" : "up");
  for (let second = 0; second < 40; second++) {
    await seconds(1);
    expect(nodes.map(({ monitor }) => monitor.ownFault)).toEqual(["", "", ""]);
  }
  for (const { monitor } of nodes) expect(monitor.problems.join()).toContain("allow TCP port 8076");
  world.link = () => "up";
  for (let tenth = 0; tenth < 80; tenth++) {
    await seconds(0.1);
    expect(nodes.map(({ monitor }) => monitor.ownFault)).toEqual(["", "", ""]);
  }
});

test("an overloaded node, which accepts connections and responds to nothing, is no failure", async () => {
  const { world, node, avoiding, seconds } = cluster(3);
  await seconds(10);
  world.link = (_from, to) => (to === "n02" ? "slow" : "up");
  await seconds(60);
  expect([avoiding("n02"), node(0).monitor.problems, node(2).monitor.ownFault]).toEqual([[], [], ""]);
});

test("a gRPC port that never responds while gossip does is a failure", async () => {
  const { world, avoiding, seconds } = cluster(3);
  await seconds(10);
  world.link = (_from, to, port) => (to === "n02" && port === 8075 ? "slow" : "up");
  await seconds(14);
  expect(avoiding("n02")).toEqual(["n00", "n01"]);
});

test("one failed test changes nothing", async () => {
  const { world, node, avoiding, seconds } = cluster(2);
  await seconds(11.9);
  world.link = (_from, to) => (to === "n01" ? "refused" : "up");
  await seconds(0.5);
  expect(node(0).monitor.suspects).toEqual(["n01"]);
  world.link = () => "up";
  await seconds(2);
  expect([avoiding("n01"), node(0).monitor.suspects]).toEqual([[], []]);
});

test("a node that a seed cannot reach at all is told not to join", async () => {
  const { world, node, members, seconds } = cluster(2);
  node(1).views.publish(memberView("n01", members.slice(1), ["n01"]));
  world.link = (_from, to) => (to === "n01" ? "dropped" : "up");
  const verdict = node(1).monitor.verifySeed(
    memberInfo("n00", { supportsProbe: true }),
    { host: "n00", port: 8075, tls: false },
    stop.signal,
  );
  await seconds(4);
  expect([await verdict, node(1).monitor.problems.length]).toEqual([false, 4]);
});

test("a refused token is reported and changes no routing", async () => {
  const { world, node, avoiding, seconds } = cluster(2);
  world.link = (_from, _to, port) => (port === 8075 ? "token" : "up");
  await seconds(20);
  expect([avoiding("n01"), node(0).monitor.problems]).toEqual([[], [expect.stringContaining("the same auth.token")]]);
});

test("without UDP, state is exchanged over TCP, and routing stays", async () => {
  const { world, avoiding, seconds } = cluster(2);
  await seconds(20);
  expect(world.pushPulls).toEqual([]);
  world.link = (_from, _to, port) => (port === "udp" ? "dropped" : "up");
  await seconds(15);
  expect([avoiding("n01"), world.pushPulls]).toEqual([[], expect.arrayContaining(["n00>n01", "n01>n00"])]);
});

test("a peer vouches for the store only if it reaches it itself", async () => {
  const { world, node, seconds } = cluster(3);
  world.storeFailing = ["n00", "n01", "n02"];
  await seconds(20);
  expect([[...world.vouchedFor], node(0).monitor.cannotServe("n01")]).toEqual([[], true]);
  world.storeFailing = ["n02"];
  await seconds(4);
  expect([[...world.vouchedFor], node(0).monitor.cannotServe("n01")]).toEqual([["n02"], false]);
});

test("what an older peer cannot confirm is unknown, but its ports are tested", async () => {
  const { world, node, avoiding, seconds } = cluster(2, { older: ["n01"] });
  await seconds(20);
  expect([node(0).monitor.problems, node(0).monitor.olderPeers, world.probes.size]).toEqual([[], ["n01"], 0]);
  world.link = (_from, _to, port) => (port === 8075 ? "refused" : "up");
  await seconds(6);
  expect(avoiding("n01")).toEqual(["n00"]);
});

test("a member that gossip declares failed is a problem while it still runs, and is forgotten once it has ended", async () => {
  const { world, node, members, seconds } = cluster(3);
  await seconds(10);
  world.link = (_from, to, port) => (to === "n02" && (port === 7946 || port === "udp") ? "dropped" : "up");
  const failed = members.map((member) => (member.name === "n02" ? { ...member, status: "failed" as const } : member));
  node(0).views.publish(memberView("n00", failed, ["n00", "n01"]));
  await seconds(40);
  node(0).views.publish(memberView("n00", members.slice(0, 2), ["n00", "n01"]));
  await seconds(40);
  expect(node(0).monitor.problems.join()).toContain("cannot reach n02 at n02:7946 (gossip, TCP)");
  world.link = (from, to) => (to === "n02" || from === "n02" ? "refused" : "up");
  await seconds(25);
  expect(node(0).monitor.problems).toEqual([]);
});

test("in a large cluster a node's cost stays the same, and all route around a cut-off node within 15 seconds", async () => {
  const { world, names, avoiding, seconds } = cluster(40);
  await seconds(4);
  world.probes.clear();
  await seconds(6);
  expect(Math.max(...world.probes.values())).toBeLessThan(15);
  world.link = (from, to, port) => ((to === "n07" || from === "n07") && port === 8075 ? "dropped" : "up");
  await seconds(15);
  expect(avoiding("n07")).toEqual(names.filter((name) => name !== "n07"));
});
