import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
let lb: LoadBalancer;
let metrics = createMetrics();

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(cluster.primary, 'CREATE TABLE t (a int); CREATE TABLE words ("nextval" int, "update" int); CREATE SEQUENCE s');
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  metrics = createMetrics();
  await cluster.sql(cluster.primary, "DROP TABLE IF EXISTS n; TRUNCATE t; INSERT INTO t VALUES (1), (2)");
  await cluster.caughtUp();
  lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url] }, { metrics });
  await allUsable(lb);
  return async () => await lb.close();
});

const standby = async () => (await lb.query("SELECT pg_is_in_recovery() AS r")).rows[0]?.["r"];
/** The counters of statements and of servers' errors that are above zero. */
const counted = async () => (await metrics.expose()).split("\n").filter((line) => /^dblb_(reads|writes|errors)_total\{.* [1-9]/.test(line));

describe("a statement that is proven to read runs on a standby", () => {
  test.each([
    "SELECT a FROM t WHERE a = 1",
    "WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 9) SELECT * FROM r",
    "SELECT 'nextval(1)', \"nextval\" FROM words",
    'SELECT "update" FROM words AS "insert" /* FOR UPDATE */ -- ; DELETE FROM t',
    "EXPLAIN (ANALYZE off) DELETE FROM t",
    "EXPLAIN INSERT INTO t VALUES (1)",
    "EXPLAIN SELECT a FROM t FOR UPDATE",
    "EXPLAIN ANALYZE SELECT a FROM t",
    "SELECT E'\\'; DELETE FROM t; --'",
    "SELECT $x$ '; DELETE FROM t; -- $x$",
    "COPY t TO STDOUT",
    "COPY (SELECT a FROM t) TO STDOUT",
    "SELECT a FROM t;",
  ])("%s", async (text) => {
    await lb.query(text);
    expect(await counted()).toEqual(['dblb_reads_total{target="replica",reason="ok"} 1']);
  });
});

describe("a statement that writes runs on the primary and sticks, and a standby would refuse it", () => {
  test.each([
    "WITH w AS (INSERT INTO t VALUES (3) RETURNING *) SELECT * FROM w",
    "WITH i AS (DELETE FROM t RETURNING *), o AS (SELECT * FROM i) SELECT * FROM o",
    "SELECT 1 WHERE EXISTS (SELECT 1 FROM t FOR NO KEY UPDATE)",
    "SELECT pg_catalog.setval('s', 1)",
    "VALUES (nextval('s'))",
    "EXPLAIN ANALYZE INSERT INTO t VALUES (3)",
    "SELECT 1; DELETE FROM t",
    "SELECT * INTO n FROM t",
    "COPY (DELETE FROM t RETURNING *) TO STDOUT",
    "COPY (SELECT a FROM t FOR SHARE) TO STDOUT",
  ])("%s", async (text) => {
    await lb.session(async () => {
      expect(await standby()).toBe(true);
      await lb.query(text);
      expect(await standby()).toBe(false);
    });
    expect((await counted()).filter((line) => !line.includes("reads"))).toEqual(['dblb_writes_total{kind="write"} 1']);
    await expect(cluster.sql(replica, text)).rejects.toMatchObject({ code: "25006" });
  });

  // A standby would run these, but it would not take the lock, or would write to its own disk.
  test.each(["SELECT pg_try_advisory_xact_lock(1)", "COPY t TO PROGRAM 'cat > /dev/null'"])(
    "%s runs on the primary, although a standby would accept it",
    async (text) => {
      await lb.query(text);
      expect(await counted()).toEqual(['dblb_writes_total{kind="write"} 1']);
      await expect(cluster.sql(replica, text)).resolves.toBeDefined();
    },
  );

  test("a session's lock is held on the primary and not on a standby", async () => {
    const held = async (server: PostgresServer) => (await cluster.sql(server, "SELECT FROM pg_locks WHERE locktype = 'advisory'")).length;
    await lb.connection(async () => {
      await lb.query("SELECT pg_try_advisory_lock(1)");
      expect([await held(cluster.primary), await held(replica)]).toEqual([1, 0]);
    });
  });

  test("COPY FROM STDIN, which is not supported, does no harm to the connection", async () => {
    await expect(lb.query("COPY t FROM STDIN")).rejects.toThrow();
    expect((await lb.usePrimary(() => lb.query("SELECT count(*)::int AS n FROM t"))).rows).toEqual([{ n: 2 }]);
    expect((await counted()).filter((line) => line.includes("writes"))).toEqual(['dblb_writes_total{kind="write"} 1']);
  });
});

describe("a text that cannot be parsed, and an empty one, run on the primary", () => {
  test.each(["SELEC 1", "SELECT 1 FROM (", "SELECT\u00a01"])("%s: the server's own error is thrown", async (text) => {
    await expect(lb.query(text)).rejects.toMatchObject({ code: expect.stringMatching(/^42/) });
    expect(await counted()).toEqual(['dblb_writes_total{kind="ambiguous"} 1']);
  });

  test.each(["", "  \n", "-- nothing", "/* nothing */ ;"])("%j does nothing and does not stick", async (text) => {
    await lb.session(async () => {
      expect((await lb.query(text)).rows).toEqual([]);
      expect(await standby()).toBe(true);
    });
    expect(await counted()).toContain('dblb_reads_total{target="primary",reason="ambiguous"} 1');
  });
});

// Standbys do not support serializable transactions, not even read-only ones.
describe("a read-only serializable transaction", () => {
  test("runs on the primary", async () => {
    const read = () => lb.transaction({ readOnly: true, isolationLevel: "serializable" }, standby);
    expect(await read()).toBe(false);
    expect(await lb.fallbackToReplicasForAmbiguousQueries(() => lb.transaction({ isolationLevel: "serializable" }, standby))).toBe(false);
    await expect(cluster.sql(replica, "BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY; SELECT a FROM t")).rejects.toMatchObject({
      code: "0A000",
    });
  });

  test("is refused as an SQL text", async () => {
    expect(await failureOf(lb.query("BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY"))).toMatchObject({ code: "invalid_argument" });
  });
});
