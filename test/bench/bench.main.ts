import { loadavg } from "node:os";
import { parseArgs } from "node:util";
import { buildGoAgent, startGoAgent } from "../support/gossip/go-agent.ts";
import { releaseBuild, releases } from "../support/releases/builds.ts";
import { startRadosgw } from "../support/storage/radosgw.ts";
import { benchAbuse } from "./abuse.ts";
import { benchApi } from "./api.ts";
import { benchCalls } from "./calls.ts";
import { benchClones } from "./clones.ts";
import { benchCold } from "./cold.ts";
import { benchCommits } from "./commits.ts";
import { benchCreates } from "./creates.ts";
import { benchDb } from "./db.ts";
import { type Figure, printFigures } from "./figures.ts";
import { benchFloods } from "./floods.ts";
import { benchForge } from "./forge/forge.ts";
import { benchForks } from "./forks.ts";
import { benchGit } from "./git.ts";
import { benchGossip } from "./gossip.ts";
import { soakGossip } from "./gossip-soak.ts";
import { benchStalls } from "./gossip-stall.ts";
import { benchHot } from "./hot.ts";
import { benchIdle } from "./idle.ts";
import { benchImport } from "./import.ts";
import { benchJoin } from "./join.ts";
import { benchLargeClones } from "./large-clones.ts";
import { benchLatency } from "./latency/latency.ts";
import { type LoadOptions, runLoad, scenarios } from "./load.ts";
import { describeLoad } from "./load-report.ts";
import { loadOurs } from "./load-servers.ts";
import { benchLongLists } from "./long-lists.ts";
import { loadWarning } from "./machine-load.ts";
import { benchPacks } from "./packs.ts";
import { benchPages } from "./pages.ts";
import { benchReads } from "./reads.ts";
import { benchRedirect } from "./redirect.ts";
import { benchRefs } from "./refs.ts";
import { benchRegression } from "./regression/regression.ts";
import { rows } from "./regression/rows.ts";
import { benchRelay } from "./relay.ts";
import { benchRing } from "./ring.ts";
import { benchGrowth } from "./storage.ts";
import { benchManyRepositories } from "./storage-sizes.ts";
import { benchTransfers } from "./storage-transfers.ts";
import { benchUriClones } from "./uri-clones.ts";

