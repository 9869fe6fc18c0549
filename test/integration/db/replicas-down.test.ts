import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { DrivenClock } from "../../support/base/driven-clock.ts";
import { until } from "../../support/base/until.ts";
import { allUsable } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPort, readPorts } from "../../support/db/reading-servers.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

let cluster: PostgresCluster;
let first: PostgresServer;
let second: PostgresServer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 2 });
  [first, second] = cluster.replicas as [PostgresServer, PostgresServer];
  return async () => await cluster[Symbol.asyncDispose]();
}, 60_000);

test("only one read meets a replica that starts to refuse connections, and its caller does not notice", async () => {
  const metrics = createMetrics();
  const front = await startTcpFront(first.port);
  const name = `127.0.0.1:${front.port}`;
  try {
    await using lb = await createLoadBalancer(
      { primary: cluster.primary.url, replicas: [name, second.url], replicaCheckIntervalMs: 3_600_000, probeTimeoutMs: 5000 },
      { metrics },
    );
    await allUsable(lb);
    await until("both serve reads", async () => (await readPorts(lb)).size === 2);
    await front[Symbol.asyncDispose]();
    const status = () => lb.status.find(({ host }) => host === name);
    // At first the replica is avoided, since it has lost connections. The first read that tries it reveals the failure.
    await until("it is known to be down", async () => {
      expect(await readPort(lb)).toBe(second.port);
      return status()?.usable === false;
    });
    for (let i = 0; i < 30; i++) expect(await readPort(lb)).toBe(second.port);
    expect(status()).toMatchObject({ usable: false, reason: "connect_failed" });
    const errors = (await metrics.expose()).split("\n").filter((line) => line.startsWith(`dblb_errors_total{host="${name}"`));
    expect(errors).toContain(`dblb_errors_total{host="${name}",class="connect_failed"} 1`);
    // The same read may first have tried a connection whose loss was not known yet.
    expect(errors.filter((line) => !line.endsWith('class="lost"} 1'))).toHaveLength(1);
  } finally {
    await front[Symbol.asyncDispose]();
  }
});

test("while all replicas are down reads go to the primary, and soon after their return to the replicas again", async () => {
  await using clock = new DrivenClock();
  await using lb = await createLoadBalancer(
    {
      primary: cluster.primary.url,
      replicas: [first.url, second.url],
      probeTimeoutMs: 1000,
      overload: { fallbackShare: 1, fallbackSlotShare: 1 },
    },
    { clock },
  );
  await allUsable(lb);
  expect((await readPorts(lb)).has(cluster.primary.port)).toBe(false);
  await Promise.all([first.stop(), second.stop()]);
  try {
    for (let i = 0; i < 10; i++) expect(await readPort(lb)).toBe(cluster.primary.port);
  } finally {
    await Promise.all([first.start(), second.start()]);
  }
  // Checks run every two seconds, and two in a row must pass.
  const backSinceMs = clock.monotonic();
  await allUsable(lb);
  expect(clock.monotonic() - backSinceMs).toBeLessThan(15_000);
  await until("both serve reads again", async () => (await readPorts(lb)).size === 2);
  expect((await readPorts(lb)).has(cluster.primary.port)).toBe(false);
});
