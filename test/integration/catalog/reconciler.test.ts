import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { Reconciler, type ReconcilerDeps, type ReconcilerOptions, type RepositorySource } from "../../../src/catalog/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { type CatalogScene, openCatalogScene } from "../../support/catalog/catalog-scene.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let scene: CatalogScene;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 0 });
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await scene?.[Symbol.asyncDispose]();
  scene = await openCatalogScene(cluster);
  await scene.openCatalog();
});

afterAll(async () => await scene?.[Symbol.asyncDispose]());

const clusterId = "0123456789abcdef0123456789abcdef";
const sql = (text: string) => cluster.sql(cluster.primary, text);

/** A node's reconciler with short intervals. Only the actions of a test make a comparison due. */
const start = (node: string, options: Partial<ReconcilerOptions> = {}, deps: Partial<ReconcilerDeps> = {}) =>
  new Reconciler(
    { node, clusterId, intervalMs: 3_600_000, fullPassIntervalMs: 720 * 3_600_000, lookIntervalMs: 50, leaseMs: 5000, ...options },
    { ...scene.parts, database: scene.database, source: scene.source, changes: scene.changes, ...deps },
  );

/** The scene's source, which counts how often its names are listed. */
function counted(onPages: () => unknown = () => {}): { source: RepositorySource; runs: number } {
  const counter = {
    runs: 0,
    source: {
      ...scene.source,
      pages: async function* (signal: AbortSignal) {
        counter.runs++;
        await onPages();
        yield* scene.source.pages(signal);
      },
    },
  };
  return counter;
}

const wholeIs = async () => (await sql("SELECT 1 FROM gitaly.reconciliation WHERE finished_at >= started_at")).length > 0;
const isListed = async () => JSON.stringify(await scene.listed()) === JSON.stringify(await scene.stored());

test("a catalog that lost its rows is filled again without any action", async () => {
  for (const path of ["a.git", "b.git", "c.git"]) await scene.create(path);
  await scene.push("b.git");
  await scene.remove("c.git");
  const metrics = createMetrics();
  await using _node = start("n1", {}, { metrics });
  await until("the catalog is whole", isListed);
  await until("the run has ended", wholeIs);
  expect(await metrics.expose()).toMatch(/gitaly_cluster_catalog_reconciled_total\{result="added"\} 2/);
  expect(await metrics.expose()).toMatch(/gitaly_cluster_catalog_reconcile_age_seconds \d/);
  await sql("DELETE FROM gitaly.repositories");
  await until("the catalog is whole again", isListed);
});

test("changes that a node never recorded are found on request: new repositories, pushes and removals; a row unknown to the store stays", async () => {
  const catalog = await scene.openCatalog();
  for (const path of ["a.git", "b.git", "c.git"]) catalog.record(await scene.create(path));
  catalog.record({ ...(await scene.push("a.git")), path: "unknown.git" });
  await catalog.flush(neverAborted);
  await using node = start("n1");
  await until("the first run has ended", wholeIs);
  await scene.push("b.git");
  await scene.remove("c.git");
  await scene.create("d.git");
  node.ask();
  await until("the removal is known", async () => (await scene.rowOf("c.git"))?.["removed"] === true);
  await until("the new one is listed", async () => (await scene.rowOf("d.git")) !== undefined);
  expect(await scene.listed()).toEqual([...(await scene.stored()), "unknown.git@2"].sort());
});

test("only one of many nodes compares, once per reason", async () => {
  await scene.create("a.git");
  // Without marks, each comparison lists the names.
  const counter = Object.assign(counted(), { changes: { ...scene.changes, areComplete: () => false } });
  await using _one = start("n1", {}, counter);
  await using two = start("n2", {}, counter);
  await using _three = start("n3", {}, counter);
  await until("the first run has ended", wholeIs);
  const [before] = await sql("SELECT started_at FROM gitaly.reconciliation");
  two.ask();
  await until(
    "a second run has begun",
    async () => JSON.stringify(await sql("SELECT started_at FROM gitaly.reconciliation")) !== JSON.stringify([before]),
  );
  await until("it has ended", wholeIs);
  expect(counter.runs).toBe(2);
});

test("another node takes over when the lease of a node that died during a comparison has expired", async () => {
  await scene.create("a.git");
  await sql(`INSERT INTO gitaly.reconciliation VALUES (true, '${clusterId}', 'dead', now() + interval '4 s', now(), NULL)`);
  const [held] = await sql("SELECT held_until FROM gitaly.reconciliation");
  let begunAt: unknown;
  const counter = counted(async () => {
    [{ begunAt }] = (await sql('SELECT now() AS "begunAt"')) as [{ begunAt: unknown }];
  });
  await using _node = start("n1", {}, counter);
  await until("the catalog is whole", isListed);
  expect(Number(begunAt)).toBeGreaterThanOrEqual(Number(held?.["held_until"]));
});

