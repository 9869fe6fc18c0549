import { writeFile } from "node:fs/promises";
import type pg from "pg";
import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  return async () => await cluster[Symbol.asyncDispose]();
});

test("a password that changes is asked for at each new connection, also for checks", async () => {
  await cluster.sql(cluster.primary, "CREATE ROLE app LOGIN PASSWORD 'first token'");
  await cluster.caughtUp();
  for (const server of [cluster.primary, replica]) {
    const [row] = await cluster.sql(server, "SHOW hba_file");
    const rules = ["host all app all scram-sha-256", "host all all all trust", "host replication all all trust"];
    await writeFile(row?.["hba_file"] as string, rules.join("\n"));
    await cluster.sql(server, "SELECT pg_reload_conf()");
  }
  let token = "first token";
  const asApp = ({ url }: PostgresServer) => url.replace("postgres@", "app:outdated@");
  await using lb = await createLoadBalancer({
    ...patientDatabase,
    primary: asApp(cluster.primary),
    replicas: [asApp(replica)],
    password: async () => token,
  });
  await allUsable(lb);
  const who = "SELECT current_user AS who, pg_backend_pid() AS pid";
  const before = [await lb.query(who), await lb.usePrimary(() => lb.query(who))].map(({ rows }) => rows[0]);
  expect(before).toMatchObject([{ who: "app" }, { who: "app" }]);
  token = "second token";
  await cluster.sql(cluster.primary, "ALTER ROLE app PASSWORD 'second token'");
  await cluster.caughtUp();
  for (const server of [cluster.primary, replica])
    await cluster.sql(server, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'");
  await allUsable(lb);
  const after = [await lb.query(who), await lb.usePrimary(() => lb.query(who))].map(({ rows }) => rows[0]);
  expect(after).toMatchObject([{ who: "app" }, { who: "app" }]);
  expect(after.map((row) => row?.["pid"])).not.toEqual(before.map((row) => row?.["pid"]));
});

test("a hook prepares each new connection before its first statement", async () => {
  const onConnect = (client: pg.Client) => client.query("SET lock_timeout = 1234");
  await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url], onConnect });
  await allUsable(lb);
  const read = () => lb.query("SHOW lock_timeout");
  for (const { rows } of [await read(), await lb.usePrimary(read)]) expect(rows).toEqual([{ lock_timeout: "1234ms" }]);
});

test("a connection whose hook fails is not used, and the caller learns why", async () => {
  const onConnect = async () => {
    throw new Error("not this one");
  };
  await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, onConnect, primaryAttempts: 1 });
  const error = await failureOf(lb.query("SELECT 1"));
  expect(error).toMatchObject({ code: "database_unavailable", cause: { message: "not this one" } });
});

test("a connection whose hook does not end makes room for another one", async () => {
  let calls = 0;
  const onConnect = () => (calls++ === 0 ? new Promise(() => {}) : undefined);
  await using lb = await createLoadBalancer({ primary: cluster.primary.url, poolSize: 1, connectTimeoutMs: 1000, onConnect });
  const answers = () => lb.query("SELECT 1").then(Boolean, () => false);
  await until("a connection is usable", answers);
  expect(calls).toBeGreaterThan(1);
});
