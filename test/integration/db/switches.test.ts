import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer, Switches } from "../../../src/db/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  replica = cluster.replicas[0] as PostgresServer;
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

const standby = async (lb: LoadBalancer) => (await lb.query<{ r: boolean }>("SELECT pg_is_in_recovery() AS r")).rows[0]?.r;

test("a switch takes reads off the replicas and back at run time, by the role of the process", async () => {
  const options = { primary: cluster.primary.url, replicas: [replica.url] };
  await using web = await createLoadBalancer(options);
  await using job = await createLoadBalancer({ ...options, processRole: "job" });
  for (const lb of [web, job]) lb.switches.set("replicaReads", { job: false });
  expect([await standby(web), await standby(job)]).toEqual([true, false]);
  expect(await job.transaction({ readOnly: true }, () => standby(job))).toBe(false);
  expect(await job.fallbackToReplicasForAmbiguousQueries(() => job.transaction(() => standby(job)))).toBe(false);
  job.switches.set("replicaReads", true);
  expect([await standby(web), await standby(job)]).toEqual([true, true]);
});

test("a switch lifts the time limit of replica lag, and the limit is back at the next check", async () => {
  const switches = new Switches({}, "web");
  await using lb = await createLoadBalancer({
    primary: cluster.primary.url,
    replicas: [replica.url],
    replicaCheckIntervalMs: 50,
    maxReplicationLagTimeMs: 1,
    maxReplicationDifferenceBytes: 1,
    switches,
  });
  await cluster.sql(replica, "SELECT pg_wal_replay_pause()");
  try {
    await cluster.sql(cluster.primary, "INSERT INTO t SELECT generate_series(1, 100)");
    await until("the replica exceeds the time limit", async () => !(await standby(lb)));
    expect(lb.status[1]).toMatchObject({ usable: false, reason: "lag" });
    switches.set("ignoreReplicationLagTime", true);
    await until("the replica is back", async () => (await standby(lb)) === true);
    switches.set("ignoreReplicationLagTime", false);
    await until("the replica exceeds the time limit again", async () => !(await standby(lb)));
  } finally {
    await cluster.sql(replica, "SELECT pg_wal_replay_resume()");
  }
});

test.each([true, false])(
  "with forceReleaseHosts %s, a lost connection to the primary decides whether a replica's is reused",
  async (on) => {
    await using lb = await createLoadBalancer({
      ...patientDatabase,
      primary: cluster.primary.url,
      replicas: [replica.url],
      idleTimeoutMs: 600_000,
    });
    await allUsable(lb);
    lb.switches.set("forceReleaseHosts", on);
    const backend = async () =>
      (await lb.query("SELECT pid FROM pg_stat_activity WHERE state = 'active' AND application_name = 'gitaly'")).rows;
    const before = await backend();
    await expect(lb.query("SELECT pg_terminate_backend(pg_backend_pid())")).rejects.toMatchObject({ code: "outcome_unknown" });
    expect(before).toHaveLength(1);
    expect((await backend())[0]?.["pid"] !== before[0]?.["pid"]).toBe(on);
  },
);
