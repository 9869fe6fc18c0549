import pg from "pg";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { asPool, createLoadBalancer } from "../../../src/db/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { replayPaused } from "../../support/db/replay-paused.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
const opened: pg.Pool[] = [];

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await cluster.sql(cluster.primary, "TRUNCATE t");
  return async () => {
    for (const pool of opened.splice(0)) if (!pool.ending) await pool.end();
  };
});

const open = async (options: Partial<Parameters<typeof createLoadBalancer>[0]> = {}) => {
  const lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url], ...options });
  await allUsable(lb);
  const pool = asPool(lb);
  opened.push(pool);
  return { lb, pool };
};
const openPool = async (options: Parameters<typeof open>[0] = {}) => (await open(options)).pool;
const stored = async () => (await cluster.sql(cluster.primary, "SELECT id FROM t ORDER BY id")).map((row) => row["id"]);

test("nothing of a transaction runs if no connection was free for its BEGIN", async () => {
  const pool = await openPool({ poolSize: 1, connectTimeoutMs: 300, primaryAttempts: 1 });
  const busy = await pool.connect();
  await busy.query("BEGIN");
  const client = await pool.connect();
  const begun = failureOf(client.query("BEGIN"));
  const others = ["INSERT INTO t VALUES (1)", "SELECT 1"].map((text) => failureOf(client.query(text)));
  const end = client.query("COMMIT");
  expect(await begun).toMatchObject({ code: "database_unavailable" });
  await busy.query("ROLLBACK");
  busy.release();
  for (const other of others) expect(await other).toMatchObject({ code: "failed_precondition", cause: await begun });
  // The server answers the same if a transaction has failed.
  expect((await end).command).toBe("ROLLBACK");
  await client.query("INSERT INTO t VALUES (2)");
  client.release();
  expect(await stored()).toEqual([2]);
});

test("nothing of a transaction runs if its BEGIN met a dead connection, and nothing is in doubt", async () => {
  let cuts = 1;
  const cut = (chunk: Buffer) => {
    if (chunk.includes("BEGIN") && cuts-- > 0) front.cut();
  };
  await using front = await startTcpFront(cluster.primary.port, { onHeard: cut });
  const pool = await openPool({ primary: cluster.primary.url.replace(`:${cluster.primary.port}/`, `:${front.port}/`) });
  await pool.query("INSERT INTO t VALUES (1)");
  const client = await pool.connect();
  client.on("error", () => {});
  const begun = failureOf(client.query("BEGIN"));
  const insert = failureOf(client.query("INSERT INTO t VALUES (2)"));
  expect(await begun).toMatchObject({ code: "database_unavailable" });
  expect(await insert).toMatchObject({ code: "failed_precondition" });
  client.release();
  expect(await stored()).toEqual([1]);
});

test("a transaction that begins with more than BEGIN counts as a write", async () => {
  const pool = await openPool();
  await pool.query("SELECT 1");
  await replayPaused(cluster, [replica], async () => {
    const client = await pool.connect();
    for (const text of ["BEGIN; SET LOCAL work_mem = '5MB'", "INSERT INTO t VALUES (1)", "COMMIT"]) await client.query(text);
    client.release();
    expect((await pool.query("SELECT id FROM t")).rows).toEqual([{ id: 1 }]);
  });
});

test("a client without a connection is not told another client's last value", async () => {
  const pool = await openPool();
  await cluster.sql(cluster.primary, "CREATE TABLE counted (id serial)");
  const client = await pool.connect();
  await client.query("INSERT INTO counted DEFAULT VALUES");
  for (const text of ["SELECT lastval()", "SELECT currval('counted_id_seq')"]) {
    expect(await failureOf(client.query(text))).toMatchObject({ code: "failed_precondition" });
  }
  await client.query("BEGIN");
  const { rows } = await client.query("INSERT INTO counted DEFAULT VALUES RETURNING id::text AS lastval");
  expect((await client.query("SELECT lastval()")).rows).toEqual(rows);
  await client.query("COMMIT");
  // The connection is back in the pool, where another client advances the sequence.
  await pool.query("INSERT INTO counted DEFAULT VALUES");
  expect(await failureOf(client.query("SELECT lastval()"))).toMatchObject({ code: "failed_precondition" });
  client.release();
});

