import { once } from "node:events";
import pg from "pg";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { asPool, createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { replayPaused } from "../../support/db/replay-paused.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
let lb: LoadBalancer;
let pool: pg.Pool;
const where = "SELECT inet_server_port() AS port";

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url] });
  await allUsable(lb);
  pool = asPool(lb);
  return async () => await lb.close();
});

const portOf = async (by: Pick<pg.Pool, "query">) => (await by.query<{ port: number }>(where)).rows[0]?.port;

/** Runs the driver's own query with events, which speaks the protocol like a cursor does. */
async function rowsOf(by: { query<Q extends pg.Submittable>(query: Q): Q }, text: string): Promise<unknown[]> {
  const rows: unknown[] = [];
  const query = new pg.Query(text);
  query.on("row", (row) => void rows.push(row));
  const ended = once(query, "end");
  expect(by.query(query)).toBe(query);
  await ended;
  return rows;
}

describe("a client of the pool runs", () => {
  test("single reads and read-only transactions on a replica, and everything else on the primary", async () => {
    const client = await pool.connect();
    expect(await portOf(client)).toBe(replica.port);
    for (const begin of ["BEGIN READ ONLY", "START TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY"]) {
      await client.query(begin);
      expect(await portOf(client)).toBe(replica.port);
      await expect(client.query("INSERT INTO t VALUES (0)")).rejects.toMatchObject({ code: "25006" });
      await client.query("ROLLBACK");
    }
    for (const begin of ["BEGIN", "BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY"]) {
      await client.query(begin);
      expect(await portOf(client)).toBe(cluster.primary.port);
      await client.query("COMMIT");
    }
    expect(await portOf(client)).toBe(replica.port);
    await client.query("SET work_mem = '5MB'");
    expect(await portOf(client)).toBe(cluster.primary.port);
    client.release();
    expect((await pool.query("SHOW work_mem")).rows).toEqual([{ work_mem: "4MB" }]);
  });

  test("cursors and streams where they may run, for as long as they take", async () => {
    const client = await pool.connect();
    for (const by of [pool, client, lb]) {
      expect(await rowsOf(by, `${where}, current_setting('statement_timeout') AS timeout`)).toEqual([{ port: replica.port, timeout: "0" }]);
    }
    for (const by of [pool, client, lb]) {
      expect(await rowsOf(by, `INSERT INTO t VALUES (1) RETURNING inet_server_port() AS port`)).toEqual([{ port: cluster.primary.port }]);
    }
    client.release();
    const failing = new pg.Query("SELECT 1/0");
    const failed = once(failing, "error");
    pool.query(failing);
    expect((await failed)[0]).toMatchObject({ code: "22012" });
    await until("every connection is idle", () => pool.idleCount === pool.totalCount);
    expect((await pool.query("SHOW statement_timeout")).rows).toEqual([{ statement_timeout: "30s" }]);
  });

  test("nothing that may write inside a block that refuses writes", async () => {
    await lb.useReplicasForReadQueries({ onWrite: "throw" }, async () => {
      const client = await pool.connect();
      for (const text of ["BEGIN", "INSERT INTO t VALUES (9)", "SELECT pg_advisory_lock(9)"]) {
        await expect(client.query(text)).rejects.toMatchObject({ code: "write_inside_read_only_transaction" });
      }
      await client.query("BEGIN READ ONLY");
      expect(await portOf(client)).toBe(replica.port);
      await client.query("COMMIT");
      client.release();
    });
  });

  test("nothing inside the load balancer's own transactions, to which it would not belong", async () => {
    const inside = lb.transaction(() => pool.query("INSERT INTO t VALUES (9)"));
    await expect(inside).rejects.toMatchObject({ code: "failed_precondition" });
  });
});

describe("reads outside of sessions", () => {
  test("see every write of this process at once, from pools and clients, while the replica lags", async () => {
    await replayPaused(cluster, [replica], async () => {
      const missed: number[] = [];
      for (let id = 1000; id < 1100; id++) {
        const client = await pool.connect();
        if (id % 2 === 0) await client.query("INSERT INTO t VALUES ($1)", [id]);
        else for (const text of ["BEGIN", `INSERT INTO t VALUES (${id})`, "COMMIT"]) await client.query(text);
        client.release();
        if ((await pool.query("SELECT FROM t WHERE id = $1", [id])).rowCount !== 1) missed.push(id);
      }
      expect(missed).toEqual([]);
    });
  });

  test("return to the replica when it has caught up, and stay there without writes", async () => {
    await pool.query("INSERT INTO t VALUES (1)");
    await until("the replica answers again", async () => (await portOf(pool)) === replica.port);
    for (let read = 0; read < 20; read++) expect(await portOf(pool)).toBe(replica.port);
  });

  test("do not follow writes if the option is off", async () => {
    const loose = asPool(lb, { readYourWrites: false });
    await replayPaused(cluster, [replica], async () => {
      await loose.query("INSERT INTO t VALUES (1)");
      expect(await portOf(loose)).toBe(replica.port);
      expect(await portOf(pool)).toBe(cluster.primary.port);
    });
  });
});
