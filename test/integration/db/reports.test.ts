import { beforeAll, beforeEach, expect, test } from "vitest";
import { errorClass } from "../../../src/db/hosts/error-class.ts";
import { createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

// Mistakes of other libraries and proxies that their users have reported.

let cluster: PostgresCluster;
let lb: LoadBalancer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int PRIMARY KEY, n int DEFAULT 1); CREATE SEQUENCE s");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await cluster.sql(cluster.primary, "TRUNCATE t; SELECT setval('s', 1, false)");
  await cluster.caughtUp();
  lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: cluster.replicas.map(({ url }) => url) });
  await allUsable(lb);
  return async () => await lb.close();
});

const standby = async () => (await lb.query<{ r: boolean }>("SELECT pg_is_in_recovery() AS r")).rows[0]?.r;

test("a sequence is advanced on the primary: alone, in a transaction, and in blocks that prefer replicas", async () => {
  const next = async () => (await lb.query<{ n: string }>("SELECT nextval('s') AS n")).rows[0]?.n;
  expect(await next()).toBe("1");
  expect(await lb.transaction(next)).toBe("2");
  expect(await lb.fallbackToReplicasForAmbiguousQueries(next)).toBe("3");
  expect(await lb.useReplicasForReadQueries(next)).toBe("4");
  expect(lb.status.every(({ usable }) => usable)).toBe(true);
});

test("an upsert that returns its row is a write, and its session then reads from the primary", async () => {
  const upsert = "INSERT INTO t (id) VALUES ($1) ON CONFLICT (id) DO UPDATE SET n = t.n + 1 RETURNING *";
  await lb.session(async () => {
    expect((await lb.query(upsert, [7])).rows).toEqual([{ id: 7, n: 1 }]);
    expect((await lb.query(upsert, [7])).rows).toEqual([{ id: 7, n: 2 }]);
    expect(await standby()).toBe(false);
  });
});

test("a read inside a transaction uses the transaction's connection, however deep in asynchronous calls", async () => {
  const pid = async () => (await lb.query<{ pid: number }>("SELECT pg_backend_pid() AS pid")).rows[0]?.pid;
  const later = async <T>(work: () => Promise<T>) =>
    await new Promise<T>((resolve, reject) => setImmediate(() => void work().then(resolve, reject)));
  await lb.transaction(async (tx) => {
    const own = (await tx.query<{ pid: number }>("SELECT pg_backend_pid() AS pid")).rows[0]?.pid;
    await later(() => lb.query("INSERT INTO t (id) VALUES (1)"));
    expect(await later(async () => (await lb.query("SELECT id FROM t")).rows)).toEqual([{ id: 1 }]);
    expect(await Promise.all([later(pid), later(pid), lb.useReplicasForReadQueries(pid)])).toEqual([own, own, own]);
  });
});

test("a text that makes its own transaction writable runs on the primary and leaves nothing behind", async () => {
  await lb.query("BEGIN; SET transaction_read_only = 0; INSERT INTO t (id) VALUES (1); COMMIT");
  expect(await cluster.sql(cluster.primary, "SELECT id FROM t")).toEqual([{ id: 1 }]);
  await lb.query("BEGIN; SET transaction_read_only = 0; COMMIT");
  expect((await lb.usePrimary(() => lb.query("SHOW transaction_read_only"))).rows).toEqual([{ transaction_read_only: "off" }]);
  const inside = lb.transaction({ readOnly: true }, (tx) => tx.query("SET transaction_read_only = 0"));
  expect(await failureOf(inside)).toMatchObject({ code: "write_inside_read_only_transaction" });
});

test("only a transaction that declares itself read-only runs on a replica", async () => {
  expect(await lb.transaction({ readOnly: true }, standby)).toBe(true);
  expect(await lb.transaction(standby)).toBe(false);
  for (const text of ["BEGIN READ ONLY", "BEGIN"]) expect(await failureOf(lb.query(text))).toMatchObject({ code: "invalid_argument" });
});

test.each([
  ["a transaction that may write", "BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE"],
  ["a stronger isolation", "BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT 1"],
  ["a write", "INSERT INTO t (id) VALUES (1)"],
  ["a lock", "SELECT id FROM t FOR SHARE"],
  ["the end of the log", "SELECT pg_current_wal_lsn()"],
])("a standby's refusal of %s is a misroute (%s)", async (_report, text) => {
  const error: unknown = await cluster.sql(cluster.replicas[0] as PostgresServer, text).catch((failure: unknown) => failure);
  expect(errorClass(error)).toBe("misroute");
});
