import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { mainThreadMs, treeProcessorMs } from "../support/base/processor-time.ts";
import { git } from "../support/git/stock-git.ts";
import { LoadLog, Pusher } from "./load-pusher.ts";
import { RawRemote } from "./load-remote.ts";

export const scenarios = ["branch", "repo", "session"] as const;

export interface LoadOptions {
  /** `branch`: all clients push to one repository. `repo`: each to its own. `session`: each clones its own, pushes ten times and fetches. */
  readonly scenario: (typeof scenarios)[number];
  readonly clients: number;
  readonly warmUpSeconds: number;
  readonly seconds: number;
}

/** A git server that has the repositories of `repositoryPaths`. */
export interface LoadTarget {
  readonly name: string;
  readonly url: string;
  /** The server's process, if it runs on this machine. */
  readonly pid?: number | undefined;
  /** The processes of our nodes, whose main threads are measured as well. */
  readonly nodePids?: readonly number[];
}

export interface LoadResult {
  readonly name: string;
  readonly seconds: number;
  /** How long the acknowledged operations of each kind took, in milliseconds, in ascending order. */
  readonly times: ReadonlyMap<string, readonly number[]>;
  readonly failures: readonly unknown[];
  /** Processor time of the server with its children; undefined if its process is not known. */
  readonly serverMs: number | undefined;
  /** The part of it that the main threads of our nodes took. */
  readonly mainMs: number | undefined;
  readonly clientMs: number;
  /** The rate of the last fifth of the time in relation to that of the first fifth. */
  readonly trend: number;
  /** How many pushes one record in the store has on average. Undefined for other servers. */
  readonly pushesPerRecord?: number | undefined;
}

export function repositoryPaths({ scenario, clients }: Pick<LoadOptions, "scenario" | "clients">): readonly string[] {
  return Array.from({ length: scenario === "branch" ? 1 : clients }, (_, i) => `load/${i}.git`);
}

/** Lets all clients work at the same time, each on one operation after the other. Throws if a new clone lacks an acknowledged push. */
export async function runLoad(options: LoadOptions, { name, url, pid, nodePids }: LoadTarget): Promise<LoadResult> {
  const paths = repositoryPaths(options);
  const remotes = await Promise.all(paths.map((path) => RawRemote.open(`${url.replace(/\/$/, "")}/${path}`)));
  const log = new LoadLog();
  const pushers = Array.from({ length: options.clients }, (_, i) => new Pusher(remotes[i % remotes.length] as RawRemote, log));
  let isOver = false;
  const step = (pusher: Pusher) => (options.scenario === "session" ? runSession(pusher, log) : pusher.push());
  const firstSteps = pushers.map(step);
  const work = pushers.map(async (pusher, i) => {
    for (await firstSteps[i]; !isOver; ) await step(pusher);
  });
  await delay(options.warmUpSeconds * 1000);
  const usage = () => ({
    server: pid === undefined ? undefined : treeProcessorMs(pid),
    main: nodePids?.reduce((sum, each) => sum + mainThreadMs(each), 0),
    client: process.cpuUsage(),
    atMs: performance.now(),
  });
  log.start();
  const before = usage();
  const fifthMs = options.seconds * 200;
  await delay(fifthMs);
  const atFirst = log.count;
  await delay(3 * fifthMs);
  const beforeLast = log.count;
  // On a machine that is very busy, a short run might otherwise end before anything is done.
  await Promise.all([delay(fifthMs), ...firstSteps]);
  const trend = (log.count - beforeLast) / atFirst;
  const times = log.stop();
  const after = usage();
  isOver = true;
  await Promise.all(work);
  for (const remote of remotes) await verify(remote, pushers);
  return {
    name,
    seconds: (after.atMs - before.atMs) / 1000,
    times,
    failures: log.failures,
    trend,
    serverMs: after.server === undefined || before.server === undefined ? undefined : after.server - before.server,
    mainMs: after.main === undefined || before.main === undefined ? undefined : after.main - before.main,
    clientMs: (after.client.user + after.client.system - before.client.user - before.client.system) / 1000,
  };
}

async function runSession(pusher: Pusher, log: LoadLog): Promise<void> {
  const cloned = await log.measure("clone", () => pusher.remote.fetch([]));
  for (let i = 0; i < 10; i++) await pusher.push();
  await log.measure("fetch", () => pusher.remote.fetch(cloned ?? []));
}

async function verify(remote: RawRemote, pushers: readonly Pusher[]): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), "load-"));
  try {
    await git("clone", "--quiet", "--mirror", remote.url, dir);
    await git("-C", dir, "fsck", "--no-progress");
    const refs = await git("-C", dir, "for-each-ref", "--format=%(refname) %(objectname)");
    const found = new Map(refs.split("\n").map((line) => line.split(" ") as [string, string]));
    for (const pusher of pushers.filter((each) => each.remote === remote)) pusher.check(found);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}
