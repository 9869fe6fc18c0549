import type pg from "pg";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { asPool, createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientSticking } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { replayPaused } from "../../support/db/replay-paused.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
const opened: LoadBalancer[] = [];

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(
    cluster.primary,
    `CREATE TABLE t (id int);
     CREATE UNLOGGED TABLE scratch AS SELECT 1 AS n;
     CREATE EXTENSION pgcrypto;
     CREATE FUNCTION set_tenant(t int) RETURNS int LANGUAGE sql AS $$ SELECT set_config('app.tenant', t::text, false)::int $$;
     CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT 2 * n';
     CREATE FUNCTION writes() RETURNS int LANGUAGE sql AS 'INSERT INTO t VALUES (7) RETURNING id';
     CREATE FUNCTION greet() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE 'hello'; RETURN 1; END $$`,
  );
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await cluster.sql(cluster.primary, "DELETE FROM t");
  await cluster.caughtUp();
  return async () => {
    for (const lb of opened.splice(0)) await lb.destroy();
  };
});

/** `connectTimeoutMs` and `queueTimeoutMs` differ as they do by default. */
async function open(options: Partial<Parameters<typeof createLoadBalancer>[0]> = {}) {
  const logged: string[] = [];
  const log = (message: string, fields?: object) => void logged.push(`${message} ${JSON.stringify(fields)}`);
  const limits = { probeTimeoutMs: 10_000, connectTimeoutMs: 30_000, queueTimeoutMs: 100_000, sticking: patientSticking };
  const lb = await createLoadBalancer(
    { ...limits, primary: cluster.primary.url, replicas: [replica.url], ...options },
    { logger: { ...silentLogger, info: log, warn: log } },
  );
  opened.push(lb);
  await allUsable(lb);
  return { lb, pool: asPool(lb, { readYourWrites: false }), logged };
}

const value = async (by: Pick<pg.Pool, "query"> | pg.PoolClient, text: string) => Object.values((await by.query(text)).rows[0])[0];
const isOnReplica = (by: pg.Pool | pg.PoolClient) => value(by, "SELECT pg_is_in_recovery()");
const tenantOf = (by: pg.Pool | pg.PoolClient) => value(by, "SELECT nullif(current_setting('app.tenant', true), '')");
const stored = async () => (await cluster.sql(cluster.primary, "SELECT id FROM t")).length;
const times = <T>(count: number, work: (n: number) => Promise<T>) => Promise.all(Array.from({ length: count }, (_, n) => work(n)));

async function sleeping(server: PostgresServer): Promise<void> {
  await until(
    "the statement runs",
    async () => (await cluster.sql(server, "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'")).length > 0,
  );
}

describe("a client", () => {
  test("keeps the state that a function leaves, and the cause is logged once", async () => {
    const { pool, logged } = await open();
    const clients = [await pool.connect(), await pool.connect()];
    for (const [n, client] of clients.entries()) await client.query("SELECT set_tenant($1)", [n]);
    expect(await Promise.all(clients.map(tenantOf))).toEqual(["0", "1"]);
    expect(logged.filter((line) => line.includes("function set_tenant"))).toHaveLength(1);
    for (const client of clients) client.release();
  });

  test("still reads from a replica after ordinary statements, stateless functions and a typo", async () => {
    const client = await (await open({ pureFunctions: ["twice"] })).pool.connect();
    const bulk = `INSERT INTO t VALUES ${Array.from({ length: 20_000 }, (_, n) => `(${n})`).join(", ")}`;
    for (const text of [bulk, "UPDATE t SET id = twice(id)", "SELECT digest('a', 'sha1'), gen_random_uuid(), hashtext('a')"])
      await client.query(text);
    for (const text of ["BEGIN", "SET LOCAL work_mem = '5MB'", "SELECT pg_advisory_xact_lock(1)", "COMMIT"]) await client.query(text);
    await expect(client.query("SELEC 1")).rejects.toMatchObject({ code: "42601" });
    expect(await isOnReplica(client)).toBe(true);
    client.release();
  });

  test("that is pinned leaves the pool's connections to others, up to a limit", async () => {
    const { pool } = await open({ poolSize: 1, queueTimeoutMs: 6000 });
    const clients = await times(5, () => pool.connect());
    for (const client of clients.slice(1)) await client.query("SELECT set_tenant(1)");
    await pool.query("INSERT INTO t VALUES (1)");
    await expect(clients[0]?.query("SELECT set_tenant(1)")).rejects.toMatchObject({ message: expect.stringContaining("pinned") });
    // This one is pinned beyond the limit, and gives way to the write.
    for (const text of ["BEGIN", "SELECT set_tenant(1)", "COMMIT"]) await clients[0]?.query(text);
    await pool.query("INSERT INTO t VALUES (2)");
    await expect(clients[0]?.query("SELECT 1")).rejects.toMatchObject({ code: "database_unavailable" });
    for (const client of clients) client.release();
    await until("the pool has its size again", () => pool.totalCount <= 2);
  });

  test("that is released with an advisory lock loses it, with a warning", async () => {
    const { pool, logged } = await open();
    for (const unlocks of [true, false]) {
      const client = await pool.connect();
      expect(await value(client, "SELECT pg_try_advisory_lock(5)")).toBe(true);
      expect(await cluster.sql(cluster.primary, "SELECT pg_try_advisory_lock(5) AS got")).toEqual([{ got: false }]);
      if (unlocks) await client.query("SELECT pg_advisory_unlock(5)");
      client.release();
    }
    await pool.end();
    expect(logged.filter((line) => line.includes("pg_advisory_xact_lock"))).toHaveLength(1);
  });

  test("that is pinned does not keep the load balancer from being destroyed", async () => {
    const { lb, pool } = await open();
    const client = await pool.connect();
    await client.query("SELECT set_tenant(1)");
    await lb.destroy();
    await expect(client.query("SELECT 1")).rejects.toThrow();
    client.release();
  });

  test("emits the notices of statements on any server", async () => {
    const client = await (await open({ pureFunctions: ["greet"] })).pool.connect();
    const notices: unknown[] = [];
    client.on("notice", ({ message }) => notices.push(message));
    for (const text of ["SELECT greet()", "INSERT INTO t VALUES (greet())", "BEGIN", "SELECT greet()", "COMMIT"]) await client.query(text);
    expect(notices).toEqual(["hello", "hello", "hello"]);
    client.release();
  });

  test("cannot write through a function in a block that refuses writes", async () => {
    const { lb, pool } = await open();
    const client = await pool.connect();
    await lb.useReplicasForReadQueries({ onWrite: "throw" }, async () => {
      expect(await value(client, "SELECT twice(2)")).toBe(4);
      for (const text of ["SELECT writes()", "INSERT INTO t VALUES (1)"]) {
        await expect(client.query(text)).rejects.toMatchObject({ code: "write_inside_read_only_transaction" });
      }
    });
    client.release();
    expect(await stored()).toBe(0);
  });
});

