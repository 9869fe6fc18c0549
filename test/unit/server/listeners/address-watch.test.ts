import { expect, test } from "vitest";
import { NodeStatus } from "../../../../src/cluster/index.ts";
import { loadConfig } from "../../../../src/config/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { AddressWatch } from "../../../../src/server/listeners/address-watch.ts";
import { Advertisement } from "../../../../src/server/listeners/advertisement.ts";
import { NodeEndpoints } from "../../../../src/server/listeners/node-endpoints.ts";
import { OwnHost } from "../../../../src/server/listeners/own-host.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";
import { configInput } from "../../../support/config/config-input.ts";

const defaults = loadConfig(configInput({}));

function node(addresses: string[], { bound = "0.0.0.0", advertiseHost = undefined as string | undefined, dns = [] as string[] } = {}) {
  const world = { addresses, dns: dns as string[] | undefined, isVerified: true };
  const [clock, status] = [new SimClock(), new NodeStatus()];
  status.state = "ready";
  const host = new OwnHost(undefined, () => [...world.addresses, "127.0.0.1"]);
  const listeners = { grpc: { host: bound, port: 8075 }, http: { host: bound, port: 8076 }, grpcs: undefined, https: undefined };
  const advertisement = new Advertisement({ ...defaults, advertiseHost }, listeners, host);
  const gossipHost = (chosen: string | undefined, named: readonly string[]) => host.gossipHostFor(bound, chosen, advertiseHost, named);
  const announced: string[] = [];
  const own = new NodeEndpoints({ name: "a", supportsProbe: true, gossipPort: 7946, gossipHost, resolved: dns }, advertisement, (next) => {
    announced.push(`${next.grpcAddress} ${advertisement.current.httpUrl} ${next.gossipAddress}`);
  });
  const resolve = async () => world.dns ?? Promise.reject(new Error("EAI_AGAIN"));
  const watch = new AddressWatch(
    { advertiseHost, resolved: dns, bound: { listen_addr: bound } },
    { clock, random: noJitter, logger: silentLogger, host, own, status, resolve, isVerified: () => world.isVerified },
  );
  /** Returns what the node announces after the change, and why it is not ready. */
  return async (change: Partial<typeof world>) => {
    Object.assign(world, change);
    await clock.advance(5000);
    await watch.task.runOnce();
    return [...announced.splice(0), status.notReadyReason].join("");
  };
}

const at = (ip: string, name = ip) => `${name}:8075 http://${name}:8076 ${ip}:7946`;

test("a node on every interface keeps a verified address, follows its loss, and is not ready without any", async () => {
  const after = node(["10.0.0.1"]);
  expect(await after({ addresses: ["10.9.9.9", "10.0.0.1"] })).toBe("");
  expect(await after({ addresses: [] })).toBe("this host no longer has the address 10.0.0.1, and has no other");
  expect(await after({ addresses: ["172.17.0.1"] })).toBe(at("172.17.0.1"));
  // No peer reaches the container bridge, and the first interface gets its new lease.
  expect(await after({ addresses: ["10.0.0.2", "172.17.0.1"], isVerified: false })).toBe(at("10.0.0.2"));
  expect(await after({})).toBe("");
});

test("a node that started before its network advertises the first address that it gets", async () => {
  expect(await node([])({ addresses: ["10.0.0.1"], isVerified: false })).toBe(at("10.0.0.1"));
});

test("a node follows its advertised name, and is not ready while that leads to another host", async () => {
  const after = node(["10.0.0.1"], { advertiseHost: "a.test", dns: ["10.0.0.1"] });
  expect(await after({ dns: undefined })).toBe("");
  expect(await after({ addresses: ["10.0.0.2"] })).toContain("advertise_host a.test resolves to 10.0.0.1, which this host does not have");
  expect(await after({ dns: ["10.0.0.1", "10.0.0.2"] })).toBe(at("10.0.0.2", "a.test"));
  expect(await after({ addresses: ["10.0.0.2", "10.0.0.3"], dns: ["10.0.0.3"] })).toBe(at("10.0.0.3", "a.test"));
  expect(await after({ dns: ["10.0.0.2", "10.0.0.3"], isVerified: false })).toBe("");
});

test("behind NAT, the advertised address was never the host's and is not missed", async () => {
  expect(await node(["10.0.0.1"], { advertiseHost: "192.0.2.1", dns: ["192.0.2.1"] })({ addresses: ["10.0.0.2"] })).toBe("");
  const after = node(["10.0.0.1"], { advertiseHost: "a.test", dns: ["192.0.2.1"] });
  expect(await after({ dns: ["192.0.2.2"] })).toBe(at("192.0.2.2", "a.test"));
});

test.each([
  [{ bound: "10.0.0.1" }, "correct listen_addr"],
  [{ advertiseHost: "10.0.0.1", dns: ["10.0.0.1"] }, "correct advertise_host"],
])("a node with %j is not ready until its host has that address again", async (options, remedy) => {
  const after = node(["10.0.0.1"], options);
  expect(await after({ addresses: ["10.0.0.2"] })).toMatch(new RegExp(`^this host no longer has the address 10.0.0.1.*${remedy}`));
  expect(await after({ addresses: ["10.0.0.2", "10.0.0.1"] })).toBe("");
});
