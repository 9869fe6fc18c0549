import { expect, test } from "vitest";
import { readAll } from "../support/base/read-all.ts";
import { currentBuild } from "../support/releases/builds.ts";
import { benchAbuse } from "./abuse.ts";
import { benchApi } from "./api.ts";
import { benchCalls } from "./calls.ts";
import { benchClones } from "./clones.ts";
import { benchCold } from "./cold.ts";
import { benchCommits } from "./commits.ts";
import { benchCreates } from "./creates.ts";
import { benchDb } from "./db.ts";
import { benchForge } from "./forge/forge.ts";
import { benchForks } from "./forks.ts";
import { benchGit } from "./git.ts";
import { benchGossip } from "./gossip.ts";
import { startOurAgent } from "./gossip-fleet.ts";
import { soakGossip } from "./gossip-soak.ts";
import { benchStalls } from "./gossip-stall.ts";
import { benchImport } from "./import.ts";
import { benchLargeClones } from "./large-clones.ts";
import { benchLatency } from "./latency/latency.ts";
import { scenarios } from "./load.ts";
import { describeLoad } from "./load-report.ts";
import { loadOurs } from "./load-servers.ts";
import { benchLongLists } from "./long-lists.ts";
import { benchPacks } from "./packs.ts";
import { benchReads } from "./reads.ts";
import { benchRefs } from "./refs.ts";
import { benchRegression } from "./regression/regression.ts";
import { rows } from "./regression/rows.ts";
import { benchRing } from "./ring.ts";
import { benchGrowth } from "./storage.ts";

// Runs benchmarks at a tiny size, so that they keep working. The figures mean nothing here, and no test checks them. The slowest are left out: floods,
// join, many, pages, redirect, relay, transfers and uris.
test.each([
  ["ring", () => benchRing({ routes: 100, rounds: 1 })],
  ["git", () => benchGit({ commits: 20, rounds: 1 })],
  ["import", () => benchImport({ small: 3, bigMiB: 1 })],
  ["packs", () => benchPacks({ packs: 3, warmUp: 0, rounds: 1, pushes: 20, calls: 100 })],
  ["reads", () => benchReads({ commits: 20, calls: 3, rounds: 1 })],
])("the benchmark %s runs and prints figures", async (_, bench) => {
  const figures = await bench();
  expect(figures.length).toBeGreaterThan(1);
  for (const { ours, peer, ratio } of figures) expect(Math.min(ours, peer, ratio ?? 0)).toBeGreaterThan(0);
});

// The peer is a second process of this implementation, because the Go one needs Go.
const deps = { peer: { name: "ours", start: startOurAgent }, progress: () => {} };

test("the benchmark gossip runs and prints figures", async () => {
  const once = { clusters: 1, rounds: 1 };
  const loss = { size: 3, share: 0.01, restMs: 0, ...once };
  const figures = await readAll(
    benchGossip({ sizes: [3], warmUpMs: 0, restMs: 1100, updates: 1, leaves: 1, pauseMs: 0, crashes: once, loss }, deps),
  );
  expect(figures.filter(({ ours, peer }) => ours > 0 && peer > 0).map(({ unit }) => unit)).toEqual(
    expect.arrayContaining(["s", "ms", "packets/s", "% of a core"]),
  );
});

test("the benchmark storage runs and prints figures", async () => {
  const figures = await readAll(benchGrowth({ pushes: 12, samples: 2, clones: 1, collects: false }));
  expect(figures.map(({ unit }) => unit)).toEqual(["ms", "ms", "ms", "ms", "B", "B", "B", "B"]);
  for (const { unit, ours } of figures) if (unit === "B") expect(ours).toBeGreaterThan(0);
});

test("the benchmark forge runs, agrees with git, and prints figures", async () => {
  const figures = await readAll(benchForge({ maxTrials: 2 }));
  expect(figures).toHaveLength(27);
  for (const { name, ours } of figures) expect(ours, name).toBeGreaterThan(0);
});

test("the benchmark latency runs and prints figures", async () => {
  const figures = await readAll(
    benchLatency({ trials: 1, warmUpPages: 1, rounds: 1, pushesPerRound: 2, loadRounds: 1, clients: 2, seconds: 0.2 }),
  );
  expect(figures.map(({ unit }) => unit).join()).toBe("ms,round trips,round trips,round trips,/s,round trips,/s,ms,ms,ms");
});

test("the benchmark clones runs and prints figures", async () => {
  const figures = await benchClones({ mib: 1, clients: 2, rounds: 1, idleMs: 10 });
  expect(figures.map(({ unit }) => unit)).toEqual(["ms", "ms", "ms"]);
});

