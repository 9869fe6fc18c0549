import { execFile } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import pg from "pg";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { asPool, createLoadBalancer } from "../../../src/db/index.ts";
import { until } from "../../support/base/until.ts";
import { patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { reservePort } from "../../support/network/reserved-port.ts";

let cluster: PostgresCluster;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int PRIMARY KEY)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

type Open = (url: string, options: { readonly max: number; readonly waitMs: number }) => Promise<pg.Pool>;

const openers: readonly (readonly [string, Open])[] = [
  ["pg.Pool", async (connectionString, { max, waitMs }) => new pg.Pool({ connectionString, max, connectionTimeoutMillis: waitMs })],
  [
    "asPool",
    async (primary, { max, waitMs }) => {
      const replicas = cluster.replicas.map(({ url }) => url);
      const limits = { poolSize: max, connectTimeoutMs: waitMs, primaryAttempts: 1 };
      const lb = await createLoadBalancer({ ...patientDatabase, ...limits, primary, replicas });
      await until("the replica is usable", () => lb.status.every(({ role, usable }) => role !== "replica" || usable), 60_000);
      return asPool(lb);
    },
  ],
];

describe.each(openers)("%s", (name, open) => {
  const opened: pg.Pool[] = [];
  const openPool = async (max = 10, { url = cluster.primary.url, waitMs = 30_000 } = {}) => {
    const pool = await open(url, { max, waitMs });
    opened.push(pool);
    return pool;
  };
  afterEach(async () => {
    for (const pool of opened.splice(0)) if (!pool.ending) await pool.end();
    await cluster.sql(cluster.primary, "TRUNCATE t");
  });

  test("is an instance of pg.Pool", async () => {
    const pool = await openPool();
    expect(pool).toBeInstanceOf(pg.Pool);
    expect(pool.constructor.name).toContain("Pool");
  });

  test("answers by promise and by callback", async () => {
    const pool = await openPool();
    expect((await pool.query("SELECT $1::int AS n", [1])).rows).toEqual([{ n: 1 }]);
    const called = await new Promise<unknown[]>((resolve) => void pool.query("SELECT 2 AS n", (...args: unknown[]) => resolve(args)));
    expect(called[0]).toBeFalsy();
    expect(called[1]).toMatchObject({ rows: [{ n: 2 }], rowCount: 1, command: "SELECT" });
    const failed = await new Promise<unknown[]>(
      (resolve) => void pool.query("SELECT $1::int/0", [1], (...args: unknown[]) => resolve(args)),
    );
    expect(failed[0]).toMatchObject({ code: "22012" });
    await new Promise<void>((resolve, reject) => {
      pool.connect((error, client, release) => {
        if (!client) return reject(error);
        client.query("SELECT 3 AS n", (_error, result) => {
          expect(result.rows).toEqual([{ n: 3 }]);
          release();
          resolve();
        });
      });
    });
  });

  test("lends clients whose transactions are committed or rolled back as a whole", async () => {
    const pool = await openPool();
    const client = await pool.connect();
    await client.query("BEGIN");
    await client.query("INSERT INTO t VALUES (1)");
    expect((await client.query("SELECT id FROM t")).rows).toEqual([{ id: 1 }]);
    expect((await pool.query("SELECT id FROM t")).rows).toEqual([]);
    await client.query("SAVEPOINT s");
    await expect(client.query("INSERT INTO t VALUES (1)")).rejects.toMatchObject({ code: "23505" });
    await expect(client.query("SELECT 1")).rejects.toMatchObject({ code: "25P02" });
    await client.query("ROLLBACK TO SAVEPOINT s");
    expect((await client.query("COMMIT")).command).toBe("COMMIT");
    expect((await client.query("SELECT id FROM t")).rows).toEqual([{ id: 1 }]);
    await client.query("START TRANSACTION ISOLATION LEVEL SERIALIZABLE");
    await client.query("DELETE FROM t");
    await client.query("ROLLBACK");
    client.release();
    expect((await pool.query("SELECT id FROM t")).rows).toEqual([{ id: 1 }]);
  });

  test("runs a client's statements in their order, also if nobody waits in between", async () => {
    const pool = await openPool();
    const client = await pool.connect();
    const texts = ["BEGIN", "INSERT INTO t VALUES (1)", "SELECT id FROM t", "ROLLBACK", "SELECT id FROM t"];
    const results = await Promise.all(texts.map((text) => client.query(text)));
    client.release();
    expect(results.map(({ command, rowCount }) => [command, rowCount ?? 0])).toEqual([
      ["BEGIN", 0],
      ["INSERT", 1],
      ["SELECT", 1],
      ["ROLLBACK", 0],
      ["SELECT", 0],
    ]);
  });

  test("keeps settings, temporary tables, locks and notifications of a client on its connection", async () => {
    const pool = await openPool();
    const client = await pool.connect();
    await client.query("SET search_path = pg_temp, public; SET TIME ZONE 'Asia/Tokyo'");
    await client.query("CREATE TEMP TABLE mine AS SELECT 7 AS n");
    expect((await client.query("SELECT n, current_setting('timezone') AS zone FROM mine")).rows).toEqual([{ n: 7, zone: "Asia/Tokyo" }]);
    await client.query("SELECT pg_advisory_lock(42)");
    expect((await client.query("SELECT pg_advisory_unlock(42) AS was")).rows).toEqual([{ was: true }]);
    await client.query("LISTEN news");
    const heard = once(client, "notification");
    await pool.query("SELECT pg_notify('news', 'hello')");
    expect((await heard)[0]).toMatchObject({ channel: "news", payload: "hello" });
    client.release(true);
  });

  test("refuses a second release, and statements of no use", async () => {
    const pool = await openPool();
    const client = await pool.connect();
    client.release();
    expect(() => client.release()).toThrow("already been released");
    await expect(pool.query(undefined as never)).rejects.toThrow();
  });

  test("reports connections to its hook before their first statement", async () => {
    const pool = await openPool(1);
    pool.on("connect", (client) => void client.query("SET application_name = 'hooked'"));
    for (const text of [
      "SELECT current_setting('application_name') AS a",
      "INSERT INTO t VALUES (3) RETURNING current_setting('application_name') AS a",
    ]) {
      expect((await pool.query(text)).rows).toEqual([{ a: "hooked" }]);
    }
  });

  test("says which clients it lends", async () => {
    const pool = await openPool();
    const events: unknown[] = [];
    pool.on("acquire", (client) => events.push(["acquire", client]));
    pool.on("release", (error, client) => events.push(["release", error, client]));
    const client = await pool.connect();
    const error = new Error("no longer wanted");
    client.release(error);
    expect(events).toEqual([
      ["acquire", client],
      ["release", error, client],
    ]);
  });

  test("counts its connections and those who wait for one", async () => {
    const pool = await openPool(1);
    const client = await pool.connect();
    await client.query("BEGIN");
    expect(pool.totalCount).toBeGreaterThan(0);
    const waits = pool.query("INSERT INTO t VALUES (2)");
    await until("the statement waits", () => pool.waitingCount === 1);
    await client.query("COMMIT");
    client.release();
    await waits;
    await until("the connection is idle", () => pool.idleCount === pool.totalCount && pool.waitingCount === 0);
  });

  test("opens no more connections than its size", async () => {
    const pool = await openPool(3);
    const write = "INSERT INTO t SELECT $1::int FROM pg_sleep(0.1)";
    const all = Promise.all(Array.from({ length: 12 }, (_, id) => pool.query(write, [id])));
    const busy = "SELECT count(*)::int AS n FROM pg_stat_activity WHERE query LIKE 'INSERT INTO t SELECT%' AND state = 'active'";
    await until("its connections are busy", async () => (await cluster.sql(cluster.primary, busy))[0]?.["n"] === 3);
    await all;
    expect((await pool.query("DELETE FROM t")).rowCount).toBe(12);
  });

  test("gives up on a connection that does not become free in time", async () => {
    const pool = await openPool(1, { waitMs: 300 });
    const client = await pool.connect();
    await client.query("BEGIN");
    await expect(pool.query("INSERT INTO t VALUES (6)")).rejects.toThrow();
    await client.query("ROLLBACK");
    client.release();
    expect((await pool.query("INSERT INTO t VALUES (7)")).rowCount).toBe(1);
  });

  test("fails, and ends, if there is no server", async () => {
    const url = `postgres://postgres@127.0.0.1:${await reservePort()}/postgres`;
    const pool = await openPool(1, { url });
    pool.on("error", () => {});
    await expect(pool.query("INSERT INTO t VALUES (8)")).rejects.toThrow();
    await expect(pool.connect().then((client) => client.query("BEGIN").finally(() => client.release()))).rejects.toThrow();
    await pool.end();
  });

  test("survives the loss of idle connections and of one in a transaction", async () => {
    const pool = await openPool();
    pool.on("error", () => {});
    await pool.query("INSERT INTO t VALUES (4)");
    const client = await pool.connect();
    client.on("error", () => {});
    const lost = once(client, "error");
    await client.query("BEGIN");
    const others =
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'";
    await cluster.sql(cluster.primary, others);
    await lost;
    await expect(client.query("SELECT 1")).rejects.toThrow();
    client.release(true);
    await until("the pool works again", () =>
      pool.query("DELETE FROM t").then(
        ({ rowCount }) => rowCount === 1,
        () => false,
      ),
    );
  });

  test("lets the process exit when it is idle, and not earlier", async () => {
    const program = fileURLToPath(new URL("../../support/db/idle-pool.main.ts", import.meta.url));
    const urls = [cluster.primary, ...cluster.replicas].map(({ url }) => url);
    const { stdout } = await promisify(execFile)(process.execPath, ["--import", "tsx", program, name, ...urls], { timeout: 100_000 });
    expect(JSON.parse(stdout)).toEqual({ rows: [{ id: 9 }, { id: 10 }], hasIdleConnections: true });
  });

  test("waits at its end for clients that are still out, and then refuses everything", async () => {
    const pool = await openPool();
    const client = await pool.connect();
    await client.query("BEGIN");
    let ended = false;
    const end = pool.end().then(() => {
      ended = true;
    });
    await expect(pool.connect()).rejects.toThrow("after calling end");
    await expect(pool.query("SELECT 1")).rejects.toThrow("after calling end");
    await expect(pool.end()).rejects.toThrow("more than once");
    await client.query("INSERT INTO t VALUES (5)");
    await client.query("COMMIT");
    expect(ended).toBe(false);
    client.release();
    await end;
    expect(pool.ended).toBe(true);
    expect(await cluster.sql(cluster.primary, "SELECT id FROM t")).toEqual([{ id: 5 }]);
  });
});
