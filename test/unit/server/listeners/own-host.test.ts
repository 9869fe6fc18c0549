import { hostname } from "node:os";
import { expect, test } from "vitest";
import { listenOnFree } from "../../../../src/server/listeners/free-port.ts";
import { OwnHost } from "../../../../src/server/listeners/own-host.ts";

const machine = (addresses: string[], chosen?: string) => new OwnHost(chosen, () => ["127.0.0.1", "::1", ...addresses]);

test.each([
  ["the first IPv4 address", ["fe80::1", "fd00::1", "10.0.0.1", "10.0.1.1"], "::", "10.0.0.1"],
  ["no link-local address", ["fe80::1", "fd00::1"], "::", "fd00::1"],
  ["no address of a family that the listener lacks", ["fd00::1"], "0.0.0.0", hostname()],
  ["the bound address", ["10.0.0.1"], "10.0.1.1", "10.0.1.1"],
])("a listener advertises %s", (_, addresses, bound, expected) => {
  expect(machine(addresses).hostFor(bound, undefined)).toBe(expected);
});

test("the choice of an earlier start counts only while the machine has that address", () => {
  expect([machine(["10.0.0.1", "10.0.1.1"], "10.0.1.1").chosen, machine(["10.0.0.1"], "10.0.1.1").chosen]).toEqual(["10.0.1.1", undefined]);
});

test.each([
  ["an IP address as it is given", "0.0.0.0", "192.0.2.1", ["192.0.2.1"], "192.0.2.1"],
  ["what a name resolves to", "0.0.0.0", "a.example", ["192.0.2.1"], "192.0.2.1"],
  ["the listener's family of a name", "0.0.0.0", "a.example", ["fd00::9", "192.0.2.1"], "192.0.2.1"],
  ["an own address for a name on 127.0.1.1", "0.0.0.0", "a.example", ["127.0.1.1"], "10.0.0.1"],
  ["the bound address for a name on 127.0.1.1", "10.0.1.1", "a.example", ["127.0.1.1"], "10.0.1.1"],
  ["loopback for localhost", "0.0.0.0", "localhost", ["::1", "127.0.0.1"], "127.0.0.1"],
])("gossip advertises %s", (_, bound, advertiseHost, resolved, expected) => {
  expect(machine(["10.0.0.1"]).gossipHostFor(bound, undefined, advertiseHost, resolved)).toBe(expected);
});

test("on a kernel without IPv6, a listener on every interface binds IPv4", async () => {
  const listen = async (host: string) => {
    if (host.includes(":")) throw Object.assign(new Error("no IPv6"), { code: "EAFNOSUPPORT" });
    return host;
  };
  expect(await listenOnFree("grpc", { host: "::", port: 1, explicit: true }, new Set(), listen)).toBe("0.0.0.0");
  await expect(listenOnFree("grpc", { host: "::1", port: 1, explicit: true }, new Set(), listen)).rejects.toThrow("no IPv6");
});
