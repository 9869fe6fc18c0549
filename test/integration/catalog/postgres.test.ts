import { beforeAll, beforeEach, expect, test } from "vitest";
import {
  type Clock,
  compareUtf8,
  defaultPlacement,
  neverAborted,
  type Placement,
  systemClock,
  systemRandom,
  toByteString,
} from "../../../src/base/index.ts";
import { type CatalogEntry, type CatalogOptions, type CatalogToken, createCatalog } from "../../../src/catalog/index.ts";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { openDatabase } from "../../support/catalog/catalog-scene.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";
import { SteppedTasks } from "../../support/tasks/step-tasks.ts";

let cluster: PostgresCluster;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  return async () => await cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await cluster.sql(cluster.primary, "DROP SCHEMA IF EXISTS gitaly CASCADE");
  await cluster.caughtUp();
});

const entry = (fields: Partial<CatalogEntry>): CatalogEntry => ({
  ...{ path: "a.git", repoId: "r1", objectFormat: "sha1", head: "refs/heads/main", generation: 1, sizeBytes: 2 ** 40, refCount: 3 },
  ...{ packCount: 4, replicas: 0, placement: "", createdAtMs: 1_700_000_000_000, expiresAtMs: 0, updatedAtMs: 1_700_000_000_001 },
  ...fields,
});

async function open(
  options: Partial<CatalogOptions> = {},
  servers?: Pick<Parameters<typeof createLoadBalancer>[0], "primary" | "sticking">,
  clock: Clock = systemClock,
) {
  const database = await createLoadBalancer(servers ?? { primary: cluster.primary.url, replicas: cluster.replicas.map((one) => one.url) });
  const tasks = new SteppedTasks(clock);
  const deps = { database: openDatabase(database), clock, tasks, random: systemRandom, logger: silentLogger, metrics: noMetrics };
  const catalog = await createCatalog({ maxRetryDelayMs: 200, healthIntervalMs: 100, ...options }, deps);
  return {
    catalog,
    tasks,
    [Symbol.asyncDispose]: async () => {
      await catalog[Symbol.asyncDispose]();
      await database.close();
    },
  };
}

test("an entry is read as it was written, including bytes and large numbers", async () => {
  await using opened = await open();
  const noted = entry({ path: "group/ä/\u{1f600}.git", head: `${toByteString("refs/heads/ü")}\xff`, replicas: 3 });
  opened.catalog.record(noted);
  await opened.catalog.flush(neverAborted);
  expect(await opened.catalog.find(noted.path, neverAborted)).toEqual(noted);
  // This caller has written nothing, so the replica may answer, which receives the schema a little later.
  await cluster.caughtUp();
  expect(await opened.catalog.find("other.git", neverAborted)).toBeUndefined();
  expect(opened.catalog.health).toEqual({ ok: true, message: "" });
});

test("changes that come soon after a write wait for the next one, unless somebody waits for them", async () => {
  await using opened = await open({ writeIntervalMs: 600_000 });
  opened.catalog.record(entry({ generation: 1 }));
  await opened.catalog.flush(neverAborted);
  opened.catalog.record(entry({ generation: 2 }));
  const generation = async () => (await cluster.sql(cluster.primary, "SELECT generation FROM gitaly.repositories"))[0];
  const seen = new Set<string>();
  for (let i = 0; i < 50; i++) seen.add(JSON.stringify(await generation()));
  expect([...seen]).toEqual([JSON.stringify({ generation: "1" })]);
  await opened.catalog.flush(neverAborted);
  expect(await generation()).toEqual({ generation: "2" });
});

test("repositories whose time is up are found, the longest overdue first, until they are removed", async () => {
  await using opened = await open();
  const ends = { a: 3000, b: 1000, c: 2000, forever: 0, later: 9000 };
  for (const [path, expiresAtMs] of Object.entries(ends)) opened.catalog.record(entry({ path, repoId: path, expiresAtMs }));
  opened.catalog.recordRemoved("c", "c", 2);
  await opened.catalog.flush(neverAborted);
  await cluster.caughtUp();
  expect(await opened.catalog.expired(3000, neverAborted)).toEqual(["b", "a"]);
  opened.catalog.record(entry({ path: "b", repoId: "b", generation: 2, expiresAtMs: 0 }));
  await opened.catalog.flush(neverAborted);
  await cluster.caughtUp();
  expect(await opened.catalog.expired(3000, neverAborted)).toEqual(["a"]);
});

