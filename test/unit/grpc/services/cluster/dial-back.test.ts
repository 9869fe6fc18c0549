import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { PeerNetwork } from "../../../../../src/cluster/reachability/peer-network.ts";
import { ProbeResponder } from "../../../../../src/cluster/reachability/probe-responder.ts";
import { dialBack } from "../../../../../src/grpc/services/cluster/dial-back.ts";
import { SimClock } from "../../../../support/base/sim-clock.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const endpoints = { name: "n2", grpcAddress: "n2:1", grpcTls: false, httpUrl: "http://n2:2", gossipAddress: "n2:3", supportsProbe: false };

function dialing() {
  const fixture = new ServicesFixture();
  const network = {
    resolve: async (host: string) => [host],
    connect: async (_host: string, port: number) => (port === 2 ? "refused" : "ok"),
    ping: async () => true,
  } as unknown as PeerNetwork;
  const responder = new ProbeResponder({
    clock: new SimClock(),
    network,
    clusterId: "c",
    monitor: { probedBy: () => {}, suspects: [] },
    store: { failure: "", reachedByPeer: () => {} },
    status: { cacheError: "" },
  });
  const ask = (given: typeof endpoints | null) => dialBack(fixture.deps)({ endpoints: given }, { signal: neverAborted });
  return { ask, start: () => Object.assign(fixture, { probes: responder }) };
}

test("a node reports each path to the caller, once it gossips", async () => {
  const { ask, start } = dialing();
  await expect(ask(endpoints)).rejects.toMatchObject({ code: "node_unavailable" });
  start();
  expect((await ask(endpoints)).results?.map(({ path, result }) => `${path} ${result}`)).toEqual([
    "grpc ok",
    "http refused",
    "gossip_tcp ok",
    "gossip_udp ok",
  ]);
});

test("an HTTP URL of another host, such as a proxy's, is not tested", async () => {
  const { ask, start } = dialing();
  start();
  expect((await ask({ ...endpoints, httpUrl: "http://proxy:2" })).results?.map(({ path }) => path)).not.toContain("http");
});

test("missing or oversized endpoints are refused, and so is a 33rd concurrent request", async () => {
  const { ask, start } = dialing();
  start();
  for (const bad of [null, { ...endpoints, name: "" }, { ...endpoints, httpUrl: "x".repeat(513) }, { ...endpoints, name: "a\nb" }]) {
    await expect(ask(bad)).rejects.toMatchObject({ code: "invalid_argument" });
  }
  const settled = await Promise.allSettled(Array.from({ length: 33 }, () => ask(endpoints)));
  expect(settled.flatMap((result) => (result.status === "rejected" ? [result.reason.code] : []))).toEqual(["limit_exceeded"]);
});
