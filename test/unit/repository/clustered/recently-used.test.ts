import { expect, test } from "vitest";
import { CodedError, defaultPlacement, neverAborted } from "../../../../src/base/index.ts";
import type { RecentRepository } from "../../../../src/catalog/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { findRecentlyUsed, type IsWanted, type RecentlyUsedDeps } from "../../../../src/repository/index.ts";
import type { Generation } from "../../../../src/storage/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { fakeGeneration } from "../../../support/grpc/services-fixture.ts";

const dayMs = 86_400_000;

/** A store with these repositories, `pageSize` names in a page. */
function scene(stored: readonly Generation[], catalog: () => Promise<readonly RecentRepository[]>, pageSize = 2) {
  const clock = new SimClock();
  const reads: string[] = [];
  const scan: RecentlyUsedDeps["scan"] = {
    pages: async function* () {
      const names = stored.map(({ path }) => ({ encodedPath: path, path: path.startsWith("long") ? undefined : path }));
      for (let at = 0; at === 0 || at < names.length; at += pageSize) yield names.slice(at, at + pageSize);
    },
    newest: async (repository, signal) => {
      const path = typeof repository === "string" ? repository : repository.encodedPath;
      reads.push(path);
      if (path === "damaged.git") throw new CodedError("corrupt", "damaged");
      if (path === "slow.git") await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
      return stored.find((generation) => generation.path === path);
    },
  };
  const deps = { catalog: { recentlyUsed: catalog }, catalogReady: async () => {}, scan, clock, logger: silentLogger };
  const find = (isWanted: IsWanted = () => true, more: Partial<RecentlyUsedDeps> = {}) =>
    clock.until(findRecentlyUsed(isWanted, { maxScanMs: 10_000 }, { ...deps, ...more }, neverAborted));
  return { clock, reads, find };
}

const ago = (ms: number) => 1_700_000_000_000 - ms;
const down = () => Promise.reject(new CodedError("database_unavailable", "down"));
const pathsOf = (found: readonly RecentRepository[]) => found.map(({ path }) => path);

test("the catalog says what is in use, and nothing is read from the store", async () => {
  const known = ["b.git", "a.git", "c.git"].map((path, i) => ({
    path,
    sizeBytes: 1,
    placement: { ...defaultPlacement, replicas: i },
    usedAtMs: ago(i),
  }));
  const { find, reads } = scene([fakeGeneration("a.git")], async () => known);
  expect(await find((path, { replicas }) => path !== "c.git" && replicas < 2)).toEqual(known.slice(0, 2));
  expect(reads).toEqual([]);
});

test("without a catalog, the store tells what was changed lately; only repositories that may be wanted are read", async () => {
  const stored = [
    fakeGeneration("old.git", { writtenAtMs: ago(31 * dayMs) }),
    fakeGeneration("first.git", { writtenAtMs: ago(2 * dayMs) }),
    fakeGeneration("removed.git", { writtenAtMs: ago(1), state: "deleted" }),
    fakeGeneration("second.git", { writtenAtMs: ago(dayMs), settings: { replicas: 3, placement: "prefer eu" } }),
    fakeGeneration("foreign.git", { writtenAtMs: ago(1) }),
    fakeGeneration("damaged.git"),
    fakeGeneration("long-foreign.git", { writtenAtMs: ago(1) }),
    fakeGeneration("long.git", { writtenAtMs: ago(1) }),
  ];
  for (const catalog of [down, async () => []]) {
    const { find, reads } = scene(stored, catalog);
    const found = await find((path) => !path.includes("foreign"));
    expect(pathsOf(found)).toEqual(["long.git", "second.git", "first.git"]);
    expect(found[1]).toEqual({
      ...{ path: "second.git", sizeBytes: 0, usedAtMs: ago(dayMs) },
      placement: { replicas: 3, zone: "eu", pinned: false, hotReplicas: 0 },
    });
    expect(reads).not.toContain("foreign.git");
  }
});

test("a catalog without a database is not waited for, and a scan that takes too long returns what it has", async () => {
  const stored = [fakeGeneration("a.git", { writtenAtMs: ago(0) }), fakeGeneration("slow.git")];
  const { clock, find } = scene(stored, down, 1);
  const catalogReady = (signal: AbortSignal) => new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  expect(pathsOf(await find(undefined, { catalogReady }))).toEqual(["a.git"]);
  expect(clock.monotonic()).toBe(15_000);
});

test("if the cluster has no repositories, nobody is asked", async () => {
  const { clock, find } = scene([], () => Promise.reject(new Error("not expected")));
  expect(await find()).toEqual([]);
  expect(clock.monotonic()).toBe(0);
});
