import { beforeEach, expect, test, vi } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { Compactor } from "../../../src/maintenance/index.ts";
import { type Logger, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import type { RepackOptions, RepositoryHousekeeping, StoredVersion } from "../../../src/repository/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";

const minute = 60_000;

/** Repositories that only have packs. */
class FakeUpkeep implements RepositoryHousekeeping {
  readonly versions = new Map<string, StoredVersion>();
  /** What was done, in order. */
  readonly done: string[] = [];
  /** Called in each step, before it has an effect. */
  inStep: (path: string, signal: AbortSignal) => Promise<void> = async () => {};
  #listeners = new Set<(version: StoredVersion) => void>();

  /** Adds packs of one object, and reports the use of the new version. */
  push(path: string, packs = 1): void {
    const { generation = 0, packs: old = [] } = this.versions.get(path) ?? {};
    const added = Array.from({ length: packs }, (_, i) => this.#pack(`${generation}.${i}`, 1, false));
    this.#write(path, [...old, ...added]);
  }

  onUse(listener: (version: StoredVersion) => void): Disposable {
    this.#listeners.add(listener);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
  }

  async look(path: string): Promise<StoredVersion | undefined> {
    return this.versions.get(path);
  }

  async mergePacks(path: string, packIds: readonly string[], signal: AbortSignal): Promise<StoredVersion | undefined> {
    await this.inStep(path, signal);
    this.done.push(`merge ${path}`);
    const packs = this.versions.get(path)?.packs ?? [];
    const [merged, left] = [true, false].map((wanted) => packs.filter(({ id }) => packIds.includes(id) === wanted));
    return this.#write(path, [...(left ?? []), this.#pack(`merged in ${this.done.length}`, countObjects(merged ?? []), false)]);
  }

  async repack(path: string, _options: RepackOptions, signal: AbortSignal): Promise<StoredVersion | undefined> {
    await this.inStep(path, signal);
    this.done.push(`repack ${path}`);
    const packs = this.versions.get(path)?.packs ?? [];
    return this.#write(path, [this.#pack("all", countObjects(packs), true)]);
  }

  async updateCommitGraph(path: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    await this.inStep(path, signal);
    this.done.push(`graph ${path}`);
    return this.#write(path, this.versions.get(path)?.packs ?? [], { commitGraph: { sizeBytes: 1, objectsBehind: 0 } });
  }

  /** Reports a well-packed version without a commit-graph. */
  loseGraph(path: string): void {
    this.#write(path, [this.#pack("all", 5000, true)], { commitGraph: { sizeBytes: 0, objectsBehind: 5000 } });
  }

  async prune(): Promise<void> {}

  async mergeRefTables(path: string): Promise<boolean> {
    this.done.push(`refs ${path}`);
    this.#write(path, this.versions.get(path)?.packs ?? []);
    return true;
  }

  /** Reports a version whose refs are spread over many tables. */
  spreadRefs(path: string): void {
    this.#write(path, [], { manyRefTables: true });
  }

  #pack(id: string, objectCount: number, hasBitmap: boolean) {
    return { id, objectCount, sizeBytes: objectCount, hasBitmap };
  }

  #write(relativePath: string, packs: StoredVersion["packs"], more: Partial<StoredVersion> = {}): StoredVersion {
    const old = this.versions.get(relativePath);
    const version = { ...old, relativePath, generation: (old?.generation ?? 0) + 1, packs, manyRefTables: false, ...more };
    this.versions.set(relativePath, version);
    for (const listener of this.#listeners) listener(version);
    return version;
  }
}

function countObjects(packs: StoredVersion["packs"]): number {
  return packs.reduce((sum, { objectCount }) => sum + objectCount, 0);
}

let clock: SimClock;
let upkeep: FakeUpkeep;
beforeEach(() => {
  clock = new SimClock();
  upkeep = new FakeUpkeep();
});

function compactor(
  more: { rank?: number | undefined; isBusy?: () => boolean; maxRunning?: number; maxWaiting?: number; logger?: Logger } = {},
): Compactor {
  const { rank = 0, isBusy = () => false, maxRunning = 1, logger = silentLogger, ...options } = more;
  const parts = { clock, random: simRandom(1), logger, metrics: noMetrics };
  return new Compactor(
    { maxRunning, ...options },
    { ...parts, housekeeping: upkeep, isBusy, rankOf: () => ("rank" in more ? more.rank : rank) },
  );
}

test("the first owner compacts a repository as soon as a call sees too many packs", async () => {
  await using _compactor = compactor();
  upkeep.push("a", 9);
  await clock.advance(minute);
  expect(upkeep.done).toEqual([]);
  upkeep.push("a");
  await clock.advance(0);
  expect(upkeep.done).toEqual(["merge a"]);
  upkeep.push("a", 400);
  await clock.advance(0);
  expect(upkeep.done).toEqual(["merge a", "merge a", "repack a"]);
});

test.each([
  ["the second owner", 1, 5000],
  ["a node that does not own it", undefined, 25_000],
])("%s compacts a repository only if nobody else does in time", async (_, rank, afterMs) => {
  await using _compactor = compactor({ rank });
  upkeep.push("left", 10);
  upkeep.push("done", 10);
  await clock.advance(afterMs - 1000);
  expect(upkeep.done).toEqual([]);
  await upkeep.mergePacks("done", upkeep.versions.get("done")?.packs.map(({ id }) => id) ?? [], new AbortController().signal);
  await clock.advance(afterMs);
  expect(upkeep.done).toEqual(["merge done", "merge left"]);
  // Nobody else seems to see the calls for this repository.
  upkeep.push("left", 10);
  await clock.advance(0);
  expect(upkeep.done).toHaveLength(3);
});

test("a compaction waits while calls keep the processors busy, but not for ever, and not while packs pile up", async () => {
  await using _compactor = compactor({ isBusy: () => true });
  upkeep.push("a", 10);
  await clock.advance(9000);
  expect(upkeep.done).toEqual([]);
  await clock.advance(2000);
  expect(upkeep.done).toEqual(["merge a"]);
  upkeep.push("b", 10);
  await clock.advance(1000);
  upkeep.push("b", 10);
  await clock.advance(100);
  expect(upkeep.done).toEqual(["merge a", "merge b"]);
});

test("a failed compaction is tried again after growing pauses, and shown when it keeps failing", async () => {
  await using compactor_ = compactor();
  const attempts: number[] = [];
  upkeep.inStep = async () => {
    attempts.push(clock.monotonic());
    throw new CodedError("git_failed", "git command failed");
  };
  upkeep.push("a", 10);
  upkeep.push("a");
  await clock.advance(10 * minute);
  expect(attempts.length).toBeGreaterThan(4);
  const pauses = attempts.slice(1).map((at, i) => at - (attempts[i] as number));
  expect(pauses.every((pause, i) => pause >= 5000 * 2 ** i && pause <= 10_000 * 2 ** i)).toBe(true);
  expect(compactor_.check).toEqual({ name: "compaction", ok: false, message: "a cannot be compacted: git command failed" });
  upkeep.inStep = async () => {};
  await clock.advance(60 * minute);
  expect(compactor_.check).toEqual({ name: "compaction", ok: true, message: "last: a from 11 to 1 packs" });
});

test("small packs are merged on time although packing everything anew fails, which is tried again later", async () => {
  await using compactor_ = compactor();
  const repacked: number[] = [];
  upkeep.repack = async () => {
    repacked.push(clock.monotonic());
    throw new CodedError("limit_exceeded", "the disk is full");
  };
  upkeep.push("a", 400);
  await clock.advance(0);
  expect([upkeep.done, repacked.length]).toEqual([["merge a"], 1]);
  for (let push = 0; push < 600; push++) {
    upkeep.push("a");
    await clock.advance(1000);
    expect(upkeep.versions.get("a")?.packs.length).toBeLessThan(11);
  }
  expect(repacked.length).toBeGreaterThan(3);
  expect(repacked.length).toBeLessThan(9);
  expect(compactor_.check).toMatchObject({ ok: false, message: "a cannot be compacted: the disk is full" });
});

test("a repository that packing anew does not help is not packed again and again", async () => {
  await using _compactor = compactor();
  let repacked = 0;
  upkeep.repack = async (path) => {
    repacked++;
    return upkeep.versions.get(path);
  };
  upkeep.push("a", 400);
  await clock.advance(5 * minute);
  expect(repacked).toBeLessThan(7);
});

test("a repack that leaves a pack with a bitmap counts as a success", async () => {
  const warn = vi.fn();
  await using _compactor = compactor({ logger: { ...silentLogger, warn, child: () => ({ ...silentLogger, warn }) } });
  upkeep.push("a", 400);
  await clock.advance(minute);
  expect(upkeep.done).toContain("repack a");
  expect(warn).not.toHaveBeenCalled();
});

test("disposing waits until a running compaction has stopped", async () => {
  const step = deferred();
  upkeep.inStep = () => step.promise;
  const disposed = vi.fn();
  const running = compactor();
  upkeep.push("a", 10);
  await clock.advance(0);
  const disposing = running[Symbol.asyncDispose]().then(disposed);
  await clock.advance(minute);
  expect(disposed).not.toHaveBeenCalled();
  step.resolve();
  await disposing;
});

test("a repack that waits for the grace period is no failure, and is tried again every ten minutes", async () => {
  await using running = compactor();
  let repacks = 0;
  upkeep.repack = async (path) => {
    repacks++;
    return { ...(upkeep.versions.get(path) as StoredVersion), isRepackPostponed: true };
  };
  upkeep.push("a", 400);
  await clock.advance(55 * minute);
  expect([repacks, running.check.ok]).toEqual([6, true]);
});

test("one repository is compacted at a time, the others wait, and what was pushed meanwhile is seen", async () => {
  await using compactor_ = compactor({ maxWaiting: 2 });
  let release = () => {};
  upkeep.inStep = () =>
    new Promise((resolve) => {
      release = resolve;
    });
  for (const path of ["a", "b", "c", "d"]) upkeep.push(path, 10);
  await clock.advance(minute);
  expect(compactor_.check.message).toBe("merges packs of a; 2 repositories queued");
  upkeep.push("a", 10);
  upkeep.inStep = async () => {};
  release();
  await clock.advance(minute);
  // There was no room for d: it is noticed again when somebody uses it.
  expect(upkeep.done).toEqual(["merge a", "merge a", "merge b", "merge c"]);
});

test("while a repository is packed anew, which may take long, what is pushed is merged", async () => {
  await using compactor_ = compactor();
  const { repack } = upkeep;
  let release = () => {};
  upkeep.repack = async (path, options, signal) => {
    const packed = upkeep.versions.get(path) as StoredVersion;
    options.onStart?.(packed);
    await new Promise<void>((resolve) => {
      release = resolve;
    });
    return await repack.call(upkeep, path, options, signal);
  };
  upkeep.push("a", 400);
  await clock.advance(0);
  const before = upkeep.versions.get("a")?.packs.length ?? 0;
  for (let push = 0; push < 50; push++) {
    upkeep.push("a");
    await clock.advance(10);
  }
  expect(upkeep.versions.get("a")?.packs.length).toBeLessThanOrEqual(before + 10);
  expect(compactor_.check.message).toMatch(/^packs a;/);
  release();
  await clock.advance(0);
  expect(upkeep.versions.get("a")?.packs).toHaveLength(1);
});

/** Lets each full repack take 100 ms, and keep the packs that were pushed meanwhile. */
function repackSlowly(): void {
  upkeep.repack = async (path, options, signal) => {
    const packed = upkeep.versions.get(path) as StoredVersion;
    options.onStart?.(packed);
    upkeep.done.push(`repack ${path}`);
    await clock.sleep(100, signal);
    const now = upkeep.versions.get(path) as StoredVersion;
    const all = { id: `all ${now.generation}`, objectCount: countObjects(packed.packs), sizeBytes: 1, hasBitmap: true };
    const version = { ...now, packs: [all, ...now.packs.filter((pack) => !packed.packs.includes(pack))] };
    upkeep.versions.set(path, version);
    return version;
  };
}

const repacks = () => upkeep.done.filter((step) => step.startsWith("repack")).length;

test.each([
  ["during", 50, 2000],
  ["after", 150, 0],
])("after a push %s a full repack of 100 ms, the next one waits, but merges do not", async (_, pushAtMs, restMs) => {
  await using _compactor = compactor();
  repackSlowly();
  upkeep.push("a", 400);
  await clock.advance(pushAtMs);
  upkeep.push("a");
  await clock.advance(150 - pushAtMs);
  upkeep.push("a", 400);
  await clock.advance(Math.max(0, restMs - 100));
  expect([repacks(), upkeep.versions.get("a")?.packs.length]).toEqual([restMs > 0 ? 1 : 2, 2]);
  await clock.advance(200);
  expect(repacks()).toBe(2);
});

test("the step after a full repack waits for the merge that began beside it", async () => {
  await using _compactor = compactor();
  repackSlowly();
  upkeep.push("a", 400);
  await clock.advance(50);
  let merging = 0;
  upkeep.inStep = async (_path, signal) => {
    merging++;
    await clock.sleep(500, signal);
  };
  upkeep.push("a", 10);
  await clock.advance(400);
  expect([repacks(), merging]).toEqual([1, 1]);
});

test("refs that are spread over many tables are merged", async () => {
  await using _compactor = compactor();
  upkeep.spreadRefs("a");
  await clock.advance(minute);
  expect(upkeep.done).toEqual(["refs a"]);
});

test("a repository that others always change first does not keep the rest waiting", async () => {
  await using _compactor = compactor();
  const { mergePacks } = upkeep;
  let overtaken = 0;
  upkeep.mergePacks = async (path, ...rest) => {
    if (path !== "busy") return await mergePacks.call(upkeep, path, ...rest);
    overtaken++;
    return undefined;
  };
  upkeep.push("busy", 10);
  upkeep.push("a", 10);
  await clock.advance(1000);
  expect(upkeep.done).toEqual(["merge a"]);
  expect(overtaken).toBeLessThan(200);
});

test("what is pushed while the compactor looks for the last time is compacted too", async () => {
  await using _compactor = compactor();
  upkeep.look = async (path) => {
    const version = upkeep.versions.get(path);
    if (version?.packs.length === 1) upkeep.push(path, 10);
    return version;
  };
  upkeep.push("a", 10);
  await clock.advance(0);
  expect(upkeep.done.slice(0, 2)).toEqual(["merge a", "merge a"]);
});

test("a compactor that closes stops what runs and starts nothing more", async () => {
  const closing = compactor();
  let reason: unknown;
  upkeep.inStep = (_path, signal) =>
    new Promise((_, reject) => {
      signal.addEventListener("abort", () => {
        reason = signal.reason;
        reject(signal.reason);
      });
    });
  upkeep.push("a", 10);
  upkeep.push("b", 10);
  const second = compactor({ rank: 1 });
  upkeep.push("c", 10);
  await clock.advance(1000);
  await second[Symbol.asyncDispose]();
  expect(clock.pending).toBe(0);
  await closing[Symbol.asyncDispose]();
  expect(reason).toMatchObject({ code: "node_unavailable" });
  upkeep.push("a", 10);
  await clock.advance(60 * minute);
  expect([upkeep.done, clock.pending]).toEqual([[], 0]);
});

test("a node that may compact nothing leaves every repository to others", async () => {
  await using _compactor = compactor({ maxRunning: 0 });
  upkeep.push("a", 100);
  await clock.advance(60 * minute);
  expect(upkeep.done).toEqual([]);
});

test("small packs are merged while a commit-graph is being written, and after that has failed", async () => {
  await using _compactor = compactor();
  const writing = deferred<void>();
  const { updateCommitGraph } = upkeep;
  upkeep.updateCommitGraph = () => writing.promise.then(() => Promise.reject(new CodedError("git_failed", "git command failed")));
  upkeep.loseGraph("a");
  await clock.advance(0);
  upkeep.push("a", 10);
  await clock.advance(0);
  expect(upkeep.done).toEqual(["merge a"]);
  writing.resolve();
  await clock.advance(0);
  upkeep.updateCommitGraph = updateCommitGraph;
  upkeep.push("a", 10);
  await clock.advance(0);
  expect(upkeep.done).toEqual(["merge a", "merge a"]);
  await clock.advance(minute);
  expect(upkeep.done).toEqual(["merge a", "merge a", "graph a"]);
});