test("the benchmark cold runs and prints figures", async () => {
  const figures = await readAll(benchCold({ mb: 10, rounds: 1 }));
  expect(figures.map(({ unit }) => unit)).toEqual(["ms", "ms", "ms", "MB", "MB"]);
  for (const { unit, ratio } of figures) if (unit === "MB") expect(ratio).toBeCloseTo(1, 2);
});

test("the benchmark large runs and prints figures", async () => {
  const figures = await readAll(benchLargeClones({ mb: 2, rounds: 1, clients: 2, untilMs: 60_000 }));
  expect(figures.map(({ unit }) => unit)).toEqual(["ms", "MB", "ms", "MB", "MB", "MB"]);
});

test.each([
  ["calls", () => benchCalls({ warmUp: 20, rounds: 1, calls: 500, callers: [1, 4], packs: 2 })],
  ["commits", () => benchCommits({ directories: 2, rounds: 1 })],
  ["api", () => benchApi({ directories: 2, rounds: 1, reads: 5, changes: 10 })],
  ["creates", () => benchCreates({ repositories: 5, callers: [1, 2] })],
  ["refs", () => benchRefs({ repositories: 2, refs: 200, pushedRefs: 20, rounds: 1 })],
  ["forks", () => benchForks({ mib: 1, rounds: 1 })],
])("the benchmark %s runs and prints figures", async (_, bench) => {
  for (const { ours } of await readAll(bench())) expect(ours).toBeGreaterThan(0);
});

test.each(scenarios)("the load generator runs the scenario %s and finds every acknowledged push", async (scenario) => {
  const results = await readAll(loadOurs({ scenario, clients: 2, warmUpSeconds: 0, seconds: 0.1 }));
  expect(results.map(({ name }) => name)).toEqual(["ours", "git http-backend"]);
  for (const result of results) {
    expect(result.failures).toEqual([]);
    expect([...result.times.keys()].includes("push")).toBe(true);
    expect(describeLoad(result).join("\n")).toMatch(/push .* \/s {2}p50 .* p99.9/);
  }
});

test("the benchmark regression runs and prints each row beside another build", async () => {
  const lines = await readAll(benchRegression({ releases: [{ name: "same", build: currentBuild }], rows, rounds: 1, scale: 0.02 }));
  const table = lines.join("\n");
  for (const { title } of rows) expect(table).toMatch(new RegExp(`^\\| ${title} \\| CPU \\| [\\d.]+ ms \\| [\\d.]+ ms \\|`, "m"));
  expect(table).toMatch(/\| pushes per batch \| [1-9]/);
  expect(lines.at(-1)).toMatch(/^Not judged/);
}, 300_000);

test("the benchmark db runs and prints figures", async () => {
  const sizes = { rounds: 1, pairs: 1, sampleMs: 20, warmUp: 20, concurrencies: [2], writeShares: [0, 0.5] };
  const readShare = { ms: 50, writesPerSecond: [100], readers: 1 };
  const options = { ...sizes, readShare, classify: { rounds: 1, texts: 5 }, failover: { losses: 1, concurrency: 2, ms: 50 } };
  const figures = await readAll(benchDb(options, () => {}));
  expect(figures.map(({ unit }) => unit)).toEqual([
    "us",
    "us",
    "us",
    ...Array.from({ length: 12 }, () => ["/s", "us"]).flat(),
    "%",
    "ms",
    "%",
    "%",
    ...Array.from({ length: 6 }, () => "ms"),
  ]);
  for (const { ours, peer } of figures.slice(0, -10)) expect(Math.min(ours, peer)).toBeGreaterThan(0);
});

test("the benchmark gossip-stalls runs and prints figures", async () => {
  const figures = await readAll(benchStalls({ warmUpMs: 0, stalls: [{ stallMs: 10, periodMs: 100, times: 2 }] }, deps));
  expect(figures.map(({ ours, peer }) => [ours, peer])).toEqual([
    [0, 0],
    [0, 0],
    [0, 0],
  ]);
});

test("the soak runs and reports the memory growth of each process", async () => {
  const lines: string[] = [];
  await soakGossip({ nodes: 2, samples: 10, sampleMs: 100, write: (line) => lines.push(line) });
  expect(lines).toEqual([expect.stringMatching(/^growth since minute 0.0: -?\d.* MB/), "alive in each view: 2 2"]);
});

test("the benchmark abuse runs and prints figures", async () => {
  const figures = await readAll(benchAbuse({ ms: 100, connections: 1, scale: 0.01 }));
  expect(figures).toHaveLength(30);
  for (const { name, unit, ours } of figures) if (unit === "ms") expect(ours, name).toBeGreaterThan(0);
}, 600_000);

test("the benchmark lists runs and prints figures", async () => {
  const figures = await readAll(benchLongLists({ fields: 5000, ms: 200 }));
  expect(figures.map(({ ours }) => ours > 0)).toEqual(Array(6).fill(true));
});
