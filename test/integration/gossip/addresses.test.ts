import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { createMember, formatAddress, type Member, type MemberOptions } from "../../../src/gossip/index.ts";
import { until } from "../../support/base/until.ts";
import { reservePort } from "../../support/network/reserved-port.ts";

function start(name: string, options: Partial<MemberOptions> = {}): Promise<Member> {
  return createMember({ name, bindHost: "127.0.0.1", bindPort: 0, ...options });
}

const hasIpv6 = Object.values(networkInterfaces()).some((addresses) => addresses?.some(({ address }) => address === "::1"));

/** Resolves when all members are alive in each of their views. */
async function whenAllSeeAll(...members: Member[]): Promise<void> {
  const isDone = () => members.every((member) => member.members().filter(({ state }) => state === "alive").length === members.length);
  await until("all members see each other alive", isDone);
}

// TestAdvertiseAddr
test("a member can advertise an address that it is not bound to", async () => {
  await using a = await start("a", { bindHost: "0.0.0.0", advertiseHost: "203.0.113.7", advertisePort: 4321 });
  expect(a.address).toEqual({ host: "203.0.113.7", port: 4321 });
  expect(a.members()).toEqual([expect.objectContaining({ name: "a", host: "203.0.113.7", port: 4321 })]);
});

test("a member that is bound to a loopback address advertises exactly that address", async () => {
  await using a = await start("a");
  await using b = await start("b", { bindHost: "localhost" });
  expect(a.address.host).toBe("127.0.0.1");
  expect(["127.0.0.1", "::1"]).toContain(b.address.host);
  expect(a.address.port).toBeGreaterThan(0);
});

test("a member that is bound to a wildcard advertises an address that reaches it", async () => {
  await using a = await start("a", { bindHost: "0.0.0.0" });
  expect(a.address.host).not.toBe("0.0.0.0");
  await using b = await start("b");
  expect(await b.join([a.address], neverAborted)).toBe(1);
  await whenAllSeeAll(a, b);
});

// TestMemberlist_Join_IPv6
test.runIf(hasIpv6)("members join over IPv6, and their addresses are formatted with brackets", async () => {
  await using a = await start("a", { bindHost: "::1" });
  await using b = await start("b", { bindHost: "::1" });
  expect(await b.join([a.address], neverAborted)).toBe(1);
  await whenAllSeeAll(a, b);
  expect(b.members().map(formatAddress)).toEqual([`[::1]:${a.address.port}`, `[::1]:${b.address.port}`]);
});

test.runIf(hasIpv6)("a member on the IPv6 wildcard is reachable over IPv4 and IPv6, and does not advertise the wildcard", async () => {
  await using a = await start("a", { bindHost: "::" });
  expect(["::", "0.0.0.0"]).not.toContain(a.address.host);
  await using four = await start("four");
  await using six = await start("six", { bindHost: "::1", advertiseHost: "::1" });
  expect(await four.join([{ host: "127.0.0.1", port: a.address.port }], neverAborted)).toBe(1);
  expect(await six.join([{ host: "::1", port: a.address.port }], neverAborted)).toBe(1);
  expect(
    a
      .members()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(["a", "four", "six"]);
});

// TestMemberlist_Join_DeadNode
test("joining through a listener that never answers fails after the stream timeout", async () => {
  const held: Socket[] = [];
  const server = createServer((socket) => held.push(socket)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  await using a = await start("a", { streamTimeoutMs: 100 });
  await expect(a.join([{ host: "127.0.0.1", port }], neverAborted)).rejects.toMatchObject({ code: "node_unavailable" });
  for (const socket of held) socket.destroy();
  server.close();
  await once(server, "close");
});

// TestMemberlist_Join_Cancel
test("an aborted join rejects with the signal's reason and adds no member", async () => {
  await using a = await start("a");
  await using b = await start("b");
  const stop = new AbortController();
  stop.abort(new Error("changed my mind"));
  await expect(b.join([a.address], stop.signal)).rejects.toThrow("changed my mind");
  expect([a.members().length, b.members().length]).toEqual([1, 1]);
});

// TestMemberlist_Join_with_Labels
test("two members with the same label join, and a third with another label exchanges nothing with them", async () => {
  await using a = await start("a", { label: "blah" });
  await using b = await start("b", { label: "blah" });
  await using c = await start("c", { label: "other", streamTimeoutMs: 500 });
  await using d = await start("d", { streamTimeoutMs: 500 });
  expect(await b.join([a.address], neverAborted)).toBe(1);
  await whenAllSeeAll(a, b);
  for (const stranger of [c, d]) {
    await expect(stranger.join([a.address], neverAborted)).rejects.toMatchObject({ code: "node_unavailable" });
    expect(stranger.members()).toHaveLength(1);
  }
  expect(a.members()).toHaveLength(2);
});

// TestMemberList_CreateShutdown, TestMemberList_Members
test("a closed member releases its port at once", async () => {
  const a = await start("a", { bindPort: await reservePort() });
  expect(a.members()).toMatchObject([{ name: "a", state: "alive", incarnation: 1 }]);
  await a.close();
  const { port } = a.address;
  const probe = connect(port, "127.0.0.1");
  const [error] = (await once(probe, "error")) as [NodeJS.ErrnoException];
  expect(error.code).toBe("ECONNREFUSED");
  await using b = await start("b", { bindPort: port });
  expect(b.address.port).toBe(port);
});

test("an invalid port in any option or call is a typed error, and no socket stays open", async () => {
  const resources = () => process.getActiveResourcesInfo().filter((kind) => kind === "TCPSocketWrap").length;
  const before = resources();
  await using a = await start("a");
  const invalid = { code: "invalid_argument" };
  for (const port of [0, -1, 70_000, 1.5, Number.NaN]) {
    const address = { host: "127.0.0.1", port };
    await expect(a.join([a.address, address], neverAborted)).rejects.toMatchObject(invalid);
    await expect(a.queryMembers(address, neverAborted)).rejects.toMatchObject(invalid);
    await expect(a.send(address, Uint8Array.of(1), { reliable: true })).rejects.toMatchObject(invalid);
    await expect(start("b", { advertisePort: port })).rejects.toMatchObject(invalid);
  }
  expect(resources()).toBe(before);
});

test("an unknown preset is a typed error", async () => {
  await expect(start("a", { preset: "moon" as "lan" })).rejects.toMatchObject({ code: "invalid_argument" });
});

test("metadata is copied, so that later changes to the caller's bytes have no effect", async () => {
  const meta = Uint8Array.of(1);
  await using a = await start("a", { meta });
  meta[0] = 2;
  expect(a.members()[0]?.meta).toEqual(Uint8Array.of(1));
});

test("a member that is closing refuses to join", async () => {
  const [a, b] = [await start("a"), await start("b")];
  await using _a = a;
  await b.join([a.address], neverAborted);
  const closing = b.close();
  await expect(b.join([a.address], neverAborted)).rejects.toMatchObject({ code: "cancelled" });
  await closing;
});
