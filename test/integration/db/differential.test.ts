import fc from "fast-check";
import pg from "pg";
import { beforeAll, expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { asPool, createLoadBalancer } from "../../../src/db/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase, patientSticking } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { sized, testSeed } from "../../support/project/soak.ts";

const schema = `
  CREATE TABLE notes (id serial, tenant int);
  CREATE UNLOGGED TABLE scratch AS SELECT 1 AS n;
  ALTER TABLE notes ENABLE ROW LEVEL SECURITY;
  CREATE POLICY own ON notes USING (tenant = nullif(current_setting('app.tenant', true), '')::int);
  GRANT ALL ON notes, notes_id_seq, scratch TO reader;
  CREATE FUNCTION set_tenant(t int) RETURNS int LANGUAGE sql AS $$ SELECT set_config('app.tenant', t::text, false)::int $$;
  CREATE FUNCTION take_lock() RETURNS boolean LANGUAGE sql AS $$ SELECT pg_try_advisory_lock(1) $$;
  CREATE FUNCTION make_temp() RETURNS void LANGUAGE plpgsql AS $$ BEGIN CREATE TEMP TABLE mine AS SELECT 3 AS n; END $$;
  CREATE PROCEDURE become_reader() LANGUAGE sql AS $$ SELECT set_config('role', 'reader', false) $$`;

/** Each makes state, or ends it. */
const changes = [
  "SET app.tenant = '1'",
  "SET LOCAL app.tenant = '2'",
  "RESET app.tenant",
  "SELECT set_config('app.tenant', '2', false)",
  "SELECT set_config('app.tenant', '1', true)",
  "SELECT set_tenant(1)",
  "SELECT * FROM public.set_tenant(2)",
  "INSERT INTO notes (tenant) VALUES (set_tenant(1))",
  "UPDATE scratch SET n = set_tenant(2) WHERE false",
  "DO $$ BEGIN PERFORM set_tenant(2); END $$",
  "EXPLAIN (ANALYZE, COSTS off, TIMING off, SUMMARY off) SELECT set_tenant(1)",
  "SET ROLE reader",
  "UPDATE pg_settings SET setting = '5MB' WHERE name = 'work_mem'",
  "RESET ROLE",
  "CALL become_reader()",
  "SELECT pg_try_advisory_lock(1)",
  "SELECT pg_advisory_unlock_all()",
  "SELECT take_lock()",
  "CREATE TEMP TABLE mine AS SELECT 1 AS n",
  "CREATE TABLE pg_temp.mine (n int)",
  "SELECT 2 AS n INTO TEMP mine",
  "SELECT make_temp()",
  "PREPARE one AS SELECT 1",
  "DECLARE kept CURSOR WITH HOLD FOR SELECT 1",
  "INSERT INTO notes (tenant) VALUES (1), (2)",
];

/** Each shows state. A custom setting that was once set stays defined, and empty, on any pooled connection. */
const observations = [
  "SELECT current_user, current_setting('work_mem'), nullif(current_setting('app.tenant', true), '') AS tenant",
  "SELECT tenant FROM notes ORDER BY id",
  "SELECT * FROM mine",
  "SELECT * FROM scratch",
  "SELECT pg_try_advisory_xact_lock(1)",
  "EXECUTE one",
  "FETCH kept",
  "SELECT lastval()",
];

const controls = ["BEGIN", "BEGIN READ ONLY", "COMMIT", "COMMIT", "ROLLBACK", "SAVEPOINT s", "ROLLBACK TO s", "DISCARD ALL", "SELEC"];
const release = "release";

const statement = fc.constantFrom(...changes);
const text = fc.oneof(
  { weight: 4, arbitrary: statement },
  { weight: 2, arbitrary: fc.tuple(statement, statement).map((both) => both.join("; ")) },
  { weight: 5, arbitrary: fc.constantFrom(...observations) },
  { weight: 3, arbitrary: fc.constantFrom(...controls) },
  { weight: 2, arbitrary: fc.constant(release) },
);
const steps = fc.array(fc.tuple(fc.nat(2), text), { maxLength: 20, size: "max" });

let cluster: PostgresCluster;
let pool: pg.Pool;
let admins: Record<"balanced" | "plain", pg.Client>;

const urlOf = (server: PostgresServer, database: string) => server.url.replace(/postgres$/, database);

async function connect(database: string): Promise<pg.Client> {
  const client = new pg.Client(urlOf(cluster.primary, database));
  await client.connect();
  return client;
}

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  // A transaction on the replica then sees what other clients commit meanwhile, as it would on the primary.
  for (const sql of [
    "CREATE ROLE reader",
    "CREATE DATABASE balanced",
    "CREATE DATABASE plain",
    "ALTER SYSTEM SET synchronous_standby_names = '*'",
    "ALTER SYSTEM SET synchronous_commit = remote_apply",
    "SELECT pg_reload_conf()",
  ]) {
    await cluster.sql(cluster.primary, sql);
  }
  await until("the replica is synchronous", async () => {
    return (await cluster.sql(cluster.primary, "SELECT FROM pg_stat_replication WHERE sync_state = 'sync'")).length === 1;
  });
  admins = { balanced: await connect("balanced"), plain: await connect("plain") };
  for (const admin of Object.values(admins)) await admin.query(schema);
  const replicas = cluster.replicas.map((replica) => urlOf(replica, "balanced"));
  const lb = await createLoadBalancer({
    ...patientDatabase,
    sticking: patientSticking,
    primary: urlOf(cluster.primary, "balanced"),
    replicas,
  });
  await allUsable(lb);
  pool = asPool(lb);
  return async () => {
    await Promise.all([lb.destroy(), admins.balanced.end(), admins.plain.end()]);
    await cluster[Symbol.asyncDispose]();
  };
});

