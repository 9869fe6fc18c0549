import { expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer, type LoadBalancerOptions } from "../../../src/db/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { startTcpFront, type TcpFront } from "../../support/network/tcp-front.ts";

type Scene = { cluster: PostgresCluster; front: TcpFront; next: PostgresServer } & AsyncDisposable;

/** A primary, its standby, and a name that leads to the primary, such as a service's endpoint, a virtual address or a DNS alias. */
async function scene(): Promise<Scene> {
  const cluster = await startPostgresCluster({ replicas: 1 });
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int)");
  await cluster.caughtUp();
  const front = await startTcpFront(cluster.primary.port);
  const next = cluster.replicas[0] as PostgresServer;
  const close = async () => {
    await front[Symbol.asyncDispose]();
    await cluster[Symbol.asyncDispose]();
  };
  return { cluster, front, next, [Symbol.asyncDispose]: close };
}

const balancer = async ({ cluster, front }: Scene, options: Partial<LoadBalancerOptions> = {}): Promise<LoadBalancer> => {
  const primary = cluster.primary.url.replace(`:${cluster.primary.port}/`, `:${front.port}/`);
  const lb = await createLoadBalancer({ primary, probeTimeoutMs: 1000, primaryBackoffMs: 100, ...options });
  await allUsable(lb);
  return lb;
};
const write = async (lb: LoadBalancer, id: number) =>
  (await lb.query<{ port: number }>("INSERT INTO t VALUES ($1) RETURNING inet_server_port()::int AS port", [id])).rows[0]?.port;

// Connection pools are known to report "read-only" in this case until their process restarts.
test("no write fails when the primary is demoted and its name moves to the new one", async () => {
  await using given = await scene();
  const { cluster, front, next } = given;
  // No check runs in time, so a statement must reveal the change.
  const patient = { ...patientDatabase, primaryAttempts: 50, primaryDeadlineMs: 60_000 };
  await using lb = await balancer(given, { replicaCheckIntervalMs: 3_600_000, ...patient });
  expect(await write(lb, 1)).toBe(cluster.primary.port);
  await cluster.caughtUp();
  await cluster.sql(cluster.primary, "ALTER SYSTEM SET default_transaction_read_only = on");
  await cluster.sql(cluster.primary, "SELECT pg_reload_conf()");
  await next.promote();
  front.lead(next.port);
  for (const id of [2, 3, 4]) expect(await write(lb, id)).toBe(next.port);
  expect(await cluster.sql(next, "SELECT id FROM t ORDER BY id")).toEqual([1, 2, 3, 4].map((id) => ({ id })));
});

test("writes continue when the primary dies and its name moves to the promoted standby, whose last replay does not count as lag", async () => {
  await using given = await scene();
  const { cluster, front, next } = given;
  await using lb = await balancer(given, { replicaCheckIntervalMs: 100, maxReplicationLagTimeMs: 50, replicas: [next.url] });
  expect(await write(lb, 1)).toBe(cluster.primary.port);
  await cluster.primary.shutDown();
  await next.promote();
  front.lead(next.port);
  await until("writes go on", () =>
    write(lb, 2).then(
      () => true,
      () => false,
    ),
  );
  expect(await write(lb, 3)).toBe(next.port);
  // On a server that has left recovery, the time of the last replay no longer advances.
  await until("the newest transaction that it replayed is old", async () => {
    const rows = await cluster.sql(next, "SELECT coalesce(now() - pg_last_xact_replay_timestamp() > '300ms', true) AS old");
    return rows[0]?.["old"] === true;
  });
  await until("it has been asked since", () => lb.status.every(({ checkedMsAgo }) => (checkedMsAgo ?? 1e9) < 250));
  const primary = lb.status.find(({ role }) => role === "primary");
  expect(primary).toMatchObject({ usable: true, lagSeconds: null, inRecovery: false });
  expect((await lb.query("SELECT count(*)::int AS n FROM t WHERE id IN (1, 3)")).rows).toEqual([{ n: 2 }]);
});
