import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { createMember, type Member } from "../../../src/gossip/index.ts";
import { until } from "../../support/base/until.ts";
import { reservePort } from "../../support/network/reserved-port.ts";

async function whenSeen(member: Member, name: string, state: string): Promise<void> {
  await until(`${name} is ${state}`, () => member.members().some((each) => each.name === name && each.state === state));
}

// TestMemberlist_Join_protocolVersions, TestMemberlist_Join_Protocol_Compatibility, TestMemberlistProtocolVersion
test.each([
  [2, 1],
  [2, 3],
  [3, 2],
  [3, 1],
  [5, 1],
  [1, 1],
])("members with protocol versions %i and %i join and see each other leave", async (one, other) => {
  const encryptionKeys = [new Uint8Array(16).fill(7)];
  for (const more of [{ gossipIntervalMs: 20 }, { gossipIntervalMs: 20, encryptionKeys }]) {
    // Protocol version 1 transmits no ports, so all members of a cluster use the same one.
    const port = await reservePort();
    await using a = await createMember({ name: "a", bindHost: "127.0.0.1", bindPort: port, protocolVersion: one, ...more });
    const b = await createMember({ name: "b", bindHost: "127.0.0.2", bindPort: port, protocolVersion: other, ...more });
    try {
      expect(await b.join([a.address], neverAborted)).toBe(1);
      await Promise.all([whenSeen(a, "b", "alive"), whenSeen(b, "a", "alive")]);
      expect(a.members().map(({ host, port: at }) => `${host}:${at}`)).toEqual([`127.0.0.1:${port}`, `127.0.0.2:${port}`]);
    } finally {
      await b.close();
    }
    await whenSeen(a, "b", "left");
  }
});
