import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { MemberViews } from "../../../src/cluster/membership/member-view.ts";
import { Membership } from "../../../src/cluster/membership/membership.ts";
import { createMember } from "../../../src/gossip/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const clusterId = "00112233445566778899aabbccddeeff";

async function startMember(name: string) {
  const views = new MemberViews(name);
  const membership = new Membership(
    {
      ring: { replicas: 1, hashSeed: 0n },
      facts: { grpcAddress: `${name}:1`, grpcTls: false, httpUrl: `http://${name}:2`, weight: 2, zone: "", version: "1", clusterId },
    },
    {
      clock: systemClock,
      logger: silentLogger,
      metrics: noMetrics,
      views,
      member: await createMember({ name, bindHost: "127.0.0.1", bindPort: 0 }),
      onInherited: () => {},
    },
  );
  membership.setState("ready");
  return { views, membership };
}

test("the other nodes hear how busy a node is, and compute their ring with its smaller weight", async () => {
  const [a, b] = [await startMember("a"), await startMember("b")];
  await using busy = a.membership;
  await using other = b.membership;
  await other.join([busy.address], neverAborted);
  expect(other.livePeers).toEqual([busy.address]);
  const seen = () => b.views.current.members.find(({ name }) => name === "a");
  busy.setLoad({ percent: 90, weightShare: 0.75 });
  await until("the peer sees a load of 90%", () => seen()?.loadPercent === 90);
  expect(seen()?.weight).toBe(1.5);
  await until("the ring has two sites", () => a.views.current.ring.sites.length === 2);
  expect(b.views.current.ring.fingerprint).toBe(a.views.current.ring.fingerprint);
  // A node that has left the ring does not come back with another load.
  busy.setOwner(false);
  busy.setLoad({ percent: 20, weightShare: 1 });
  await until("the peer sees a load of 20%", () => seen()?.loadPercent === 20);
  expect(b.views.current.ring.sites.map(({ name }) => name)).toEqual(["b"]);
});

test("a node measures its load from its start on", async () => {
  await using nodes = await ServerFixture.open();
  const node = await nodes.start("n1", {}, { clock: new SimClock(), env: { GITALY_CLUSTER_WEIGHT: "3" } });
  await node.advance(2200);
  expect(await node.metrics()).toContain('gitaly_cluster_load_part{part="processor"}');
  expect(await node.metrics()).toContain("gitaly_cluster_weight 3\n");
});