test("a client without a connection needs none to reset it", async () => {
  const pool = await openPool();
  const client = await pool.connect();
  let connections = 0;
  pool.on("connect", () => connections++);
  for (const [text, command] of [
    ["DISCARD ALL", "DISCARD"],
    ["UNLISTEN *", "UNLISTEN"],
    ["DEALLOCATE ALL", "DEALLOCATE"],
  ] as const) {
    expect((await client.query(text)).command).toBe(command);
  }
  expect(connections).toBe(0);
  // Here there is something to discard.
  await client.query("SET work_mem = '5MB'");
  await client.query("DISCARD ALL");
  expect((await client.query("SHOW work_mem")).rows).toEqual([{ work_mem: "4MB" }]);
  client.release();
});

test("a read-only transaction on a replica takes several statements in one text", async () => {
  const client = await (await openPool()).connect();
  await client.query("BEGIN READ ONLY");
  await client.query("SET LOCAL work_mem = '5MB'; SET LOCAL jit = off");
  const { rows } = await client.query("SELECT inet_server_port() AS port, current_setting('work_mem') AS work_mem");
  expect(rows).toEqual([{ port: replica.port, work_mem: "5MB" }]);
  await client.query("COMMIT");
  client.release();
});

test("the next client does not inherit the settings of one that was released", async () => {
  const pool = await openPool();
  const first = await pool.connect();
  await first.query("SET application_name = 'first'");
  first.release();
  const next = await pool.connect();
  await next.query("BEGIN");
  const { rows } = await next.query("SHOW application_name");
  await next.query("ROLLBACK");
  next.release();
  expect(rows).toEqual([{ application_name: expect.not.stringMatching("first") }]);
});

test("a client that was ended may be released", async () => {
  const client = await (await openPool()).connect();
  await (client as unknown as pg.Client).end();
  client.release();
});

/** Runs the driver's own query with events, which speaks the protocol like a cursor does. `then` is called at once when it ends. */
const submitted = <T>(by: pg.Pool | pg.PoolClient, text: string, then: () => T): Promise<T> =>
  new Promise((resolve, reject) => {
    const query = new pg.Query(text);
    query.on("end", () => resolve(then()));
    query.on("error", reject);
    by.query(query);
  });

test("a read sees what a stream wrote, also if it starts as soon as the stream ends", async () => {
  const pool = await openPool();
  await pool.query("SELECT 1");
  await replayPaused(cluster, [replica], async () => {
    const read = () => pool.query("SELECT id FROM t");
    expect((await submitted(pool, "INSERT INTO t VALUES (1)", read)).rows).toEqual([{ id: 1 }]);
  });
});

test("the end of a pool waits for its streams", async () => {
  const pool = await openPool();
  const streaming = submitted(pool, "INSERT INTO t VALUES (1)", () => {});
  await pool.end();
  await streaming;
  expect(await stored()).toEqual([1]);
});

test("a stream leaves the settings of its connection as they were", async () => {
  const client = await (await openPool({ onConnect: (driver) => driver.query("SET statement_timeout = '7min'") })).connect();
  await submitted(client, "SELECT 1", () => {});
  expect((await client.query("SHOW statement_timeout")).rows).toEqual([{ statement_timeout: "7min" }]);
  await client.query("SET statement_timeout = '5s'");
  await submitted(client, "SELECT 1", () => {});
  expect((await client.query("SHOW statement_timeout")).rows).toEqual([{ statement_timeout: "5s" }]);
  client.release();
});

test("a stream that a replica refuses as a write runs on the primary the next time", async () => {
  await cluster.sql(
    cluster.primary,
    `CREATE FUNCTION writes() RETURNS int LANGUAGE sql AS 'INSERT INTO t VALUES (7) RETURNING id'; CREATE VIEW writing AS SELECT writes() AS n`,
  );
  await cluster.caughtUp();
  const pool = await openPool();
  const stream = () => submitted(pool, "SELECT n FROM writing", () => "ended");
  await expect(stream()).rejects.toMatchObject({ code: "25006" });
  expect(await stream()).toBe("ended");
  expect(await stored()).toEqual([7]);
});

test.each([{}, { secret: "a secret for position tokens" }])(
  "a session without keys sees what its process writes meanwhile: %o",
  async (sticking) => {
    const { lb, pool } = await open({ sticking });
    await replayPaused(cluster, [replica], () =>
      lb.session(async () => {
        expect((await pool.query("SELECT id FROM t")).rows).toEqual([]);
        // A nested session is independent.
        await lb.session(() => pool.query("INSERT INTO t VALUES (1)"));
        expect((await pool.query("SELECT id FROM t")).rows).toEqual([{ id: 1 }]);
      }),
    );
  },
);