test("lists are in byte order, limited to a prefix, page by page", async () => {
  await using opened = await open();
  const paths = ["b", "a-b", "a/b", "a.b", "a/\u{10ffff}", "a/\uffee", "A", "Z/a", "é", "a%b", "a_b", "a/c/d"];
  for (const path of paths) opened.catalog.record(entry({ path, repoId: path }));
  await opened.catalog.flush(neverAborted);
  const all: string[] = [];
  for (let after = ""; ; after = all.at(-1) ?? "") {
    const page = await opened.catalog.list({ prefix: "", after, limit: 5 }, neverAborted);
    all.push(...page.map((one) => one.path));
    if (page.length < 5) break;
  }
  expect(all).toEqual([...paths].sort(compareUtf8));
  const below = await opened.catalog.list({ prefix: "a/", after: "a/b", limit: 1000 }, neverAborted);
  expect(below.map((one) => one.path)).toEqual(["a/c/d", "a/\uffee", "a/\u{10ffff}"]);
  expect((await opened.catalog.list({ prefix: "a%", after: "", limit: 9 }, neverAborted)).map((one) => one.path)).toEqual(["a%b"]);
  for (const wrong of [{ limit: 1001 }, { prefix: "\0" }, { after: "a\0" }]) {
    const query = { prefix: "", after: "", limit: 9, ...wrong };
    expect((await failureOf(opened.catalog.list(query, neverAborted))).code).toBe("invalid_argument");
  }
});

test("the newest generation wins whichever node writes first, and a late write does not bring a removed repository back", async () => {
  await using one = await open();
  await using two = await open();
  const states = [3, 1, 2].map((generation) => entry({ generation, sizeBytes: generation }));
  for (const [i, state] of states.entries()) {
    const { catalog } = i % 2 === 0 ? one : two;
    catalog.record(state);
    await catalog.flush(neverAborted);
  }
  expect(await one.catalog.find("a.git", neverAborted)).toMatchObject({ generation: 3, sizeBytes: 3 });
  one.catalog.recordRemoved("a.git", "r1", 5);
  await one.catalog.flush(neverAborted);
  two.catalog.record(entry({ generation: 4 }));
  await two.catalog.flush(neverAborted);
  expect(await two.catalog.find("a.git", neverAborted)).toBeUndefined();
  two.catalog.record(entry({ repoId: "r2", generation: 6 }));
  await two.catalog.flush(neverAborted);
  expect(await two.catalog.find("a.git", neverAborted)).toMatchObject({ repoId: "r2" });
});

test("every node learns soon where a repository is served, and forgets it with the setting or the repository", async () => {
  await using one = await open({ healthIntervalMs: 5000 }, undefined, new SimClock());
  await using two = await open({ healthIntervalMs: 5000 }, undefined, new SimClock());
  const path = "a.git";
  const onBoth = async (expected: Placement) => {
    for (const { tasks } of [one, two]) await tasks.advance(100);
    await cluster.caughtUp();
    // The longest time between two reads of the placements.
    for (const { tasks } of [one, two]) await tasks.advance(6250);
    expect([one, two].map(({ catalog }) => catalog.placementOf(path))).toEqual([expected, expected]);
  };
  await onBoth(defaultPlacement);
  one.catalog.record(entry({ path, replicas: 3, placement: "only eu" }));
  await onBoth({ replicas: 3, zone: "eu", pinned: true, hotReplicas: 0 });
  two.catalog.record(entry({ path, generation: 2 }));
  await onBoth(defaultPlacement);
  two.catalog.record(entry({ path, generation: 3, placement: "prefer us" }));
  await onBoth({ ...defaultPlacement, zone: "us" });
  one.catalog.recordRemoved(path, "r1", 4);
  await onBoth(defaultPlacement);
});