// npm run bench [-- NAME...]: runs the named benchmarks, or all of them, at full size. --goals adds the goals. storage takes --pushes 10000, calls --packs 64, forks and cold --repo PATH, forge and latency --repo PATH, --peer HOST:PORT and --method CommitDiff (latency: forge, small or holder).
// clones, calls and creates take --store radosgw; calls, creates and latency take --before CHECKOUT. Three run only by name:
// regression [--releases COMMIT,...] [--rows push,batch,...] [--rounds 5] [--scale 1],
// gossip-soak [--minutes 60] and load [--scenario branch|repo|session] [--clients 16] [--seconds 20] [--store radosgw] [--processes 1 | --addr URL [--pid PID]].
const progress = (line: string) => process.stderr.write(`${line}\n`);
const write = (line: string) => process.stdout.write(`${line}\n`);
// What a benchmark has made on this machine is removed when the process exits.
process.once("SIGINT", () => process.exit(130));
const benches: Record<string, () => Promise<Figure[]> | AsyncGenerator<Figure>> = {
  ring: () => benchRing({ routes: 200_000, rounds: 5 }),
  git: () => benchGit({ commits: 1000, rounds: 15 }),
  clones: () => onStore((env) => benchClones({ mib: 50, clients: 50, rounds: 5, idleMs: 10_000 }, env)),
  large: () => benchLargeClones({ mb: 200, rounds: 5, clients: 50, untilMs: 15_000 }),
  relay: () => benchRelay({ mb: 200, rounds: 3 }),
  join: () => benchJoin({ repositories: 500, readers: 8, beforeMs: 15_000 }),
  redirect: () => benchRedirect({ mb: 200, rounds: 2, calls: 1000 }),
  hot: () => benchHot({ mb: 20, clients: 16, limitMs: 60_000 }, progress),
  floods: () => benchFloods({ commits: 3000, rounds: 9, requestsPerSecond: 1000 }),
  abuse: () => benchAbuse({ ms: 6000, connections: 4, scale: 1 }),
  lists: () => benchLongLists({ fields: 199_000, ms: 1000 }),
  idle: () => benchIdle({ repositories: 1000 }),
  import: () => benchImport({ small: 200, bigMiB: 100 }),
  storage: () => benchGrowth({ pushes: Number(values.pushes), samples: 12, clones: 5, collects: true }),
  transfers: () => benchTransfers({ commits: 1000, rounds: 21 }),
  uris: () => benchUriClones({ mib: 50, rounds: 5, requests: 10 }),
  refs: () => benchRefs({ repositories: 10, refs: 500_000, pushedRefs: 100_000, rounds: 30 }),
  forks: () => benchForks({ repo: values.repo, mib: 1024, rounds: 5 }),
  many: () => benchManyRepositories({ few: 100, many: 100_000, rounds: 15 }),
  packs: () => benchPacks({ packs: 64, warmUp: 500, rounds: 6, pushes: 5, calls: 800 }),
  calls: () => {
    const options = { warmUp: 5000, rounds: 9, calls: values.store === "radosgw" ? 300 : 1000, callers: [1, 16] };
    return onStore((env) => benchCalls({ ...options, packs: Number(values.packs), before: values.before }, env));
  },
  creates: () => onStore((env) => benchCreates({ repositories: 1000, callers: [1, 16], before: values.before }, env)),
  forge: () => benchForge({ repo: values.repo, peer: peer(), only: values.method }),
  latency: () => benchLatency({ repo: values.repo, peer: peer(), only: values.method, before: values.before, ...latencyOptions }),
  reads: () => benchReads({ commits: 1000, calls: 300, rounds: 7 }),
  cold: () => benchCold({ repo: values.repo, mb: 300, rounds: 5 }),
  commits: () => benchCommits({ directories: 500, rounds: 9 }),
  api: () => benchApi({ directories: 500, rounds: 5, reads: 5000, changes: 1000 }),
  pages: () => benchPages({ rounds: 15 }),
  db: () => benchDb(dbOptions, progress),
  gossip,
};

const peer = () => (values.peer === undefined ? undefined : { address: values.peer, token: process.env["GITALY_PEER_TOKEN"] ?? "" });
const latencyOptions = { trials: 9, warmUpPages: 50, pushesPerRound: 64, rounds: 3, loadRounds: 4, clients: 128, seconds: 8 };
const dbOptions = {
  rounds: 5,
  pairs: 6,
  poolPairs: 40,
  sampleMs: 250,
  warmUp: 15_000,
  concurrencies: [1, 8, 32],
  writeShares: [0, 0.1],
  classify: { rounds: 15, texts: 500 },
  readShare: { ms: 5000, writesPerSecond: [1, 10, 100], readers: 8 },
  failover: { losses: 12, concurrency: 16, ms: 300 },
};
const gossipOptions = {
  sizes: [16, 32, 50],
  warmUpMs: 32_000,
  restMs: 60_000,
  updates: 10,
  leaves: 5,
  pauseMs: 1000,
  crashes: { clusters: 3, rounds: 8 },
  loss: { size: 32, clusters: 2, share: 0.25, restMs: 60_000, rounds: 3 },
};
const stallOptions = {
  warmUpMs: 3000,
  stalls: [
    { stallMs: 400, periodMs: 2000, times: 30 },
    { stallMs: 900, periodMs: 3000, times: 20 },
    { stallMs: 2500, periodMs: 10_000, times: 6 },
    { stallMs: 7000, periodMs: 20_000, times: 3 },
  ],
};

/** Gives a benchmark the environment for a node on the store that `--store` names. */
async function* onStore(bench: (env: Record<string, string>) => Promise<Figure[]> | AsyncGenerator<Figure>): AsyncGenerator<Figure> {
  await using rados = values.store === "radosgw" ? await startRadosgw() : undefined;
  yield* await bench(rados ? { GITALY_OBJECT_STORAGE_URL: rados.url } : {});
}

async function* gossip(): AsyncGenerator<Figure> {
  const built = buildGoAgent();
  if ("missing" in built) return progress(`left out: ${built.missing}`);
  const deps = { peer: { name: "memberlist", start: startGoAgent }, progress };
  yield* benchGossip(gossipOptions, deps);
  yield* benchStalls(stallOptions, deps);
}

