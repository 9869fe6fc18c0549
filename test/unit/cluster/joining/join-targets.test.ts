import { expect, test } from "vitest";
import { joinTargets, reservedPorts } from "../../../../src/cluster/joining/join-targets.ts";
import type { Config, JoinAddress } from "../../../../src/config/index.ts";

const address = (host: string, port: number, scheme: JoinAddress["scheme"] = "grpc"): JoinAddress => ({
  scheme,
  host,
  port,
  text: `${scheme}://${host}:${port}`,
});
const config = (joinAddrs: JoinAddress[], explicit = false, port = 8075) =>
  ({
    joinAddrs,
    grpc: { host: "127.0.0.1", port, explicit },
    gossip: { host: "127.0.0.1", port: 7946, explicit },
    advertiseHost: "node-1.example",
  }) as unknown as Config;

test("a node ignores its own address among the join addresses, by whatever loopback or advertised name", () => {
  const peers = [
    address("127.0.0.1", 8075),
    address("localhost", 8075),
    address("node-1.example", 8075),
    address("127.0.0.1", 7946, "gossip"),
    address("node-2.example", 8075),
  ];
  expect(joinTargets(config(peers, true), undefined)).toEqual([address("node-2.example", 8075)]);
});

test("another loopback address with the same port is another node, unless this one listens on every interface", () => {
  const peers = [address("127.0.0.41", 8075), address("::1", 8075)];
  const bound = (host: string) => ({ ...config(peers), grpc: { host, port: 8075, explicit: true } });
  expect([joinTargets(bound("127.0.0.42"), undefined), joinTargets(bound("::"), undefined)]).toEqual([peers, []]);
});

test("behind port mapping, the advertised host with the bound port is another node", () => {
  const peers = [address("node-1.example", 8075), address("node-1.example", 18075)];
  expect(joinTargets({ ...config(peers, true), advertisePorts: { grpc: 18075 } }, undefined)).toEqual([peers[0]]);
});

test("an address with the default port is not this node's own: another node may have the port", () => {
  expect(joinTargets(config([address("127.0.0.1", 8075)]), undefined)).toHaveLength(1);
});

test("an address with the port of this node's last start is its own", () => {
  expect(joinTargets(config([address("127.0.0.1", 9000), address("127.0.0.1", 9001)]), { grpc: 9000, http: 1, gossip: 2 })).toEqual([
    address("127.0.0.1", 9001),
  ]);
});

test("the ports of join addresses on this host are left free for peers, and given ones for the listeners over TLS", () => {
  const https = { host: "127.0.0.1", port: 8077, explicit: true };
  const targets = [address("127.0.0.1", 8075), address("::1", 7000), address("far.example", 9)];
  expect([...reservedPorts({ ...config([]), https }, targets)]).toEqual([8075, 7000, 8077]);
});