describe("a connection on which an unknown function ran", () => {
  test("is reset and reused, also for named statements", async () => {
    const { pool } = await open({ poolSize: 1, replicas: [] });
    pool.on("connect", (driver) => void driver.on("error", () => {}));
    const named = { name: "pid", text: "SELECT pg_backend_pid() AS pid" };
    const before = (await pool.query(named)).rows;
    await pool.query("SELECT set_tenant(1)");
    expect([await tenantOf(pool), (await pool.query(named)).rows]).toEqual([null, before]);
  });

  test.each(["onConnect", "connect"])("keeps the settings of the %s hook", async (hook) => {
    const set = (driver: pg.ClientBase) => driver.query("SET app.tenant = '9'");
    const { pool } = await open({ poolSize: 1, replicas: [], ...(hook === "onConnect" && { onConnect: set }) });
    if (hook === "connect") pool.on("connect", (driver) => void set(driver));
    await pool.query("SELECT set_tenant(1)");
    expect(await tenantOf(pool)).toBe("9");
  });
});

describe("cancelling by process id", () => {
  const idOf = (client: pg.PoolClient) => (client as unknown as { processID: number }).processID;
  const insert = "INSERT INTO t SELECT 1 FROM pg_sleep(600)";

  test.each([
    ["a write, with an id from before it", insert, true],
    ["a write, with an id from while it runs", insert, false],
    ["a read on a replica", "SELECT pg_sleep(600)", false],
  ])("ends %s", async (_, text, early) => {
    const { pool } = await open();
    const client = await pool.connect();
    const earlyId = early ? idOf(client) : undefined;
    const running = client.query(text).catch((error: unknown) => error);
    await sleeping(text === insert ? cluster.primary : replica);
    expect((await pool.query("SELECT pg_cancel_backend($1) AS ok; -- abort", [earlyId ?? idOf(client)])).rows).toEqual([{ ok: true }]);
    expect(await running).toMatchObject({ code: "57014" });
    expect([await isOnReplica(client), await stored()]).toEqual([true, 0]);
    client.release();
  });

  test("works from outside after pg_backend_pid()", async () => {
    const client = await (await open()).pool.connect();
    const pid = await value(client, "SELECT pg_backend_pid()");
    expect([await isOnReplica(client), idOf(client)]).toEqual([false, pid]);
    const running = client.query(insert).catch((error: unknown) => error);
    await sleeping(cluster.primary);
    await cluster.sql(cluster.primary, `SELECT pg_cancel_backend(${pid})`);
    expect(await running).toMatchObject({ code: "57014" });
    client.release();
  });
});