/** The rows of each statement, or the server's error code, or "refused". */
async function outcome(client: pg.ClientBase, sql: string): Promise<unknown> {
  try {
    return [await client.query(sql)].flat().map(({ rows }) => rows);
  } catch (error) {
    if (CodedError.is(error, "failed_precondition")) return "refused";
    if (error instanceof pg.DatabaseError) return error.code;
    throw error;
  }
}

/** One client of the pool, and a fresh connection that runs the same statements in another database. */
interface Pair {
  readonly balanced: pg.PoolClient;
  readonly plain: pg.Client;
  readonly plainPid: number;
}

async function checkOut(): Promise<Pair> {
  const plain = await connect("plain");
  return { balanced: await pool.connect(), plain, plainPid: (await plain.query("SELECT pg_backend_pid() AS pid")).rows[0].pid };
}

/** Waits until the locks of both are gone. */
async function giveBack({ balanced, plain, plainPid }: Pair): Promise<void> {
  balanced.release();
  await plain.end();
  await until("the released clients hold no locks", async () => {
    const { rows } = await admins.plain.query(
      `SELECT count(*) FILTER (WHERE pid = $1) = 0 AND count(*) FILTER (WHERE datname = 'plain') >= count(*) FILTER (WHERE datname = 'balanced') AS gone
       FROM pg_locks JOIN pg_database ON oid = database WHERE locktype = 'advisory'`,
      [plainPid],
    );
    return rows[0].gone;
  });
}

test(
  "clients of the pool get the results of fresh connections, or a documented refusal",
  async () => {
    const counts = { equal: 0, refused: 0 };
    const compare = async (sequence: readonly (readonly [number, string])[]) => {
      const pairs = new Map<number, Pair>();
      // Whatever a sequence has left shows at its end.
      const probes = [0, 1, 2].flatMap((client) => observations.slice(0, 3).map((sql) => [client, sql] as const));
      try {
        for (const [client, sql] of [...sequence, ...probes]) {
          const pair = pairs.get(client) ?? (await checkOut());
          pairs.set(client, pair);
          const ours = sql === release ? undefined : await outcome(pair.balanced, sql);
          if (ours === "refused") counts.refused++;
          else if (ours !== undefined) {
            expect(ours, `client ${client}: ${sql}`).toEqual(await outcome(pair.plain, sql));
            counts.equal++;
            continue;
          }
          pairs.delete(client);
          await giveBack(pair);
        }
      } finally {
        for (const pair of pairs.values()) await giveBack(pair);
        for (const admin of Object.values(admins)) await admin.query("DELETE FROM notes; SELECT setval('notes_id_seq', 1)");
      }
    };
    await fc.assert(fc.asyncProperty(steps, compare), { seed: testSeed(), numRuns: sized({ ci: 60, soak: 3000 }) });
    expect(counts.refused).toBeLessThan(counts.equal / 10);
  },
  sized({ ci: 240_000, soak: 3_600_000 }),
);