/** Loads the server at `--addr`, or a node of ours and then git's http-backend. Without `--scenario` it runs all. */
async function load(): Promise<void> {
  const { addr, pid } = values;
  const chosen = scenarios.filter((name) => values.scenario === undefined || values.scenario === name);
  const [clients, seconds] = [Number(values.clients), Number(values.seconds)];
  if (chosen.length === 0 || !(clients >= 1) || !(seconds > 0))
    throw new Error(`--scenario takes ${scenarios.join(", ")}; --clients and --seconds take numbers`);
  for (const scenario of chosen) {
    const options: LoadOptions = { scenario, clients, seconds, warmUpSeconds: 5 };
    write(`\nload ${scenario}, ${clients} clients`);
    const results =
      addr === undefined
        ? loadOurs(options, { processes: Number(values.processes), store: values.store === "radosgw" ? "radosgw" : "directory" })
        : [await runLoad(options, { name: addr, url: addr, pid: pid ? Number(pid) : undefined })];
    for await (const result of results) for (const line of describeLoad(result)) write(line);
  }
}

/** Compares this build with earlier releases, by default with all of them and in all rows. */
async function regression(): Promise<void> {
  const keys = rows.map(({ key }) => key);
  const chosen = values.rows?.split(",") ?? keys;
  const commits = values.releases?.split(",") ?? releases.map(({ commit }) => commit);
  const [rounds, scale] = [Number(values.rounds), Number(values.scale)];
  if (!chosen.every((key) => keys.includes(key))) usageError(`--rows takes a list of ${keys.join(", ")}`);
  if (!commits.every((commit) => /^[0-9a-f]{7,40}$/.test(commit))) usageError("--releases takes a list of commit ids");
  if (!Number.isInteger(rounds) || rounds < 1) usageError("--rounds takes a positive integer");
  if (!Number.isFinite(scale) || scale <= 0) usageError("--scale takes a positive number");
  const built = [];
  for (const name of commits) {
    progress(`preparing the build of ${name}`);
    built.push({ name, build: await releaseBuild(name) });
  }
  write("\nregression\n");
  for await (const line of benchRegression({ releases: built, rows: rows.filter(({ key }) => chosen.includes(key)), rounds, scale }))
    write(line);
}

function warnOfLoad(when: "before" | "after"): void {
  const warning = loadWarning(loadavg()[0] ?? 0, when);
  if (warning !== undefined) progress(warning);
}

function usageError(message: string): never {
  progress(message);
  process.exit(2);
}

const { values, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: {
    minutes: { type: "string", default: "60" },
    pushes: { type: "string", default: "2000" },
    method: { type: "string" },
    repo: { type: "string" },
    peer: { type: "string" },
    packs: { type: "string", default: "1" },
    scenario: { type: "string" },
    clients: { type: "string", default: "16" },
    seconds: { type: "string", default: "20" },
    processes: { type: "string", default: "1" },
    store: { type: "string", default: "directory" },
    before: { type: "string" },
    addr: { type: "string" },
    pid: { type: "string" },
    releases: { type: "string" },
    rows: { type: "string" },
    rounds: { type: "string", default: "5" },
    scale: { type: "string", default: "1" },
    goals: { type: "boolean", default: false },
  },
});
const onlyByName = ["gossip-soak", "load", "regression"];
const unknown = wanted.filter((name) => !(name in benches) && !onlyByName.includes(name));
if (unknown.length > 0) usageError(`no benchmark ${unknown.join(", ")}; there are: ${[...Object.keys(benches), ...onlyByName].join(", ")}`);
warnOfLoad("before");
for (const [name, bench] of Object.entries(benches)) {
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  await printFigures(name, await bench(), { write, withGoals: values.goals });
}
if (wanted.includes("gossip-soak")) {
  const samples = Number(values.minutes) * 12;
  if (!(samples >= 2)) throw new Error("--minutes takes a number of minutes");
  if (!(await soakGossip({ nodes: 5, samples, sampleMs: 5000, write }))) process.exitCode = 1;
}
if (wanted.includes("load")) await load();
if (wanted.includes("regression")) await regression();
warnOfLoad("after");
