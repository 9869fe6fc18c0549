import { beforeAll, describe, expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { asPool, createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { urlsForPeers } from "../../../src/server/database/open-database.ts";
import { runChecks } from "../../../src/server/run-checks.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase, patientSticking } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPort, statusOf } from "../../support/db/reading-servers.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
const options = { ...patientDatabase, replicaCheckIntervalMs: 100 };

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(cluster.primary, "CREATE DATABASE other");
  await cluster.sql(
    cluster.primary,
    `CREATE ROLE app LOGIN; CREATE TABLE t (id int); GRANT ALL ON t TO app;
     REVOKE EXECUTE ON FUNCTION pg_stat_get_wal_receiver() FROM PUBLIC`,
  );
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

async function databaseCheck(primary: string, replicaUrl: string) {
  await using dir = await tempDir();
  const env = { GITALY_DATABASE_URL: primary, GITALY_DATABASE_REPLICAS: replicaUrl, GITALY_DATA_DIR: dir.path };
  const config = loadConfig({ flags: {}, env, readFile: () => "", cwd: dir.path });
  for await (const result of runChecks({ ...config, database: { ...config.database, balancer: { ...options, switches: {} } } })) {
    if (result.name === "database") return result;
  }
  return undefined;
}

test("a URL with a user and no host connects, also from a node's configuration", async () => {
  const primary = `postgresql://postgres:unused@/postgres?host=127.0.0.1&port=${cluster.primary.port}`;
  await using lb = await createLoadBalancer({ ...options, primary, replicas: [`127.0.0.1:${replica.port}`] });
  await allUsable(lb);
  expect([await readPort(lb), await lb.usePrimary(() => readPort(lb))]).toEqual([replica.port, cluster.primary.port]);
  expect(await databaseCheck(primary, replica.url)).toMatchObject({ ok: true, message: expect.not.stringContaining("unused") });
});

test("joining nodes get user names only where those tell servers apart, and never a password", () => {
  expect(urlsForPeers(["postgres://a:pw@/db?host=h", "postgres://b:pw@i/db"])).toEqual(["postgres:///db?host=h", "postgres://i/db"]);
  expect(urlsForPeers(["postgres://a:pw@h/db", "postgres://b:pw@h/db"])).toEqual(["postgres://h/db?user=a", "postgres://h/db?user=b"]);
});

test("URLs that lead to another database serve no reads, and the status says why", async () => {
  const replicas = [cluster.primary, replica].map(({ url }) => url.replace(/postgres$/, "other"));
  await using lb = await createLoadBalancer({ ...options, primary: cluster.primary.url, replicas });
  await until("both are refused", () => lb.status.filter(({ usable, reason }) => !usable && reason === "other_database").length === 2);
  expect((await lb.query("SELECT current_database() AS name")).rows).toEqual([{ name: "postgres" }]);
});

test("servers whose connections for statements fail are not usable until those work", async () => {
  let broken = true;
  const onConnect = () => {
    if (broken) throw new Error("broken hook");
  };
  await using lb = await createLoadBalancer({ ...options, primary: cluster.primary.url, replicas: [replica.url], onConnect });
  await allUsable(lb);
  await expect(readPort(lb)).rejects.toMatchObject({ code: "database_unavailable" });
  await until("none is usable", () => lb.status.every(({ usable, reason }) => !usable && reason === "connect_failed"));
  broken = false;
  await allUsable(lb);
  expect(await readPort(lb)).toBe(replica.port);
});

describe("servers that reject the WAL functions", () => {
  const asApp = ({ url }: PostgresServer) => url.replace("postgres@", "app@");
  const inSession = <T>(lb: LoadBalancer, id: number, work: () => Promise<T>) => lb.session({ stick: [["user", id]] }, work);

  test("serve writes, and reads from a replica only where no write must be seen", async () => {
    const warnings: unknown[] = [];
    const logger = { ...silentLogger, warn: (_message: string, fields: unknown) => void warnings.push(fields) };
    const primary = `postgres://app@127.0.0.1:${replica.port},127.0.0.1:${cluster.primary.port}/postgres`;
    await using lb = await createLoadBalancer({ ...options, primary, sticking: { ...patientSticking, expirationMs: 600_000 } }, { logger });
    await allUsable(lb);
    expect(lb.status.map(({ role, reason }) => `${role} ${reason}`)).toEqual(["primary no_wal_position", "replica no_wal_position"]);
    const warning = { event: "no_wal_position", error: { code: "42501" } };
    expect(warnings).toMatchObject([warning, warning]);
    const pool = asPool(lb);
    const poolPort = async () => (await pool.query("SELECT inet_server_port() AS port")).rows[0].port;
    expect(await poolPort()).toBe(replica.port);
    await inSession(lb, 1, () => lb.query("INSERT INTO t VALUES (1)"));
    expect([await poolPort(), await inSession(lb, 1, () => readPort(lb))]).toEqual([cluster.primary.port, cluster.primary.port]);
    expect([await readPort(lb), await inSession(lb, 2, () => readPort(lb))]).toEqual([replica.port, replica.port]);
  });

  test("are named by `gitaly check`, with the server's error", async () => {
    const named = async () => {
      const result = await databaseCheck(asApp(cluster.primary), asApp(replica));
      return result?.ok === true && /rejects the WAL functions.*permission denied/.test(result.message);
    };
    // The check waits only a second for the servers' first response.
    await until("the check names them", named, 60_000);
  });

  // This test must run last, since it promotes the replica.
  test("still fail over", async () => {
    await using lb = await createLoadBalancer({ ...options, primary: asApp(cluster.primary), replicas: [asApp(replica)] });
    await allUsable(lb);
    await cluster.primary.shutDown();
    await replica.promote();
    await until("the replica is the primary", () => statusOf(lb, replica)?.role === "primary");
    expect((await lb.query("INSERT INTO t VALUES (2)")).rowCount).toBe(1);
  });
});