test("a repository is hot for as long as one node says so, and as hot as the node says that wants the most", async () => {
  await using one = await open();
  await using two = await open();
  const { catalog } = one;
  const hotReplicas = async (path: string) => {
    await catalog.flush(neverAborted);
    await cluster.caughtUp();
    for (const { tasks } of [one, two]) await tasks.runTask("placements");
    return [one, two].map((node) => node.catalog.placementOf(path).hotReplicas);
  };
  catalog.record(entry({ path: "b", repoId: "b", replicas: 2 }));
  await catalog.noteHeat(
    "n1",
    [
      { path: "a", replicas: 3 },
      { path: "b", replicas: 5 },
    ],
    60_000,
    neverAborted,
  );
  await two.catalog.noteHeat("n2", [{ path: "b", replicas: 4 }], 60_000, neverAborted);
  expect(await hotReplicas("a")).toEqual([3, 3]);
  expect(await hotReplicas("b")).toEqual([5, 5]);
  expect(catalog.placementOf("b").replicas).toBe(2);
  // A push writes the row of the repository, and nothing about its heat.
  catalog.record(entry({ path: "b", repoId: "b", replicas: 2, generation: 2 }));
  await catalog.noteHeat("n1", [{ path: "a", replicas: 2 }], 60_000, neverAborted);
  expect(await hotReplicas("a")).toEqual([2, 2]);
  expect(await hotReplicas("b")).toEqual([4, 4]);
  // A node that has died says nothing more.
  await two.catalog.noteHeat("n2", [{ path: "b", replicas: 4 }], 50, neverAborted);
  await until("the heat has expired by the database's clock", async () => (await hotReplicas("b")).every((count) => count === 0));
  await catalog.noteHeat("n1", [], 60_000, neverAborted);
  expect(await hotReplicas("a")).toEqual([0, 0]);
});

test("nodes that start at once on an empty database create one schema", async () => {
  const opened = await Promise.all([open(), open(), open()]);
  try {
    expect(opened.map(({ catalog }) => catalog.health.ok)).toEqual([true, true, true]);
    expect(await cluster.sql(cluster.primary, "SELECT version FROM gitaly.schema_migrations")).toEqual([
      { version: 1 },
      { version: 2 },
      { version: 3 },
      { version: 4 },
      { version: 5 },
      { version: 6 },
      { version: 7 },
      { version: 8 },
    ]);
  } finally {
    for (const one of opened) await one[Symbol.asyncDispose]();
  }
});

test("a change that the database refuses does not block the others", async () => {
  await using opened = await open();
  for (const path of ["a", "b\0", "c"]) opened.catalog.record(entry({ path, repoId: path }));
  await opened.catalog.flush(neverAborted);
  expect((await opened.catalog.list({ prefix: "", after: "", limit: 9 }, neverAborted)).map((one) => one.path)).toEqual(["a", "c"]);
});

test("without the primary, changes stay queued and are written later, reads use the replica, and a node still starts", async () => {
  await using before = await open();
  before.catalog.record(entry({ path: "early.git" }));
  await before.catalog.flush(neverAborted);
  await cluster.caughtUp();
  await cluster.primary.stop();
  let late: Awaited<ReturnType<typeof open>> | undefined;
  try {
    for (let generation = 1; generation <= 1000; generation++) before.catalog.record(entry({ path: "down.git", generation }));
    late = await open({ startTimeoutMs: 100 });
    late.catalog.record(entry({ path: "late.git" }));
    expect(late.catalog.health.ok).toBe(false);
    // A node that has not written the entry. After its own writes, a node would read from the primary.
    expect(await late.catalog.find("early.git", neverAborted)).toMatchObject({ path: "early.git" });
    await expect(late.catalog.flush(AbortSignal.timeout(50))).rejects.toBeDefined();
  } finally {
    await cluster.primary.start();
  }
  await before.catalog.flush(neverAborted);
  await late.catalog.flush(neverAborted);
  expect(await before.catalog.find("down.git", neverAborted)).toMatchObject({ generation: 1000 });
  expect(await late.catalog.find("late.git", neverAborted)).toMatchObject({ path: "late.git" });
  expect(late.catalog.health.ok).toBe(true);
  await late[Symbol.asyncDispose]();
});

