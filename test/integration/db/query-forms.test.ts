import { fileURLToPath } from "node:url";
import pg from "pg";
import { beforeAll, describe, expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer, type QueryObject } from "../../../src/db/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPort } from "../../support/db/reading-servers.ts";

let cluster: PostgresCluster;
let lb: LoadBalancer;
let driver: pg.Client;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  await cluster.sql(
    cluster.primary,
    "CREATE TABLE t (id int PRIMARY KEY, at timestamptz); INSERT INTO t VALUES (1, '2026-01-02 03:04:05.678901Z')",
  );
  await cluster.caughtUp();
  lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: cluster.replicas.map(({ url }) => url) });
  await allUsable(lb);
  driver = new pg.Client({ connectionString: cluster.primary.url });
  await driver.connect();
  return async () => {
    await driver.end();
    await lb.close();
    await cluster[Symbol.asyncDispose]();
  };
});

const asText = { getTypeParser: () => (value: string) => `<${value}>` };

const forms: readonly QueryObject[] = [
  { text: "SELECT id, at FROM t" },
  { text: "SELECT a.id, b.id FROM t a, t b WHERE a.id = $1", values: [1], rowMode: "array" },
  { text: "SELECT id, at FROM t WHERE id = $1", values: [1], types: asText },
  { text: "SELECT at FROM t WHERE id = $1", values: [1], name: "the time", rowMode: "array", types: asText },
  { text: "SELECT id FROM t", binary: true, queryMode: "extended" },
  { text: "UPDATE t SET id = id WHERE id = $1 RETURNING *", values: [1], name: "an update" },
];

describe("a query object gives what the driver gives", () => {
  test.each(forms)("%o", async (query) => {
    const expected = JSON.stringify(await driver.query({ ...query } as pg.QueryConfig));
    const places: ReadonlyArray<readonly [string, () => Promise<unknown>]> = [
      ["alone", () => lb.query(query)],
      ["again", () => lb.query(query)],
      ["in a transaction", () => lb.transaction((tx) => tx.query(query))],
      ["on a connection", () => lb.connection(() => lb.query(query))],
    ];
    for (const [place, run] of places) expect(JSON.stringify(await run()), place).toBe(expected);
  });

  test("also with getters on a prototype, and with values of its own", async () => {
    class Built {
      get text() {
        return "SELECT $1::int AS n";
      }
      get values() {
        return [7];
      }
    }
    expect((await lb.query(new Built())).rows).toEqual([{ n: 7 }]);
    expect((await lb.query(new Built(), [8])).rows).toEqual([{ n: 8 }]);
  });
});

test("a query's own time limit ends it wherever it runs, and its server stays in use", async () => {
  const query = { text: "SELECT pg_sleep(20)", query_timeout: 50 };
  const runs = [() => lb.query(query), () => lb.usePrimary(() => lb.query(query)), () => lb.transaction((tx) => tx.query(query))];
  for (const run of runs) expect(await failureOf(run())).toMatchObject({ code: "deadline_exceeded" });
  expect(lb.status.map(({ usable }) => usable)).toEqual([true, true]);
});

test.each<[string, unknown[]]>([
  ["a callback", ["SELECT 1", () => {}]],
  ["a callback after the values", ["SELECT 1", [], () => {}]],
  ["an unknown option", ["SELECT 1", [], { idempotant: true }]],
  ["something else than a text", [{ sql: "SELECT 1" }]],
  ["nothing", [undefined]],
])("%s is refused", async (_what, args) => {
  const query = lb.query as (...args: unknown[]) => Promise<unknown>;
  expect(await failureOf(query.apply(lb, args))).toMatchObject({ code: "invalid_argument" });
  expect(await failureOf(lb.transaction((tx) => (tx.query as typeof query)(...args)))).toMatchObject({ code: "invalid_argument" });
});

test("the stack trace of a server's error leads to the caller", async () => {
  const wrong = "SELECT 1/0";
  async function theCaller(run: () => Promise<unknown>): Promise<undefined> {
    await run();
    return undefined;
  }
  const runs: readonly (() => Promise<unknown>)[] = [
    () => lb.query(wrong),
    () => lb.usePrimary(() => lb.query(wrong)),
    () => lb.transaction(async (tx) => await tx.query(wrong)),
    () => lb.connection(async (connection) => await connection.query(wrong)),
  ];
  for (const run of runs) {
    const error = await theCaller(run).catch((reason: unknown) => reason as Error);
    expect(error).toMatchObject({ message: "division by zero", code: "22012" });
    expect(error?.stack).toContain("theCaller");
    expect(error?.stack).toContain(fileURLToPath(import.meta.url));
  }
});

test.each(["DISCARD ALL", "RESET ALL", "DEALLOCATE ALL", "UNLISTEN *"])("after %s a session still reads from a replica", async (text) => {
  await lb.session(async () => {
    await lb.query(text);
    expect(await readPort(lb)).toBe(cluster.replicas[0]?.port);
  });
});