describe("a read-only transaction", () => {
  const unlogged = "SELECT n FROM scratch";
  const needsPrimary = { code: "failed_precondition", message: expect.stringContaining("usePrimary") };

  test("of a client restarts on the primary with its modes, until a statement has returned", async () => {
    const client = await (await open()).pool.connect();
    for (const text of ["BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY", "SET LOCAL work_mem = '5MB'"]) await client.query(text);
    const settings = "SELECT concat_ws(' ', current_setting('transaction_isolation'), current_setting('work_mem'), n) FROM scratch";
    expect(await value(client, settings)).toBe("repeatable read 5MB 1");
    await expect(client.query("INSERT INTO t VALUES (1)")).rejects.toMatchObject({ code: "25006" });
    for (const text of ["ROLLBACK", "BEGIN READ ONLY"]) await client.query(text);
    expect(await isOnReplica(client)).toBe(true);
    await expect(client.query(unlogged)).rejects.toMatchObject(needsPrimary);
    for (const text of ["ROLLBACK", "BEGIN READ ONLY", "SELECT 1"]) await client.query(text);
    await expect(client.query("SELECT txid_current()")).rejects.toMatchObject(needsPrimary);
    client.release();
  });

  test("of the load balancer does the same, however often the statement runs", async () => {
    const { lb } = await open();
    const read = (...texts: string[]) =>
      lb.transaction({ readOnly: true }, async (tx) => {
        for (const text of texts) await tx.query(text);
        return (await tx.query(unlogged)).rows;
      });
    await lb.query(unlogged);
    expect([await read(), await read(), await lb.usePrimary(() => read("SELECT 1"))]).toEqual(Array(3).fill([{ n: 1 }]));
    await expect(read("SELECT 1")).rejects.toMatchObject(needsPrimary);
  });

  test("reads a table that the replica does not have yet", async () => {
    const { lb, pool } = await open();
    await replayPaused(cluster, [replica], async () => {
      await cluster.sql(cluster.primary, "CREATE TABLE young AS SELECT 1 AS n");
      expect((await lb.transaction({ readOnly: true }, (tx) => tx.query("SELECT n FROM young"))).rows).toEqual([{ n: 1 }]);
      const client = await pool.connect();
      await client.query("BEGIN READ ONLY");
      expect(await value(client, "SELECT n FROM young")).toBe(1);
      client.release();
    });
  });

  test("that leaves state on a replica keeps it, and its client is refused writes", async () => {
    const client = await (await open()).pool.connect();
    const errors: unknown[] = [];
    client.on("error", (error) => errors.push(error));
    for (const text of ["BEGIN READ ONLY", "SELECT 1", "SELECT set_tenant(3)", "COMMIT"]) await client.query(text);
    expect(await tenantOf(client)).toBe("3");
    await client.query("BEGIN READ ONLY");
    expect([await value(client, "SELECT twice(1)"), await tenantOf(client)]).toEqual([2, "3"]);
    await expect(client.query("SELECT pg_backend_pid()")).rejects.toMatchObject(needsPrimary);
    await client.query("COMMIT");
    for (const text of ["INSERT INTO t VALUES (1)", "SELECT writes()"])
      await expect(client.query(text)).rejects.toMatchObject(needsPrimary);
    expect(errors).toHaveLength(2);
    client.release();
  });
});

describe("a burst", () => {
  test("of reads after a write, or of writes, is not refused", async () => {
    const { lb } = await open();
    const pool = asPool(lb);
    await replayPaused(cluster, [replica], async () => {
      await times(1500, () => pool.query("INSERT INTO t VALUES (1)"));
      expect(new Set(await times(300, () => value(pool, "SELECT count(*) FROM t")))).toEqual(new Set(["1500"]));
    });
  });

  test("of clients that are pinned until their release is not refused", async () => {
    const { pool } = await open({ poolSize: 2 });
    await times(60, async (n) => {
      const client = await pool.connect();
      for (const text of n % 2 ? ["SELECT writes()"] : ["BEGIN", "SELECT writes()", "COMMIT"]) await client.query(text);
      await client.query("SELECT pg_sleep(0.3)");
      client.release();
    });
    expect(await stored()).toBe(60);
  });

  test("waits for busy connections longer than for a new one", async () => {
    const { pool } = await open({ poolSize: 1, connectTimeoutMs: 3000, replicas: [] });
    const busy = await pool.connect();
    await busy.query("BEGIN");
    const waiting = pool.query("INSERT INTO t VALUES (1)");
    await busy.query("SELECT pg_sleep(3.5)");
    busy.release();
    await waiting;
    expect(await stored()).toBe(1);
  });

  test("of reads without a usable replica keeps to its share of the primary, at any rate, while writes go on", async () => {
    const lb = await createLoadBalancer({
      primary: cluster.primary.url,
      replicas: ["127.0.0.1:1"],
      probeTimeoutMs: 10_000,
      connectTimeoutMs: 30_000,
    });
    opened.push(lb);
    const pool = asPool(lb);
    const reads = times(400, () => value(pool, "SELECT pg_backend_pid()"));
    expect(new Set(await reads).size).toBeLessThanOrEqual(2);
    const holders = await times(2, () => pool.connect());
    for (const holder of holders) await holder.query("BEGIN READ ONLY");
    const waiting = value(pool, "SELECT count(*) FROM t");
    await pool.query("INSERT INTO t VALUES (1)");
    for (const holder of holders) holder.release();
    expect(await waiting).toBe("1");
  });
});

test("the pool has the class name by which libraries recognize one", async () => {
  expect((await open()).pool.constructor.name).toBe("Pool");
});