test("the catalog of another cluster is not changed, and a warning is logged", async () => {
  await scene.create("a.git");
  await sql("INSERT INTO gitaly.reconciliation VALUES (true, 'other', 'n9', now(), now(), NULL)");
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  await using node = start("n1", {}, { logger });
  node.ask();
  await until("a warning is logged", () => warnings.length > 0);
  expect(warnings[0]).toMatch(/another cluster/);
  expect(await scene.listed()).toEqual([]);
});

test("the catalog is compared after an outage of the database, since changes may have been dropped", async () => {
  await scene.create("a.git");
  await using _node = start("n1");
  await until("the first run has ended", wholeIs);
  const warnings: string[] = [];
  await cluster.primary.stop();
  try {
    await using _other = start("n2", {}, { logger: { ...silentLogger, warn: (message: string) => void warnings.push(message) } });
    await scene.create("b.git");
    await until("a node has noticed the outage", () => warnings.length > 0, 60_000);
  } finally {
    await cluster.primary.start();
  }
  await until("the repository created meanwhile is listed", isListed, 60_000);
});

/** A reconciler whose loop never runs, and for which a comparison is always due. */
const stepped = (deps: Partial<ReconcilerDeps> = {}) =>
  start("n1", { intervalMs: 0, maxPerSecond: Number.POSITIVE_INFINITY }, { clock: new SimClock(), ...deps });

test("a comparison finds marked changes, also of hashed names, without listing the store", async () => {
  await scene.create("a.git");
  const counter = counted();
  await using node = stepped(counter);
  await node.compareIfDue(neverAborted);
  const long = `${"x".repeat(200)}.git`;
  for (const change of [() => scene.create(long), () => scene.push(long), () => scene.remove("a.git")]) {
    await change();
    await node.compareIfDue(neverAborted);
    expect(await scene.listed()).toEqual(await scene.stored());
  }
  expect(counter.runs).toBe(1);
});

test.each([
  ["the full pass is due", "UPDATE gitaly.reconciliation SET full_pass_at = now() - interval '31 days'"],
  ["the database was down for a day", "UPDATE gitaly.reconciliation SET covered_until = now() - interval '1 day'"],
  ["rows were deleted", "DELETE FROM gitaly.repositories WHERE path = 'a.git'"],
  ["an old member was seen", undefined],
])("a change without a mark is found when %s", async (_, statement) => {
  for (const path of ["a.git", "b.git"]) await scene.create(path);
  await using node = stepped();
  await node.compareIfDue(neverAborted);
  await (await scene.openStorage()).remove("b.git", neverAborted);
  await using later = stepped({
    changes: { areComplete: () => true, since: (ageMs, signal) => scene.changes.since(ageMs, signal).then((names) => names && []) },
  });
  await later.compareIfDue(neverAborted);
  expect(await isListed()).toBe(false);
  if (statement) await sql(statement);
  else {
    await using witness = start("n2", {}, { clock: new SimClock(), changes: { ...scene.changes, areComplete: () => false } });
    // The witness itself does not compare.
    await sql("UPDATE gitaly.reconciliation SET held_until = now() + interval '1 hour'");
    await witness.compareIfDue(neverAborted);
    await sql("UPDATE gitaly.reconciliation SET held_until = now()");
  }
  await later.compareIfDue(neverAborted);
  expect(await isListed()).toBe(true);
});

test("an interrupted full pass resumes after its last page", async () => {
  await sql(`INSERT INTO gitaly.reconciliation VALUES (true, '${clusterId}', 'n0', now(), now(), now())`);
  const catalog = await scene.openCatalog();
  const entry = await scene.create("a.git");
  for (let at = 100; at < 250; at++) catalog.record({ ...entry, path: `r${at}.git` });
  await catalog.flush(neverAborted);
  const probed: string[] = [];
  let failing = "r220.git";
  const hasNewer = async (path: string) => {
    if (path === failing) throw new CodedError("store_unavailable", "down");
    probed.push(path);
    return false;
  };
  await using node = stepped({ source: { ...scene.source, hasNewer } });
  await expect(node.compareIfDue(neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  [failing, probed.length] = ["", 0];
  await node.compareIfDue(neverAborted);
  expect(probed.filter((path) => path !== "a.git").sort()).toEqual(Array.from({ length: 50 }, (_, at) => `r${200 + at}.git`));
});
