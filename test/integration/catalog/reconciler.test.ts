import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { Reconciler, type ReconcilerDeps, type ReconcilerOptions, type RepositorySource } from "../../../src/catalog/index.ts";
import { tryAcquireLease } from "../../../src/catalog/reconcile/lease.ts";
import { rebuild } from "../../../src/catalog/reconcile/rebuild.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { HeldClock } from "../../support/base/held-clock.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { type CatalogScene, openCatalogScene } from "../../support/catalog/catalog-scene.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { SteppedTasks } from "../../support/tasks/step-tasks.ts";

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

/** Real time, by which a request to compare is dated, but no look begins by itself. */
function unscheduled(): HeldClock {
  const clock = new HeldClock();
  clock.hold((ms) => ms >= 500);
  return clock;
}

/** A node's reconciler. Only the actions of a test make a comparison due. */
function start(node: string, options: Partial<ReconcilerOptions> = {}, deps: Partial<ReconcilerDeps> = {}) {
  const { clock = unscheduled() } = deps;
  const tasks = new SteppedTasks(clock);
  const reconciler = new Reconciler(
    { node, clusterId, intervalMs: 3_600_000, fullPassIntervalMs: 720 * 3_600_000, ...options },
    { ...scene.parts, database: scene.database, source: scene.source, changes: scene.changes, ...deps, clock, tasks },
  );
  return Object.assign(reconciler, { tasks, look: () => tasks.runTask("catalog_reconciliation") });
}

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

const hasFinished = async () => (await sql("SELECT 1 FROM gitaly.reconciliation WHERE finished_at >= started_at")).length > 0;
const isListed = async () => JSON.stringify(await scene.listed()) === JSON.stringify(await scene.stored());

test("a catalog that lost its rows is filled again without any action", async () => {
  for (const path of ["a.git", "b.git", "c.git"]) await scene.create(path);
  await scene.push("b.git");
  await scene.remove("c.git");
  const metrics = createMetrics();
  await using node = start("n1", {}, { metrics, clock: new SimClock() });
  await node.tasks.advance(3000);
  expect(await scene.listed()).toEqual(await scene.stored());
  expect(await hasFinished()).toBe(true);
  expect(await metrics.expose()).toMatch(/gitaly_cluster_catalog_reconciled_total\{result="added"\} 2/);
  expect(await metrics.expose()).toMatch(/gitaly_cluster_catalog_reconcile_age_seconds \d/);
  // The database's time passes too, but less of it, so that the node's own start is no reason to compare again.
  await node.tasks.advance(180_000);
  await sql("UPDATE gitaly.reconciliation SET started_at = started_at - interval '30 s', finished_at = finished_at - interval '30 s'");
  await sql("DELETE FROM gitaly.repositories");
  await node.tasks.advance(45_000);
  expect(await scene.listed()).toEqual(await scene.stored());
});

test("changes that a node never recorded are found on request: new repositories, pushes and removals; a row unknown to the store stays", async () => {
  const catalog = await scene.openCatalog();
  for (const path of ["a.git", "b.git", "c.git"]) catalog.record(await scene.create(path));
  catalog.record({ ...(await scene.push("a.git")), path: "unknown.git" });
  await catalog.flush(neverAborted);
  await using node = start("n1");
  await node.look();
  await scene.push("b.git");
  await scene.remove("c.git");
  await scene.create("d.git");
  // Node and database date request and comparison separately, so the two must lie further apart than any delay of a response.
  await sql("UPDATE gitaly.reconciliation SET started_at = started_at - interval '10 minutes'");
  node.ask();
  await node.look();
  expect(await scene.rowOf("c.git")).toMatchObject({ removed: true });
  expect(await scene.listed()).toEqual([...(await scene.stored()), "unknown.git@2"].sort());
});

