import { deepStrictEqual, equal } from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type Figure, median, timed } from "../figures.ts";
import type { ApiServer, Response } from "./api-server.ts";
import type { GitRun, Row, Trial } from "./row.ts";

/** What this program is measured against. */
export interface Baseline {
  readonly name: string;
  /** Does the work of a trial. The result throws if it disagrees with our response. */
  run(trial: Trial): Promise<(ours: Response) => void>;
}

/** Another server with the same repository. */
export function serverBaseline(server: ApiServer): Baseline {
  return {
    name: "peer",
    run: async ({ send, compared = (response) => response }) => {
      const decode = await send(server);
      return (ours) => deepStrictEqual(compared(ours), compared(decode()));
    },
  };
}

/** Stock git in a copy of the repository. */
export function gitBaseline(dir: string): Baseline {
  return {
    name: "git",
    run: async ({ git, isConcurrent, asGit, compared }) => {
      let output = "";
      if (isConcurrent) await Promise.all(git.map((run) => runIn(dir, run, false)));
      else for (const run of git) output += await runIn(dir, run, asGit !== undefined);
      return (ours) => (asGit ? equal(asGit(ours), output) : compared?.(ours));
    },
  };
}

/** Yields a figure for each row, then their geometric mean. Both sides get the same arguments, in alternating order. Errors: if they disagree. */
export async function* compareRows(rows: readonly Row[], ours: ApiServer, baseline: Baseline): AsyncGenerator<Figure> {
  if (rows.length === 0) throw new Error("no row has this name");
  const ratios: number[] = [];
  for (const row of rows) {
    const pairs: Pair[] = [];
    for (let round = -(row.warmUp ?? row.count); round < row.count; round++) {
      const pair = await measure(await row.next(), ours, baseline, round % 2 === 0).catch((cause: unknown) => {
        throw new Error(`${row.name} failed`, { cause });
      });
      if (round >= 0) pairs.push(pair);
    }
    const middle = (of: (pair: Pair) => number) => median(pairs.map(of));
    const ratio = middle(({ oursMs, peerMs }) => oursMs / peerMs);
    ratios.push(ratio);
    const times = { ours: middle(({ oursMs }) => oursMs), peer: middle(({ peerMs }) => peerMs) };
    yield { name: row.name, unit: "ms", ...times, peerName: baseline.name, ratio, aim: "<= 1.2" };
  }
  const mean = Math.exp(ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0) / ratios.length);
  yield { name: "geometric mean of the ratios", unit: "", ours: mean, peer: 0, peerName: baseline.name, ratio: undefined, aim: "<= 0.7" };
}

interface Pair {
  readonly oursMs: number;
  readonly peerMs: number;
}

async function measure(trial: Trial, ours: ApiServer, baseline: Baseline, isOursFirst: boolean): Promise<Pair> {
  const runOurs = () => withTime(() => trial.send(ours));
  const first = isOursFirst ? await runOurs() : undefined;
  const [check, peerMs] = await withTime(() => baseline.run(trial));
  const [decode, oursMs] = first ?? (await runOurs());
  check(decode());
  return { oursMs, peerMs };
}

async function withTime<T>(work: () => Promise<T>): Promise<readonly [T, number]> {
  let result: T | undefined;
  const ms = await timed(async () => {
    result = await work();
  });
  return [result as T, ms];
}

async function runIn(dir: string, { args, input }: GitRun, keepsOutput: boolean): Promise<string> {
  const env = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1", GIT_PROTOCOL: "version=2" };
  const child = spawn("git", args, { cwd: dir, env, stdio: ["pipe", "pipe", "inherit"] });
  child.stdin.on("error", () => {}).end(input);
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => {
    if (keepsOutput) output += chunk.toString("latin1");
  });
  const [code] = await once(child, "close");
  // 1 means that `grep` or `merge-base` found nothing.
  if (code !== 0 && code !== 1) throw new Error(`git ${args.join(" ")} failed with ${code}`);
  return output;
}
