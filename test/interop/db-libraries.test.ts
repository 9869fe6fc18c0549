import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import pg from "pg";
import { beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { asPool, createLoadBalancer } from "../../src/db/index.ts";
import { until } from "../support/base/until.ts";
import { ormLoads, visitsTable } from "../support/db/orm-loads.ts";
import { allUsable, patientDatabase } from "../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { replayPaused } from "../support/db/replay-paused.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

// Each file there is the everyday work of one library: migration, insert, transactions, nested ones, queries, streams.
const folder = join(packageRoot, "test", "interop", "orms");
const names = readdirSync(folder).flatMap((name) => (name.endsWith(".mjs") ? [name.slice(0, -".mjs".length)] : []));

/** Does the work and ends the pool. `settle` waits until the replica has everything and the pool knows that. */
type Work = (pool: pg.Pool, settle: () => Promise<void>, url: string) => Promise<unknown>;

/** Applies the migrations that are new, and returns their number. */
type Migrate = (pool: pg.Pool, texts: readonly string[]) => Promise<number>;

const uninstalled = existsSync(join(folder, "node_modules")) ? undefined : "run `npm ci --prefix test/interop/orms` first";
const { missing, required } = peerSuite("db-libraries", uninstalled);
if (missing !== undefined && required) {
  test("the peers of this suite are installed", () => {
    expect(missing).toBeUndefined();
  });
}

describe.skipIf(missing !== undefined)("on the load balancer's pool", () => {
  let cluster: PostgresCluster;
  let replica: PostgresServer;

  beforeAll(async () => {
    cluster = await startPostgresCluster({ replicas: 1 });
    [replica] = cluster.replicas as [PostgresServer];
    await cluster.sql(replica, "ALTER SYSTEM SET log_statement = 'all'");
    await cluster.sql(replica, "ALTER SYSTEM SET log_line_prefix = '%d '");
    await cluster.sql(replica, "SELECT pg_reload_conf()");
    return async () => await cluster[Symbol.asyncDispose]();
  });

  // Some libraries set global variables. Other test files share this process and must not see them.
  beforeAll(() => {
    const before = new Set(Object.keys(globalThis));
    return () => {
      for (const key of Object.keys(globalThis)) if (!before.has(key)) Reflect.deleteProperty(globalThis, key);
    };
  });

  /** Creates an empty database and returns the URL of a server with it. */
  const database = async (name: string) => {
    await cluster.sql(cluster.primary, `CREATE DATABASE "${name}"`);
    await cluster.caughtUp();
    return (server: PostgresServer) => server.url.replace(/postgres$/, name);
  };

  /** The number of statements that the replica ran in a database, by its own log. */
  const ranOnReplica = async (name: string) => {
    const [row] = await cluster.sql(
      replica,
      `SELECT regexp_count(pg_read_file('server.log'), '(?n)^${name} LOG:  (statement|execute)') AS n`,
    );
    return Number(row?.["n"]);
  };

  test.each(names)("%s has the same results as on pg.Pool", async (name) => {
    const { work } = (await import(pathToFileURL(join(folder, `${name}.mjs`)).href)) as { work: Work };
    const bare = await database(`${name}-bare`);
    const url = bare(cluster.primary);
    const expected = await work(new pg.Pool({ connectionString: url }), async () => {}, url);

    const balanced = await database(`${name}-balanced`);
    const primary = balanced(cluster.primary);
    const lb = await createLoadBalancer({ ...patientDatabase, primary, replicas: [balanced(replica)] });
    await allUsable(lb);
    const pool = asPool(lb);
    let ranBefore = 0;
    const settle = async () => {
      await cluster.caughtUp();
      await until("the pool reads from the replica", async () => {
        const { rows } = await pool.query("SELECT setting FROM pg_settings WHERE name = 'port'");
        return rows[0].setting === String(replica.port);
      });
      ranBefore = await ranOnReplica(`${name}-balanced`);
    };
    const found = await work(pool, settle, primary);
    await lb.close();

    expect(JSON.stringify(found, undefined, 1)).toBe(JSON.stringify(expected, undefined, 1));
    const ran = (await ranOnReplica(`${name}-balanced`)) - ranBefore;
    process.stdout.write(`${name}: ${ran} statements ran on the replica\n`);
    expect(ran).toBeGreaterThan(0);
  });

  test.each(["knex", "sequelize"] as const)("%s keeps reading from the replica between writes and transactions", async (name) => {
    const url = await database(`${name}-share`);
    await using lb = await createLoadBalancer({ ...patientDatabase, primary: url(cluster.primary), replicas: [url(replica)] });
    await lb.query(visitsTable);
    await Promise.all([cluster.caughtUp(), allUsable(lb)]);
    expect(await (await ormLoads())[name](asPool(lb, { readYourWrites: false }))).toBe(1);
  });

  test("sequelize runs transactions that only read on the replica, and finishes one that then writes", async () => {
    const { transactions } = await import(pathToFileURL(join(folder, "sequelize.mjs")).href);
    const url = await database("sequelize-read-only");
    await using lb = await createLoadBalancer({ ...patientDatabase, primary: url(cluster.primary), replicas: [url(replica)] });
    await lb.query(visitsTable);
    await Promise.all([cluster.caughtUp(), allUsable(lb)]);
    const [primary, standby] = [cluster.primary.port, replica.port];
    expect(await transactions(asPool(lb, { readYourWrites: false }), lb, url(cluster.primary))).toEqual({
      declaredLater: standby,
      inBlock: primary,
      inFallback: standby,
      refusingWrites: standby,
      serializable: primary,
      thenWriting: [standby, primary],
    });
    expect((await lb.usePrimary(() => lb.query("SELECT FROM visits"))).rowCount).toBe(1);
  });

  test("kysely cancels a running write", async () => {
    const { abortInKysely } = await import(pathToFileURL(join(folder, "abort.js")).href);
    const url = await database("kysely-cancel");
    await using lb = await createLoadBalancer({ ...patientDatabase, primary: url(cluster.primary), replicas: [url(replica)] });
    await lb.query(visitsTable);
    const sleeping = async () => (await cluster.sql(cluster.primary, "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'")).length;
    const running = () => until("the write runs", async () => (await sleeping()) === 1);
    await expect(abortInKysely(asPool(lb), "INSERT INTO visits (n) SELECT 1 FROM pg_sleep(25)", running)).rejects.toThrow();
    await until("the write has ended", async () => (await sleeping()) === 0);
    expect((await lb.usePrimary(() => lb.query("SELECT FROM visits"))).rowCount).toBe(0);
  });

  test.each(["knex", "kysely", "typeorm"] as const)("%s migrates while the replica replays nothing", async (name) => {
    const { tools } = (await import(pathToFileURL(join(folder, "migrations.js")).href)) as { tools: Record<typeof name, Migrate> };
    const texts = ["CREATE TABLE people (id int)", "ALTER TABLE people ADD name text", "INSERT INTO people VALUES (1, 'Ada')"];
    const url = await database(`${name}-paused`);
    const options = { ...patientDatabase, primary: url(cluster.primary), replicas: [url(replica)] };
    // The second one stands for another process, which knows nothing of the first one's writes.
    await using first = await createLoadBalancer(options);
    await using second = await createLoadBalancer(options);
    await Promise.all([allUsable(first), allUsable(second)]);
    const [pool, otherPool] = [asPool(first), asPool(second)];

    await replayPaused(cluster, [replica], async () => {
      expect(await tools[name](pool, texts.slice(0, 1))).toBe(1);
      expect((await otherPool.query("SELECT * FROM people")).rows).toEqual([]);
    });
    // Now the replica has the list of applied migrations, and that list becomes outdated.
    await replayPaused(cluster, [replica], async () => {
      expect(await tools[name](pool, texts)).toBe(2);
      expect(await tools[name](pool, texts)).toBe(0);
      expect((await otherPool.query("SELECT name FROM people")).rows).toEqual([{ name: "Ada" }]);
      expect(await second.usePrimary(() => tools[name](otherPool, texts))).toBe(0);
    });
  });
});
