import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { createMetrics, type MetricsRegistry } from "../../../src/observability/index.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPort } from "../../support/db/reading-servers.ts";
import { replayPaused } from "../../support/db/replay-paused.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
let metrics: MetricsRegistry;
const open = (overload = {}): Promise<LoadBalancer> =>
  createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url], overload }, { metrics });

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(() => {
  metrics = createMetrics();
});

const migration = `
  CREATE SCHEMA app;
  CREATE TABLE app.fresh (id int, name text);
  CREATE FUNCTION app.doubled(n int) RETURNS int LANGUAGE sql AS 'SELECT 2 * n'`;

describe("while a replica lacks a migration", () => {
  test("statements that need it run on the primary, and others stay on the replica", async () => {
    await using lb = await open();
    await allUsable(lb);
    await replayPaused(cluster, [replica], async () => {
      await cluster.sql(cluster.primary, migration);
      expect((await lb.query("SELECT id FROM app.fresh")).rows).toEqual([]);
      expect((await lb.query("SELECT app.doubled(4) AS n", [], { hint: "read" })).rows).toEqual([{ n: 8 }]);
      expect(await readPort(lb)).toBe(replica.port);
    });
    expect(await metrics.expose()).toContain('dblb_reads_total{target="primary",reason="missing"} 2');
  });

  test("a function that may write counts as a write on the primary", async () => {
    await using lb = await open();
    await allUsable(lb);
    await cluster.sql(cluster.primary, "CREATE TABLE written (id int)");
    await cluster.caughtUp();
    await replayPaused(cluster, [replica], async () => {
      const body = "INSERT INTO written VALUES (1) RETURNING id";
      await cluster.sql(cluster.primary, `CREATE FUNCTION writes() RETURNS int LANGUAGE sql AS '${body}'`);
      const rows = async () => (await lb.query("SELECT id FROM written")).rows;
      const session = <T>(work: () => Promise<T>) => lb.session({ stick: [["user", 1]] }, work);
      const seen = await session(() =>
        lb.fallbackToReplicasForAmbiguousQueries(async () => {
          await lb.query("SELECT writes()");
          return await rows();
        }),
      );
      expect([seen, await session(rows)]).toEqual([[{ id: 1 }], [{ id: 1 }]]);
    });
  });

  test("a statement that is wrong on both servers fails with the server's error", async () => {
    await using lb = await open();
    await allUsable(lb);
    await expect(lb.query("SELECT * FROM nowhere")).rejects.toMatchObject({ code: "42P01", position: "15" });
    await expect(lb.transaction({ readOnly: true }, (tx) => tx.query("SELECT * FROM nowhere"))).rejects.toMatchObject({ code: "42P01" });
    // The transaction has begun on the primary, and failed there.
    expect(await metrics.expose()).toContain('dblb_reads_total{target="primary",reason="missing"} 1');
  });

  test("a flood of wrong statements does not reach the primary beyond its budget", async () => {
    await using lb = await open({ fallbackBurst: 3, fallbackMinPerSecond: 0, fallbackShare: 0, fallbackWaitMs: 0 });
    await allUsable(lb);
    await cluster.sql(cluster.primary, "ALTER SYSTEM SET log_min_error_statement = 'error'");
    await cluster.sql(cluster.primary, "SELECT pg_reload_conf()");
    for (let i = 0; i < 50; i++) await expect(lb.query("SELECT * FROM flooded")).rejects.toMatchObject({ code: "42P01" });
    const [row] = await cluster.sql(cluster.primary, "SELECT regexp_count(pg_read_file('server.log'), 'relation \"flooded\"') AS n");
    expect(row?.["n"]).toBeLessThanOrEqual(5);
  });
});
