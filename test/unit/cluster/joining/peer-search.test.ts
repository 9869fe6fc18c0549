import { expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { PeerSearch } from "../../../../src/cluster/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";

test("hundreds of stale records cost a bounded number of queries, newest first, which slow down to one in 30 seconds each", async () => {
  const clock = new SimClock();
  const recorded = Array.from({ length: 500 }, (_, i) => ({ address: `10.0.0.1:${i + 1}`, isSolo: false }));
  const queried: number[] = [];
  const unused = () => expect.unreachable();
  const { task } = new PeerSearch({
    ...{ clock, random: noJitter, logger: silentLogger, clusterId: "id", storageName: "default" },
    ...{ resolveServices: unused, bootstrap: unused, isMember: unused, sharesStore: unused, join: unused, inherit: unused },
    own: () => ({ address: "10.0.0.2:1", isSolo: false }),
    remembered: () => [],
    recorded: () => recorded,
    liveAddresses: () => ["10.0.0.2:1"],
    isLeaving: () => false,
    resolve: async (host) => [host],
    gossipMembers: async (_host, port) => {
      queried.push(port);
      throw new CodedError("node_unavailable", "connection refused");
    },
  });
  const queriedIn = async (seconds: number) => {
    for (let i = 0; i < seconds; i++) await task.runOnce().then(() => clock.advance(1000));
    return queried.splice(0);
  };
  const newest = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
  expect(await queriedIn(1)).toEqual(newest(16));
  expect(new Set(await queriedIn(360))).toEqual(new Set(newest(64)));
  expect(await queriedIn(60)).toHaveLength(2 * 64);
});
