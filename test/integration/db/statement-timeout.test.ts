import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { DrivenClock } from "../../support/base/driven-clock.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 0 });
  await cluster.sql(
    cluster.primary,
    `CREATE ROLE short LOGIN; ALTER ROLE short SET statement_timeout = '20s';
     CREATE ROLE long LOGIN; ALTER ROLE long SET statement_timeout = '1d'`,
  );
  return async () => await cluster[Symbol.asyncDispose]();
});

test.each([
  ["postgres", {}, "30s"],
  ["short", {}, "20s"],
  ["long", {}, "30s"],
  ["short", { statementTimeoutMs: 600_000 }, "10min"],
  ["short", { statementTimeoutMs: 0 }, "20s"],
  ["postgres", { statementTimeoutMs: 0 }, "0"],
])("the role %s with %o has the timeout %s", async (role, options, timeout) => {
  await using lb = await createLoadBalancer({
    ...patientDatabase,
    ...options,
    primary: cluster.primary.url.replace("postgres@", `${role}@`),
  });
  await allUsable(lb);
  expect((await lb.query("SHOW statement_timeout")).rows).toEqual([{ statement_timeout: timeout }]);
});

test("without a timeout the client does not give up either", async () => {
  await using clock = new DrivenClock();
  await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, statementTimeoutMs: 0 }, { clock });
  const running = lb.query("SELECT pg_sleep(600)").catch((error: unknown) => error);
  const sleepers = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
  await until("the statement runs", async () => (await cluster.sql(cluster.primary, `SELECT ${sleepers}`)).length === 1);
  await clock.advance(40_000);
  await cluster.sql(cluster.primary, `SELECT pg_cancel_backend(pid) ${sleepers}`);
  expect(await running).toMatchObject({ code: "57014", message: "canceling statement due to user request" });
});

test("a server without TLS names the remedy for sslmode=prefer", async () => {
  await using lb = await createLoadBalancer({ ...patientDatabase, primary: `${cluster.primary.url}?sslmode=prefer` });
  await expect(lb.query("SELECT 1")).rejects.toThrow("set sslmode=disable");
});
