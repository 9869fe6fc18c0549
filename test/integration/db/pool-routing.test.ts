import { once } from "node:events";
import pg from "pg";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { ServerAddress } from "../../../src/db/hosts/connection-url.ts";
import { defaultHostOptions } from "../../../src/db/hosts/host-options.ts";
import { ServerProbe } from "../../../src/db/hosts/server-probe.ts";
import { asPool, createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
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
      for (const text of ["BEGIN READ WRITE", "INSERT INTO t VALUES (9)", "SELECT pg_advisory_lock(9)"]) {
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

describe("a transaction whose BEGIN names no access mode", () => {
  /** Runs the texts with one client. Returns the server of each `where`, and the code of each error. */
  async function run(...texts: string[]): Promise<unknown[]> {
    const client = await pool.connect();
    const seen: unknown[] = [];
    for (const text of texts) {
      const result = await client.query(text).catch((error: { code: string }) => void seen.push(error.code));
      const [row] = result?.rows ?? [];
      if (text === where && row) seen.push(row.port === replica.port ? "replica" : "primary");
      else if (row) seen.push(...Object.values(row));
    }
    client.release();
    return seen;
  }
  const readOnly = "SET TRANSACTION READ ONLY";
  const level = (name: string) => `SET TRANSACTION ISOLATION LEVEL ${name}`;
  const insert = (id: number) => `INSERT INTO t VALUES (${id})`;
  const count = (id: number) => `SELECT count(*)::int FROM t WHERE id = ${id}`;
  const refused = "write_inside_read_only_transaction";

  test.each<[string[], unknown[]]>([
    [[readOnly, where], ["replica"]],
    [["SET LOCAL transaction_read_only = on", where], ["replica"]],
    [
      [level("REPEATABLE READ"), "SET LOCAL work_mem = '5MB'", readOnly, where, "SHOW transaction_isolation", "SHOW work_mem"],
      ["replica", "repeatable read", "5MB"],
    ],
    [[level("SERIALIZABLE"), readOnly, where], ["primary"]],
    [[readOnly, level("SERIALIZABLE"), where], ["primary"]],
    [[readOnly, "SET TRANSACTION READ WRITE", insert(20), where], ["primary"]],
    [
      [insert(20), readOnly, count(20), where],
      [1, "primary"],
    ],
    [["SAVEPOINT a", readOnly, "ROLLBACK TO a", insert(20), where], ["primary"]],
    [
      [readOnly, where, insert(20), where],
      ["replica", "25006", "25P02"],
    ],
    [
      [readOnly, where, "SELECT pg_backend_pid() > 0", where],
      ["replica", true, "primary"],
    ],
    [
      [readOnly, "SELECT 1 / 0", "SET work_mem = '5MB'", "ROLLBACK", "BEGIN", insert(20)],
      ["22012", "25P02"],
    ],
    [["SET work_mem = '5MB'", readOnly, where], ["primary"]],
  ])("with %j shows %j", async (texts, expected) => {
    expect(await run("START TRANSACTION", ...texts, "ROLLBACK")).toEqual(expected);
  });

  test("reads from a replica in fallbackToReplicasForAmbiguousQueries, until it writes", async () => {
    const inBlock = (...texts: string[]) => lb.fallbackToReplicasForAmbiguousQueries(() => run(...texts));
    expect(await inBlock("BEGIN", level("REPEATABLE READ"), where, "COMMIT")).toEqual(["primary"]);
    expect(await inBlock("BEGIN READ WRITE", where, "COMMIT")).toEqual(["primary"]);
    await cluster.caughtUp();
    await until("reads use the replica", async () => (await portOf(pool)) === replica.port);
    await replayPaused(cluster, [replica], async () => {
      const steps = ["SET LOCAL work_mem = '5MB'", where, "SAVEPOINT a", insert(24), "ROLLBACK TO a", insert(24), "SHOW work_mem", where];
      expect(await inBlock("BEGIN", ...steps, "COMMIT")).toEqual(["replica", "5MB", "primary"]);
      expect(await inBlock("BEGIN", count(24), where, "COMMIT")).toEqual([1, "primary"]);
    });
  });

  test("sees what other processes have written in a useReplicasForReadQueries that allows writes", async () => {
    await cluster.caughtUp();
    await until("reads use the replica", async () => (await portOf(pool)) === replica.port);
    await replayPaused(cluster, [replica], async () => {
      await cluster.sql(cluster.primary, insert(25));
      const inBlock = (...texts: string[]) => lb.useReplicasForReadQueries(() => run(...texts));
      expect(await inBlock("BEGIN", count(25), where, "COMMIT")).toEqual([1, "primary"]);
      expect(await inBlock("BEGIN", readOnly, count(25), where, "COMMIT")).toEqual([0, "replica"]);
    });
  });

  test("is read-only in a block that refuses writes, on any server", async () => {
    const steps = [
      "BEGIN",
      level("REPEATABLE READ"),
      "SET TRANSACTION READ WRITE",
      where,
      insert(21),
      "SHOW transaction_read_only",
      "COMMIT",
    ];
    await lb.useReplicasForReadQueries({ onWrite: "throw" }, async () => {
      expect(await run(...steps)).toEqual([refused, "replica", refused, "on"]);
      expect(await run(...steps.with(1, level("SERIALIZABLE")))).toEqual([refused, "primary", refused, "on"]);
    });
  });

  test("stays on the primary after a write that the replica lacks, and does not count as a write itself", async () => {
    await lb.session({}, async () => {
      expect(await lb.usePrimary(() => run("BEGIN", readOnly, where, "COMMIT"))).toEqual(["primary"]);
      expect(await run("BEGIN", readOnly, where, "COMMIT")).toEqual(["replica"]);
    });
    await replayPaused(cluster, [replica], async () => {
      expect(await run(insert(22), "BEGIN", readOnly, count(22), where, "COMMIT")).toEqual([1, "primary"]);
    });
  });
});

describe("a server's connection limit", () => {
  test("makes callers queue on the primary and on a replica, and takes neither out of use", async () => {
    await cluster.sql(cluster.primary, "CREATE ROLE few LOGIN CONNECTION LIMIT 4; GRANT ALL ON t TO few");
    await cluster.caughtUp();
    const asFew = ({ url }: PostgresServer) => url.replace("//postgres@", "//few@");
    await using limited = await createLoadBalancer({ ...patientDatabase, primary: asFew(cluster.primary), replicas: [asFew(replica)] });
    await allUsable(limited);
    const burst = <T>(call: () => Promise<T>) => Promise.all(Array.from({ length: 30 }, call));
    const reads = await burst(() => limited.query("SELECT inet_server_port() AS port, current_user, pg_sleep(0.02)", [], { hint: "read" }));
    expect(reads.map(({ rows }) => rows[0])).toMatchObject(Array(30).fill({ port: replica.port, current_user: "few" }));
    const write = () => limited.query("INSERT INTO t SELECT 23 FROM pg_sleep(0.02)");
    await Promise.all([burst(write), burst(() => limited.transaction(write))]);
    expect(await cluster.sql(cluster.primary, "SELECT FROM t WHERE id = 23")).toHaveLength(60);
    expect(limited.status.map(({ usable }) => usable)).toEqual([true, true]);
  });

  test("does not stop the checks, which replace their connection only once the server grants another", async () => {
    await cluster.sql(cluster.primary, "CREATE ROLE one LOGIN CONNECTION LIMIT 1");
    const clock = new SimClock();
    const address = { name: "primary", url: cluster.primary.url.replace("//postgres@", "//one@") } as ServerAddress;
    await using probe = new ServerProbe(address, { ...defaultHostOptions, ...patientDatabase, useNewLoadBalancerQuery: true }, { clock });
    const backends = async () =>
      (await cluster.sql(cluster.primary, "SELECT pid FROM pg_stat_activity WHERE usename = 'one'")).map(({ pid }) => pid);
    const outliveConnection = async () => {
      await clock.advance(61_000);
      for (let i = 0; i < 2; i++) await probe.ask("role", 1000, neverAborted);
    };
    await probe.ask("role", 1000, neverAborted);
    const [first] = await backends();
    await outliveConnection();
    expect(await backends()).toContain(first);
    await cluster.sql(cluster.primary, "ALTER ROLE one CONNECTION LIMIT 5");
    await outliveConnection();
    await until("the first connection is closed", async () => !(await backends()).includes(first));
    expect(await backends()).toHaveLength(1);
  });
});
