import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { createMember } from "../../../src/gossip/index.ts";

const start = (name: string, bindHost = "127.0.0.1") => createMember({ name, bindHost, bindPort: 0, advertiseHost: "127.0.0.1" });

test.each([true, false])("a ping (reliable: %s) is acknowledged only by the named member, and changes no view", async (reliable) => {
  await using a = await start("a");
  await using b = await start("b");
  // This waits in the gossip queue, because b has no peer.
  b.setMeta(Uint8Array.of(1));
  expect(await a.ping(b.address, { name: "b", reliable, signal: AbortSignal.timeout(30_000) })).toBe(true);
  expect(await a.ping(b.address, { name: "c", reliable, signal: AbortSignal.timeout(700) })).toBe(false);
  expect([a.members().length, b.members().length]).toEqual([1, 1]);
});

test("a member can advertise another address, and a push/pull carries that", async () => {
  await using a = await start("a", "0.0.0.0");
  await using b = await start("b");
  await a.pushPull(b.address, neverAborted);
  a.setAdvertiseHost("127.0.0.2");
  await a.pushPull(b.address, neverAborted);
  await expect.poll(() => b.members().map(({ host, state }) => `${host} ${state}`)).toEqual(["127.0.0.2 alive", "127.0.0.1 alive"]);
  expect(() => a.setAdvertiseHost("a.example")).toThrow("not an IP address");
});
