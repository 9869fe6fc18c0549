import { beforeAll, expect, test } from "vitest";
import { type Clock, systemClock } from "../../../src/base/index.ts";
import { createLoadBalancer, type LoadBalancer, type LoadBalancerOptions } from "../../../src/db/index.ts";
import { DrivenClock } from "../../support/base/driven-clock.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPorts, statusOf } from "../../support/db/reading-servers.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

let cluster: PostgresCluster;
let first: PostgresServer;
let second: PostgresServer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 2 });
  [first, second] = cluster.replicas as [PostgresServer, PostgresServer];
  await cluster.sql(cluster.primary, "CREATE TABLE t (v text)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
}, 60_000);

const balancer = (options: Partial<LoadBalancerOptions> = {}, clock: Clock = systemClock): Promise<LoadBalancer> =>
  createLoadBalancer(
    {
      primary: cluster.primary.url,
      replicas: [first.url, second.url],
      replicaCheckIntervalMs: 100,
      probeTimeoutMs: 1000,
      primaryAttempts: 1,
      ...options,
    },
    { clock },
  );

/** Incompressible rows of 32 characters. */
const write = (rows = 1) => cluster.sql(cluster.primary, `INSERT INTO t SELECT md5(random()::text) FROM generate_series(1, ${rows})`);

test("a lagging replica is taken out of use with the reason, and comes back with a part of its share", async () => {
  await using lb = await balancer({ maxReplicationLagTimeMs: 50, maxReplicationDifferenceBytes: 5000 });
  await cluster.sql(first, "SELECT pg_wal_replay_pause()");
  try {
    await write(1000);
    await until("the paused replica is out", () => statusOf(lb, first)?.reason === "lag");
    expect(statusOf(lb, first)).toMatchObject({ role: "replica", usable: false });
    expect(statusOf(lb, first)?.lagBytes).toBeGreaterThan(5000);
    await until("the other replica has the rows", () => statusOf(lb, second)?.usable === true);
    expect(await readPorts(lb)).toEqual(new Set([second.port]));
  } finally {
    await cluster.sql(first, "SELECT pg_wal_replay_resume()");
  }
  await until("it is back", () => statusOf(lb, first)?.usable === true);
  await until("it serves reads", async () => (await readPorts(lb)).has(first.port));
});

test("replicas of an idle primary stay in use, however old their newest transaction is", async () => {
  await write();
  await cluster.caughtUp();
  await using lb = await balancer({ maxReplicationLagTimeMs: 100, maxReplicationDifferenceBytes: 100 });
  const old = (server: PostgresServer) => (statusOf(lb, server)?.lagSeconds ?? 0) > 0.5;
  await until("both are five times older than the limit", () => old(first) && old(second));
  expect(lb.status.map(({ usable, reason }) => [usable, reason])).toEqual([
    [true, ""],
    [true, ""],
    [true, ""],
  ]);
});

test("without the primary reads continue beyond every time limit, writes fail fast, and a restarted replica is used", async () => {
  await using lb = await balancer({ maxReplicationLagTimeMs: 100, maxReplicationDifferenceBytes: 100 });
  await write();
  await cluster.caughtUp();
  await cluster.primary.stop();
  try {
    const stale = (server: PostgresServer) =>
      statusOf(lb, server)?.reason === "stale_verdict" && (statusOf(lb, server)?.lagSeconds ?? 0) > 0.5;
    await until("both are judged without the primary", async () => {
      expect(await readPorts(lb)).not.toContain(cluster.primary.port);
      return stale(first) && stale(second);
    });
    expect(await failureOf(lb.query("INSERT INTO t VALUES (1)"))).toMatchObject({ code: "database_unavailable" });
    await first.stop();
    await until("the stopped replica is out", () => statusOf(lb, first)?.usable === false);
    expect(await readPorts(lb)).toEqual(new Set([second.port]));
    await first.start();
    await until("it is back", () => statusOf(lb, first)?.usable === true);
    // The replica has replayed more than it has received since its start.
    const [row] = await cluster.sql(first, "SELECT coalesce(pg_last_wal_receive_lsn() <= pg_last_wal_replay_lsn(), true) AS fine");
    expect(row).toEqual({ fine: true });
  } finally {
    await cluster.primary.start();
  }
  await until("the primary writes again", () =>
    lb.query("INSERT INTO t VALUES (1)").then(
      () => true,
      () => false,
    ),
  );
});

test("a process that starts without the primary uses the replicas", async () => {
  await cluster.primary.stop();
  try {
    await using lb = await balancer();
    expect(await readPorts(lb)).toEqual(new Set([first.port, second.port]));
    expect(statusOf(lb, cluster.primary)).toMatchObject({ role: "primary", usable: false, reason: "connect_failed" });
  } finally {
    await cluster.primary.start();
  }
});

test("a replica that accepts connections and never answers is out of use after two checks, and no later read waits for it", async () => {
  await using front = await startTcpFront(first.port);
  await using clock = new DrivenClock();
  await using lb = await balancer(
    { replicas: [`127.0.0.1:${front.port}`, second.url], probeTimeoutMs: 200, replicaCheckIntervalMs: 50 },
    clock,
  );
  await until("both are in use", () => lb.status.every(({ usable }) => usable));
  front.swallow();
  const silentSinceMs = clock.monotonic();
  await until("it is out", () => statusOf(lb, front)?.usable === false);
  expect(clock.monotonic() - silentSinceMs).toBeLessThan(2000);
  expect(statusOf(lb, front)?.reason).toBe("slow");
  expect(await readPorts(lb)).toEqual(new Set([second.port]));
  front.pass();
  await until("it is back", () => statusOf(lb, front)?.usable === true);
});

// Before the checks notice the silence, some reads are already on their way to the replica.
test("reads that wait for a replica when it stops answering move to another one, long before the statement timeout", async () => {
  await using front = await startTcpFront(first.port);
  // A read that waits for the statement timeout does not end in this test.
  const timeouts = { probeTimeoutMs: 200, connectTimeoutMs: 500, statementTimeoutMs: 3_600_000 };
  await using lb = await balancer({ replicas: [`127.0.0.1:${front.port}`, second.url], ...timeouts });
  await until("both are in use, and connected to", async () => (await readPorts(lb)).size === 2);
  front.swallow();
  // Of several concurrent reads some go to the first replica.
  const read = async () => (await lb.query<{ port: number }>("SELECT inet_server_port()::int AS port, pg_sleep(0.05)")).rows[0]?.port;
  const answers = await Promise.all(Array.from({ length: 6 }, read));
  expect(answers).toEqual(Array(6).fill(second.port));
  expect(statusOf(lb, front)).toMatchObject({ usable: false });
});

test("after a check that hangs, the next one uses a new connection", async () => {
  await using lb = await balancer({ probeTimeoutMs: 200 });
  const backend = async () =>
    (await cluster.sql(first, "SELECT pid FROM pg_stat_activity WHERE application_name = 'gitaly check'"))[0]?.["pid"] as number;
  await until("a check is connected", async () => (await backend()) !== undefined);
  const pid = await backend();
  process.kill(pid, "SIGSTOP");
  try {
    await until("another connection is used", async () => {
      const rows = await cluster.sql(first, `SELECT 1 FROM pg_stat_activity WHERE application_name = 'gitaly check' AND pid <> ${pid}`);
      return rows.length > 0;
    });
    await until("the replica is in use", () => statusOf(lb, first)?.usable === true);
  } finally {
    process.kill(pid, "SIGCONT");
  }
});
