import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let replica: PostgresServer;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  replica = cluster.replicas[0] as PostgresServer;
  return async () => await cluster[Symbol.asyncDispose]();
});

/** One connection per server, so that its prepared statements can be inspected. */
async function balancer({ prepareAfter = 2, maxPrepared = 256, warnings = [] as string[] } = {}): Promise<LoadBalancer> {
  const logger = { debug: () => {}, info: () => {}, error: () => {}, warn: (text: string) => void warnings.push(text) };
  const options = { ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url], poolSize: 1, prepareAfter, maxPrepared };
  const lb = await createLoadBalancer(options, { logger: logger as never });
  await allUsable(lb);
  return lb;
}

const listing = "SELECT statement FROM pg_prepared_statements WHERE from_sql IS FALSE AND statement NOT LIKE '%pg_prepared_statements%'";
const preparedOnReplica = async (lb: LoadBalancer) => (await lb.query(`${listing} ORDER BY 1`)).rows.map(({ statement }) => statement);
const preparedOnPrimary = (lb: LoadBalancer) => lb.usePrimary(() => preparedOnReplica(lb));
const times = async (count: number, work: () => Promise<unknown>) => {
  for (let i = 0; i < count; i++) await work();
};

async function table(name: string, columns: string): Promise<void> {
  await cluster.sql(cluster.primary, `CREATE TABLE ${name} (${columns})`);
  await cluster.caughtUp();
}

test("by default no statement is prepared", async () => {
  await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [replica.url], poolSize: 1 });
  await allUsable(lb);
  await times(10, () => lb.query("SELECT $1::int AS n", [1]));
  expect(await preparedOnReplica(lb)).toEqual([]);
});

test("a read and a write that run often are prepared where they run, and return the same results as before", async () => {
  await table("often", "id int PRIMARY KEY, v text");
  await using lb = await balancer();
  const read = "SELECT count(*)::int AS n FROM often WHERE id > $1";
  const write = "INSERT INTO often VALUES ($1, $2)";
  for (let i = 1; i <= 2; i++) {
    await lb.query(write, [i, "v"]);
    expect((await lb.usePrimary(() => lb.query(read, [0]))).rows).toEqual([{ n: i }]);
  }
  expect(await preparedOnPrimary(lb)).toEqual([]);
  for (let i = 3; i <= 5; i++) {
    expect((await lb.query(write, [i, "v"])).rowCount).toBe(1);
    expect((await lb.usePrimary(() => lb.query(read, [0]))).rows).toEqual([{ n: i }]);
  }
  expect(await preparedOnPrimary(lb)).toEqual([write, read]);
  await cluster.caughtUp();
  await times(3, async () => expect((await lb.query(read, [1])).rows).toEqual([{ n: 4 }]));
  expect(await preparedOnReplica(lb)).toEqual([read]);
  // The statement's own errors are thrown, and the next call works.
  await expect(lb.query(write, [5, "v"])).rejects.toMatchObject({ code: "23505" });
  expect((await lb.query(write, [6, "v"])).rowCount).toBe(1);
});

test("a statement without parameters is prepared on a replica, and no statement is prepared in a transaction", async () => {
  await using lb = await balancer();
  await times(4, () => lb.query("SELECT 7 AS n"));
  await times(4, () => lb.transaction({ readOnly: true }, (tx) => tx.query("SELECT $1::int AS n", [1])));
  await times(4, () => lb.usePrimary(() => lb.query("SELECT 7 AS n")));
  expect(await preparedOnReplica(lb)).toEqual(["SELECT 7 AS n"]);
  expect(await preparedOnPrimary(lb)).toEqual([]);
});

test("a change of a table changes the result, without an error", async () => {
  await table("changing", "id int");
  await cluster.sql(cluster.primary, "INSERT INTO changing VALUES (1)");
  await cluster.caughtUp();
  const warnings: string[] = [];
  await using lb = await balancer({ warnings });
  const read = "SELECT * FROM changing WHERE id = $1";
  const write = "UPDATE changing SET id = id WHERE id = $1 RETURNING *";
  await times(4, () => lb.query(read, [1]));
  await times(4, () => lb.query(write, [1]));
  expect([await preparedOnReplica(lb), await preparedOnPrimary(lb)]).toEqual([[read], [write]]);
  const connections = async () => {
    const pid = () => lb.query<{ pid: number }>("SELECT pg_backend_pid() AS pid").then(({ rows }) => rows[0]?.pid);
    return [await pid(), await lb.usePrimary(pid)];
  };
  const before = await connections();
  await cluster.sql(cluster.primary, "ALTER TABLE changing ADD COLUMN v int DEFAULT 5");
  await cluster.caughtUp();
  await times(4, async () => expect((await lb.query(read, [1])).rows).toEqual([{ id: 1, v: 5 }]));
  await times(4, async () => expect((await lb.query(write, [1])).rows).toEqual([{ id: 1, v: 5 }]));
  // The old connections were closed, so the statements are prepared on new ones.
  for (const pid of await connections()) expect(before).not.toContain(pid);
  expect([await preparedOnReplica(lb), await preparedOnPrimary(lb)]).toEqual([[read], [write]]);
  expect(warnings).toEqual([]);
});