test("a database that is recreated under a running node gets its schema again", async () => {
  await using opened = await open();
  await cluster.sql(cluster.primary, "DROP SCHEMA gitaly CASCADE");
  opened.catalog.record(entry({}));
  await opened.catalog.flush(neverAborted);
  expect(await opened.catalog.find("a.git", neverAborted)).toMatchObject({ path: "a.git" });
});

test("a database that stops answering fails reads in time, turns health bad, and releases callers that wait for a write", async () => {
  await using front = await startTcpFront(cluster.primary.port);
  const url = new URL(cluster.primary.url);
  url.port = String(front.port);
  const sticking = { secret: "a secret for position tokens" };
  await using opened = await open({ readTimeoutMs: 2000, healthIntervalMs: 1000, closeTimeoutMs: 100 }, { primary: url.href, sticking });
  const { catalog, tasks } = opened;
  catalog.record(entry({}));
  await catalog.flush(neverAborted);
  await tasks.idle();
  expect(catalog.health.ok).toBe(true);
  front.swallow();
  // Without their own time limits these calls would wait 31 s for the statement, or for all attempts of a write.
  const reads = [catalog.list({ prefix: "", after: "", limit: 9 }, neverAborted), catalog.find("a.git", neverAborted)];
  for (const failure of await Promise.all(reads.map((read) => failureOf(read)))) {
    expect(failure).toMatchObject({ code: "database_unavailable", fields: { afterMs: 2000 }, retryAfterMs: 1000 });
  }
  await expect(tasks.runTask("catalog_writer")).rejects.toMatchObject({ code: "database_unavailable" });
  expect(catalog.health.ok).toBe(false);
  front.pass();
  await until("the catalog is healthy again", () => catalog.health.ok);

  front.swallow();
  catalog.record(entry({ generation: 2 }));
  await catalog.awaitCatalogWrite("a.git", catalog.openToken([]) as CatalogToken, neverAborted);
  expect(catalog.health.ok).toBe(false);
  front.pass();
  await catalog.flush(neverAborted);
  await tasks.idle();
  expect(catalog.health.ok).toBe(true);
  expect(await catalog.find("a.git", neverAborted)).toMatchObject({ generation: 2 });
}, 60_000);

test("the repositories in use come first, whether they were read or changed, and a use is noted once in an hour", async () => {
  await using opened = await open();
  const { catalog } = opened;
  const changed = (path: string, updatedAtMs: number, more: Partial<CatalogEntry> = {}) =>
    catalog.record(entry({ path, repoId: path, updatedAtMs, createdAtMs: 1, ...more }));
  const nowMs = Date.now();
  const dayMs = 86_400_000;
  changed("pushed.git", nowMs - 5000, { replicas: 2, sizeBytes: 7 });
  changed("read.git", nowMs - 30 * dayMs);
  changed("idle.git", nowMs - 20 * dayMs);
  changed("old.git", nowMs - 90 * dayMs);
  changed("removed.git", nowMs - 5000);
  catalog.recordRemoved("removed.git", "removed.git", 2);
  await catalog.flush(neverAborted);
  await catalog.noteUses(["read.git", "pushed.git", "unknown.git", "removed.git"], neverAborted);
  await cluster.caughtUp();
  const recent = await catalog.recentlyUsed(nowMs - 60 * dayMs, 10, neverAborted);
  expect(recent.map(({ path }) => path)).toEqual(["read.git", "pushed.git", "idle.git"]);
  expect(recent[1]).toEqual({
    ...{ path: "pushed.git", sizeBytes: 7, usedAtMs: nowMs - 5000 },
    placement: { ...defaultPlacement, replicas: 2 },
  });
  expect(recent[0]?.usedAtMs).toBeGreaterThanOrEqual(nowMs);
  await catalog.noteUses(["read.git"], neverAborted);
  await cluster.caughtUp();
  expect(await catalog.recentlyUsed(0, 1, neverAborted)).toEqual([recent[0]]);
});
