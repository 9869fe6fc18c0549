import { beforeAll, describe, expect, test } from "vitest";
import { CodedError } from "../../src/base/index.ts";
import { asPool, createLoadBalancer, primaryOf } from "../../src/db/index.ts";
import { DrivenClock } from "../support/base/driven-clock.ts";
import { failureOf } from "../support/base/failure-of.ts";
import { until } from "../support/base/until.ts";
import { allUsable, patientDatabase } from "../support/db/patient-database.ts";
import { pgbouncerMissing, startPgbouncer } from "../support/db/pgbouncer.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { readPort } from "../support/db/reading-servers.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("db-pgbouncer-stock", pgbouncerMissing());
if (missing !== undefined && required) {
  test("the peer of this suite is installed", () => {
    expect(missing).toBeUndefined();
  });
}

describe.skipIf(missing !== undefined)("PgBouncer with its default startup parameters", () => {
  let cluster: PostgresCluster;
  let standby: PostgresServer;
  beforeAll(async () => {
    cluster = await startPostgresCluster({ replicas: 1, others: 1 });
    [standby] = cluster.replicas as [PostgresServer];
    await cluster.sql(cluster.primary, "CREATE TABLE t (id int)");
    await cluster.caughtUp();
    return async () => await cluster[Symbol.asyncDispose]();
  });

  const sleeping = async () => (await cluster.sql(cluster.primary, "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'")).length;
  const slowInsert = "INSERT INTO t SELECT -1 FROM pg_sleep(600)";

  test("a primary and a replica behind one pooler are both used", async () => {
    const more = `reader = host=127.0.0.1 port=${standby.port} dbname=postgres user=postgres\n`;
    await using pooler = await startPgbouncer({ serverPort: cluster.primary.port, more });
    await using lb = await createLoadBalancer({
      ...patientDatabase,
      primary: pooler.url,
      replicas: [pooler.url.replace(/app$/, "reader")],
    });
    await allUsable(lb);
    const address = `127.0.0.1:${pooler.port}`;
    expect(lb.status.map(({ host, role }) => `${host} ${role}`)).toEqual([`${address}/app primary`, `${address}/reader replica`]);
    expect([await readPort(lb), await lb.usePrimary(() => readPort(lb))]).toEqual([standby.port, cluster.primary.port]);
    expect(primaryOf(lb, { maxCheckAgeMs: 600_000 })).toBe(address);
  });

  test("a logical replica that would accept writes through the pooler is not used", async () => {
    const [logical] = cluster.others as [PostgresServer];
    await cluster.sql(logical, "CREATE SUBSCRIPTION s CONNECTION 'host=127.0.0.1' PUBLICATION p WITH (connect = false)");
    await using pooler = await startPgbouncer({ serverPort: logical.port });
    await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [pooler.url] });
    await until("it is refused", () => lb.status.some(({ usable, reason }) => !usable && reason === "not_read_only"));
    expect(await readPort(lb)).toBe(cluster.primary.port);
  });

  describe.each(["session", "transaction"] as const)("in %s mode", (mode) => {
    test("reads and writes work, and no setting of ours reaches the servers", async () => {
      await using first = await startPgbouncer({ serverPort: cluster.primary.port, mode });
      await using second = await startPgbouncer({ serverPort: standby.port, mode });
      await using lb = await createLoadBalancer({ ...patientDatabase, primary: first.url, replicas: [second.url] });
      await allUsable(lb);
      expect(await readPort(lb)).toBe(standby.port);
      expect((await asPool(lb).query("INSERT INTO t VALUES (1)")).rowCount).toBe(1);
      const settings = "SELECT current_setting('statement_timeout') AS timeout, current_setting('default_transaction_read_only') AS ro";
      expect((await lb.query(settings)).rows).toEqual([{ timeout: "0", ro: "off" }]);
      expect((await lb.usePrimary(() => lb.query(settings))).rows).toEqual([{ timeout: "0", ro: "off" }]);
    });

    test("the statement timeout cancels the statement at the server", async () => {
      await using pooler = await startPgbouncer({ serverPort: cluster.primary.port, mode });
      await using clock = new DrivenClock();
      await using lb = await createLoadBalancer({ ...patientDatabase, primary: pooler.url, statementTimeoutMs: 500 }, { clock });
      await allUsable(lb);
      clock.stepMs = 0;
      const failure = lb.query(slowInsert).catch((error: unknown) => error);
      await until("the statement runs", async () => (await sleeping()) === 1);
      await clock.advance(600);
      expect(await failure).toMatchObject({ code: "57014", message: "canceling statement due to statement timeout" });
      expect(await sleeping()).toBe(0);
      expect((await lb.query("SELECT id FROM t WHERE id < 0")).rows).toEqual([]);
      clock.stepMs = 2;
    });

    test("an abort cancels the statement at the server", async () => {
      await using pooler = await startPgbouncer({ serverPort: cluster.primary.port, mode });
      await using lb = await createLoadBalancer({ ...patientDatabase, primary: pooler.url });
      const stop = new AbortController();
      const failure = failureOf(lb.query(slowInsert, [], { signal: stop.signal }));
      await until("the statement runs", async () => (await sleeping()) === 1);
      stop.abort(new CodedError("cancelled", "enough"));
      expect((await failure).code).toBe("cancelled");
      await until("the statement has ended", async () => (await sleeping()) === 0);
    });
  });
});