test("a prepared statement that has disappeared, as behind a pooler, causes no error, and nothing is prepared afterwards", async () => {
  await table("gone", "id int");
  const warnings: string[] = [];
  await using lb = await balancer({ warnings });
  const write = "INSERT INTO gone VALUES ($1)";
  await times(4, () => lb.query(write, [1]));
  expect(await preparedOnPrimary(lb)).toEqual([write]);
  // The load balancer does not know that this removes its prepared statements.
  await cluster.sql(cluster.primary, "CREATE FUNCTION forget() RETURNS int LANGUAGE plpgsql AS 'BEGIN DEALLOCATE ALL; RETURN 1; END'");
  await cluster.sql(cluster.primary, "CREATE VIEW forgetting AS SELECT forget()");
  await lb.usePrimary(() => lb.query("SELECT * FROM forgetting"));
  await times(3, async () => expect((await lb.query(write, [2])).rowCount).toBe(1));
  expect((await cluster.sql(cluster.primary, "SELECT count(*)::int AS n FROM gone"))[0]).toEqual({ n: 7 });
  expect(await preparedOnPrimary(lb)).toEqual([]);
  expect(warnings).toEqual(["a pooler shares server connections between clients; statements are no longer prepared"]);
  // Statements on the other server are still prepared.
  await times(3, () => lb.query("SELECT $1::int AS n", [1]));
  expect(await preparedOnReplica(lb)).toEqual(["SELECT $1::int AS n"]);
});

test("a name that another client has prepared on the connection causes no error", async () => {
  await using lb = await balancer();
  await using other = await balancer();
  const read = "SELECT $1::int + 1 AS n";
  await times(3, () => other.query(read, [1]));
  const [{ name }] = (await other.query<{ name: string }>("SELECT name FROM pg_prepared_statements WHERE statement = $1", [read])).rows as [
    { name: string },
  ];
  await cluster.sql(
    cluster.primary,
    `CREATE FUNCTION occupy() RETURNS int LANGUAGE plpgsql AS $f$BEGIN EXECUTE 'PREPARE ${name} AS SELECT 99'; RETURN 1; END$f$`,
  );
  await lb.query("SELECT occupy()");
  const values = [];
  for (let i = 0; i < 4; i++) values.push((await lb.usePrimary(() => lb.query(read, [1]))).rows[0]?.["n"]);
  expect(values).toEqual([2, 2, 2, 2]);
});

test("no connection has more prepared statements than the maximum", async () => {
  await using lb = await balancer({ maxPrepared: 2 });
  for (const n of [1, 2, 3, 4])
    await times(4, async () => expect((await lb.query(`SELECT $1::int + ${n} AS n`, [1])).rows).toEqual([{ n: 1 + n }]));
  expect(await preparedOnReplica(lb)).toHaveLength(2);
});

test("statements that are prepared and then fail count as well", async () => {
  await using lb = await balancer({ maxPrepared: 2 });
  for (let k = 0; k < 5; k++) await times(4, () => lb.query(`SELECT ${k} / $1::int AS failing`, [0]).catch(() => {}));
  expect(await preparedOnReplica(lb)).toHaveLength(2);
});

test.each(["a text", undefined])("a value whose own code throws %s fails its statement, and the next one works", async (thrown) => {
  await using lb = await balancer();
  const read = "SELECT $1::text AS v";
  const value = {
    toPostgres: () => {
      throw thrown;
    },
  };
  await times(4, () => lb.query(read, ["v"]));
  const outcome = await lb.query(read, [value]).then(
    () => "resolved",
    () => "rejected",
  );
  expect(outcome).toBe("rejected");
  expect((await lb.query(read, ["v"])).rows).toEqual([{ v: "v" }]);
});

test("the values may be null, and a surplus value is the statement's own error", async () => {
  await using lb = await balancer({ prepareAfter: 0 });
  const none = null as unknown as undefined;
  expect((await lb.usePrimary(() => lb.query("SELECT 1 AS n", none))).rows).toEqual([{ n: 1 }]);
  expect((await lb.transaction((tx) => tx.query("SELECT 1 AS n", none))).rows).toEqual([{ n: 1 }]);
  for (let i = 0; i < 3; i++) await expect(lb.query("SELECT $1::int AS n", [1, 2])).rejects.toMatchObject({ code: "08P01" });
  expect(lb.status.map(({ usable }) => usable)).toEqual([true, true]);
});

test("a statement that the server cannot parse does not count, and is prepared once it can be parsed", async () => {
  await using lb = await balancer({ prepareAfter: 1, maxPrepared: 1 });
  const read = "SELECT count(*)::int AS n FROM late WHERE id > $1";
  for (let i = 0; i < 3; i++) await expect(lb.query(read, [0])).rejects.toMatchObject({ code: "42P01" });
  await table("late", "id int");
  await times(2, async () => expect((await lb.query(read, [0])).rows).toEqual([{ n: 0 }]));
  expect(await preparedOnReplica(lb)).toEqual([read]);
});

test("procedures, which may commit a part of their work, and very long texts are not prepared", async () => {
  await cluster.sql(cluster.primary, "CREATE PROCEDURE steps(n int) LANGUAGE plpgsql AS 'BEGIN COMMIT; END'");
  await using lb = await balancer({ prepareAfter: 1 });
  await times(4, () => lb.query("CALL steps($1)", [1]));
  await times(4, () => lb.query(`SELECT $1::int AS n /* ${"x".repeat(16 * 1024)} */`, [1]));
  expect([await preparedOnReplica(lb), await preparedOnPrimary(lb)]).toEqual([[], []]);
});

test("values that cannot be sent fail only their own statement", async () => {
  const warnings: string[] = [];
  await using lb = await balancer({ warnings });
  const read = "SELECT $1::text AS v";
  const circular: Record<string, unknown> = {};
  circular["self"] = circular;
  await times(4, () => lb.query(read, ["v"]));
  await expect(lb.query(read, [circular])).rejects.toThrow("circular");
  await times(4, async () => expect((await lb.query(read, ["v"])).rows).toEqual([{ v: "v" }]));
  expect(await preparedOnReplica(lb)).toEqual([read]);
  expect(warnings).toEqual([]);
});