test("only one of many nodes compares, once per reason", async () => {
  await scene.create("a.git");
  // Without marks, each comparison lists the names.
  const changes = { ...scene.changes, areComplete: () => false };
  const counter = counted();
  await using two = start("n2", {}, { source: counter.source, changes });
  await using three = start("n3", {}, { source: counter.source, changes });
  const othersLook = () => Promise.all([two.look(), three.look()]);
  // The others look during the first node's comparison, and after it.
  const first = counted(othersLook);
  await using one = start("n1", {}, { source: first.source, changes });
  await one.look();
  await othersLook();
  expect([first.runs, counter.runs, await hasFinished()]).toEqual([1, 0, true]);
  two.ask();
  for (const node of [one, three]) await node.look();
  // A response that is slower than the time since the last comparison leaves the request for the next look.
  await until("the node that was asked has compared", () => two.look().then(() => counter.runs > 0));
  for (const node of [one, three, two]) await node.look();
  expect([first.runs, counter.runs, await hasFinished()]).toEqual([1, 1, true]);
});

test("of two nodes that both find a comparison due, only one gets the lease", async () => {
  const claim = (holder: string) => tryAcquireLease(scene.database, { clusterId, holder, leaseMs: 3_600_000 }, neverAborted);
  expect([await claim("n1"), await claim("n2")]).toEqual([true, false]);
});

test("another node takes over when the lease of a node that died during a comparison has expired", async () => {
  await scene.create("a.git");
  await sql(`INSERT INTO gitaly.reconciliation VALUES (true, '${clusterId}', 'dead', now() + interval '1 hour', now(), NULL)`);
  await using node = start("n1");
  await node.look();
  expect(await scene.listed()).toEqual([]);
  await sql("UPDATE gitaly.reconciliation SET held_until = now()");
  await node.look();
  expect(await scene.listed()).toEqual(await scene.stored());
});

test("the catalog of another cluster is not changed, and a warning is logged", async () => {
  await scene.create("a.git");
  await sql("INSERT INTO gitaly.reconciliation VALUES (true, 'other', 'n9', now(), now(), NULL)");
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  await using node = start("n1", {}, { logger });
  node.ask();
  await node.look();
  expect(warnings[0]).toMatch(/another cluster/);
  expect(await scene.listed()).toEqual([]);
});

test("the catalog is compared after an outage of the database, since changes may have been dropped", async () => {
  await scene.create("a.git");
  const warnings: string[] = [];
  await using node = start("n1", {}, { logger: { ...silentLogger, warn: (message: string) => void warnings.push(message) } });
  await node.look();
  await cluster.primary.stop();
  try {
    await scene.create("b.git");
    await expect(node.look()).rejects.toThrow();
    expect(warnings).toEqual([expect.stringContaining("cannot compare the catalog")]);
  } finally {
    await cluster.primary.start();
  }
  await node.look();
  expect(await scene.listed()).toEqual(await scene.stored());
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

test.each(["comparison", "rebuild"])(
  "repositories that a %s could not read are retried until they are repaired, without a mark",
  async (first) => {
    const catalog = await scene.openCatalog();
    const paths = ["missing.git", `${"x".repeat(200)}.git`, "outdated.git"];
    for (const path of ["intact.git", ...paths]) await scene.create(path);
    catalog.record(await scene.push("outdated.git"));
    await catalog.flush(neverAborted);
    await scene.push("outdated.git");
    let isDamaged = true;
    const read = (path: string | undefined) => {
      if (isDamaged && path !== "intact.git") throw new CodedError("corrupt", "damaged");
    };
    const source: RepositorySource = {
      pages: (signal) => scene.source.pages(signal),
      hasNewer: async (path, n, signal) => read(path) ?? (await scene.source.hasNewer(path, n, signal)),
      newest: async (name, signal) => read(typeof name === "string" ? name : name.path) ?? (await scene.source.newest(name, signal)),
    };
    let runsByMarks = 0;
    const since = async () => {
      runsByMarks++;
      return [];
    };
    await using node = stepped({ source, changes: { areComplete: () => true, since } });
    const options = { clusterId, dryRun: false, takeOver: false };
    if (first === "rebuild") await rebuild(options, { ...scene.parts, database: scene.database, source }, neverAborted);
    else await node.compareIfDue(neverAborted);
    await node.compareIfDue(neverAborted);
    expect(await scene.listed()).toEqual(["intact.git@1", "outdated.git@2"]);
    isDamaged = false;
    await node.compareIfDue(neverAborted);
    expect(await scene.listed()).toEqual(await scene.stored());
    expect([runsByMarks, await sql("SELECT * FROM gitaly.unreadable")]).toEqual([2, []]);
  },
);
