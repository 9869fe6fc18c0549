import { setTimeout as pace } from "node:timers/promises";
import type pg from "pg";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type CodedError, systemClock } from "../../../src/base/index.ts";
import { Host } from "../../../src/db/hosts/host.ts";
import { asPool, createLoadBalancer, type GivenLoadBalancerOptions, parseLsn } from "../../../src/db/index.ts";
import { MemoryStickingStore } from "../../../src/db/sticking/memory-sticking-store.ts";
import { WriteBatch } from "../../../src/db/sticking/write-positions.ts";
import { DrivenClock } from "../../support/base/driven-clock.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase, patientSticking } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPort } from "../../support/db/reading-servers.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";
import { sized } from "../../support/project/soak.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;
let lastId = 0;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  [replica] = cluster.replicas as [PostgresServer];
  await cluster.sql(cluster.primary, "CREATE TABLE t (id int PRIMARY KEY)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

async function open(options: Partial<GivenLoadBalancerOptions> = {}) {
  const lb = await createLoadBalancer({
    ...patientDatabase,
    primary: cluster.primary.url,
    replicas: [replica.url],
    replicaCheckIntervalMs: 100,
    primaryBackoffMs: 10,
    sticking: patientSticking,
    ...options,
  });
  await allUsable(lb);
  return lb;
}

async function configure(setting: string, value: string): Promise<void> {
  await cluster.sql(cluster.primary, `ALTER SYSTEM SET ${setting} = '${value}'`);
  await cluster.sql(cluster.primary, "SELECT pg_reload_conf()");
  await until("it applies", async () => (await cluster.sql(cluster.primary, `SHOW ${setting}`))[0]?.[setting] === value);
}

/** Inserts a row, and waits until the load balancer has learned its position by itself. */
async function insertAndWait(query: (text: string) => Promise<unknown>): Promise<string> {
  const located = vi.spyOn(WriteBatch.prototype, "locate");
  await query(`INSERT INTO t VALUES (${++lastId})`);
  await until("its position is known", () => located.mock.calls.length > 0);
  located.mockRestore();
  return `SELECT count(*)::int AS n FROM t WHERE id = ${lastId}`;
}

async function crashPrimary(): Promise<void> {
  await cluster.primary.stop();
  onTestFinished(() => cluster.primary.start());
}

describe("when a replica has the last write", () => {
  test("a pool reads it after the primary has crashed, even after a write whose outcome is unknown", async () => {
    await using lb = await open();
    const pool = asPool(lb);
    const read = await insertAndWait((text) => pool.query(text));
    await cluster.caughtUp();
    const inFlight = pool.query("INSERT INTO t SELECT 0 FROM pg_sleep(600)").catch((error: unknown) => error);
    await until(
      "it runs",
      async () => (await cluster.sql(cluster.primary, "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'")).length > 0,
    );
    await crashPrimary();
    expect(await inFlight).toMatchObject({ code: "outcome_unknown" });
    for (const { rows } of await Promise.all(Array.from({ length: 20 }, () => pool.query(read)))) expect(rows).toEqual([{ n: 1 }]);
    const client = await pool.connect();
    await client.query("BEGIN READ ONLY");
    expect((await client.query(read)).rows).toEqual([{ n: 1 }]);
    await client.query("COMMIT");
    client.release();
  });

  test("a pool reads it although the primary had further WAL that it never flushed", async () => {
    await using lb = await open();
    const pool = asPool(lb);
    const written = Host.prototype.written;
    const unflushed = vi.spyOn(Host.prototype, "written").mockImplementation(async function (this: Host, signal) {
      // Stands for a concurrent transaction's WAL.
      const end = await written.call(this, signal);
      return end && { ...end, lsn: end.lsn + 1_000_000n, committedLsn: end.committedLsn ?? end.lsn };
    });
    onTestFinished(() => unflushed.mockRestore());
    const read = await insertAndWait((text) => pool.query(text));
    await cluster.caughtUp();
    await crashPrimary();
    expect((await pool.query(read)).rows).toEqual([{ n: 1 }]);
  });

  test("a pool reads it after the primary has turned read-only", async () => {
    await using lb = await open();
    const pool = asPool(lb);
    const read = await insertAndWait((text) => pool.query(text));
    await configure("default_transaction_read_only", "on");
    onTestFinished(() => configure("default_transaction_read_only", "off"));
    await cluster.caughtUp();
    await until("there is no primary", () => lb.status.every(({ role }) => role !== "primary"));
    expect((await pool.query(read)).rows).toEqual([{ n: 1 }]);
  });

  test("the writing session reads it after the primary has crashed, and so does the next one with its key", async () => {
    await using lb = await open();
    const session = <T>(work: () => Promise<T>) => lb.session({ stick: [["user", 1]] }, work);
    const read = await session(async () => {
      const text = await insertAndWait((text) => lb.query(text));
      await cluster.caughtUp();
      await crashPrimary();
      expect((await lb.query(text)).rows).toEqual([{ n: 1 }]);
      await expect(lb.usePrimary(() => lb.query(text))).rejects.toMatchObject({ code: "database_unavailable" });
      return text;
    });
    expect((await session(() => lb.query(read))).rows).toEqual([{ n: 1 }]);
  });
});

test("while no replica has the last write, reads fail and say so; they work once it is replayed", async () => {
  await using lb = await open();
  const pool = asPool(lb);
  await cluster.sql(replica, "SELECT pg_wal_replay_pause()");
  await until("paused", async () => (await cluster.sql(replica, "SELECT pg_get_wal_replay_pause_state() AS s"))[0]?.["s"] === "paused");
  const read = await insertAndWait((text) => pool.query(text));
  const [{ lsn } = {}] = await cluster.sql(cluster.primary, "SELECT pg_current_wal_insert_lsn()::text AS lsn");
  const reached = async (how: string) =>
    (await cluster.sql(replica, `SELECT FROM t WHERE pg_last_wal_${how}_lsn() >= '${lsn}'`)).length > 0;
  await until("it is received", () => reached("receive"));
  await crashPrimary();
  await expect(pool.query(read)).rejects.toMatchObject({
    code: "database_unavailable",
    message: expect.stringContaining("no available replica is known to have the caller's last write"),
    fields: { needsPrimary: true },
  });
  await cluster.sql(replica, "SELECT pg_wal_replay_resume()");
  await until("it is replayed", () => reached("replay"));
  expect((await pool.query(read)).rows).toEqual([{ n: 1 }]);
});

test("a read on a half-open connection to a live replica is retried", async () => {
  let dropped = false;
  const rewrite = (chunk: Buffer) => {
    dropped ||= chunk.includes("port\0");
    return dropped ? Buffer.alloc(0) : chunk;
  };
  await using front = await startTcpFront(replica.port, { rewrite });
  await using clock = new DrivenClock();
  const options = { ...patientDatabase, primary: cluster.primary.url, replicas: [`127.0.0.1:${front.port}`] };
  await using lb = await createLoadBalancer({ ...options, replicaCheckIntervalMs: 3_600_000 }, { clock });
  await allUsable(lb);
  clock.stepMs = 0;
  const port = readPort(lb);
  await until("the response is lost", () => dropped);
  await clock.advance(31_001);
  expect(await port).toBe(cluster.primary.port);
  clock.stepMs = 2;
});

describe("with a synchronous replica and 200 writes a second", () => {
  beforeAll(() => configure("synchronous_standby_names", "s0"));

  /** Writes in a session per row until the primary has crashed. Returns the acknowledged rows. */
  async function writeUntilCrash(write: (id: number) => Promise<unknown>): Promise<number[]> {
    const acknowledged: number[] = [];
    const writes: Promise<unknown>[] = [];
    let crash: Promise<unknown> | undefined;
    let crashed = false;
    while (!crashed) {
      const id = ++lastId;
      writes.push(
        write(id).then(
          () => acknowledged.push(id),
          () => {},
        ),
      );
      if (acknowledged.length >= 100) crash ??= crashPrimary().finally(() => (crashed = true));
      await pace(5);
    }
    await Promise.all([crash, ...writes]);
    return acknowledged;
  }

  async function replayedAll(): Promise<bigint> {
    const idle = "SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event = 'RecoveryRetrieveRetryInterval'";
    await until("the replica waits for more WAL", async () => (await cluster.sql(replica, idle)).length === 1);
    return parseLsn((await cluster.sql(replica, "SELECT pg_last_wal_replay_lsn()::text AS lsn"))[0]?.["lsn"] as string);
  }

  const outcomeOf = (read: Promise<pg.QueryResult>) =>
    read.then(
      ({ rowCount }) => (rowCount === 1 ? "read" : "stale"),
      (error: CodedError) => (error.fields["needsPrimary"] ? "refused" : error.message),
    );

  const rounds = Array.from({ length: sized({ ci: 1, soak: 20 }) }, (_, i) => i + 1);
  test.each(rounds)("every write whose position is known and replicated is read after the crash, and none is stale (%i)", async () => {
    const store = new MemoryStickingStore({ expirationMs: 600_000 }, { clock: systemClock });
    await using lb = await open({ primaryAttempts: 1, sticking: { ...patientSticking, store } });
    const pool = asPool(lb);
    const inSession = <T>(id: number, work: () => Promise<T>) => lb.session({ stick: [["row", id]] }, work);
    const ids = await writeUntilCrash((id) => inSession(id, () => pool.query("INSERT INTO t VALUES ($1)", [id])));
    const end = await replayedAll();
    const positions = await store.read(ids.map((id) => `main/row/${id}`));
    const select = (id: number) => pool.query("SELECT FROM t WHERE id = $1", [id]);
    const counts = { read: 0, unknown: 0, beyondReplica: 0 };
    for (const [i, id] of ids.entries()) {
      const { systemId = "", lsn = 0n } = positions[i] ?? {};
      // A position also covers concurrent writes, which the crash may have kept from the replica.
      const kind = systemId === "" ? "unknown" : lsn > end ? "beyondReplica" : "read";
      counts[kind]++;
      expect(await outcomeOf(inSession(id, () => select(id)))).toBe(kind === "read" ? "read" : "refused");
    }
    const withoutSession = await outcomeOf(select(ids.at(-1) ?? 0));
    expect(["read", "refused"]).toContain(withoutSession);
    expect(counts.read).toBeGreaterThan(0);
    process.stdout.write(`primary killed: ${JSON.stringify({ acknowledged: ids.length, ...counts, withoutSession })}\n`);
  });
});

test("reads survive the crash of a promoted primary, although its replica then reports the old timeline", async () => {
  await using own = await startPostgresCluster({ replicas: 2 });
  const [promoted, follower] = own.replicas as [PostgresServer, PostgresServer];
  await own.sql(own.primary, "CREATE TABLE t (id int PRIMARY KEY)");
  await own.caughtUp();
  await own.primary.stop();
  await promoted.promote();
  await follower.follow(promoted);
  const streaming = "SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming' AND received_tli = 2";
  // A commit on the new timeline, so that the load balancer's first check of the follower sees it.
  await own.sql(promoted, "INSERT INTO t VALUES (-1)");
  await until("the follower receives the new timeline", async () => (await own.sql(follower, streaming)).length === 1);
  await using lb = await open({ primary: promoted.url, replicas: [follower.url] });
  const pool = asPool(lb);
  const read = await insertAndWait((text) => pool.query(text));
  // The write's position may include WAL that is not flushed yet. Another commit flushes it.
  await own.sql(promoted, "INSERT INTO t VALUES (-2)");
  const [end] = await own.sql(promoted, "SELECT pg_current_wal_flush_lsn()::text AS lsn");
  const isReplayed = async () => (await own.sql(follower, `SELECT WHERE pg_last_wal_replay_lsn() >= '${end?.["lsn"]}'`)).length === 1;
  await until("the follower has the write", isReplayed);
  await promoted.stop();
  await until("the follower was checked without the primary", () => lb.status.some(({ reason }) => reason === "stale_verdict"));
  expect((await pool.query(read)).rows).toEqual([{ n: 1 }]);
});
