import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../base/until.ts";

const executable = join(packageRoot, "cmd", "gitaly", "gitaly.js");

/** Node reads extra CA certificates at every start, which is a fifth of a command's time. No test talks to a public host. */
export function environmentWith(env: Readonly<Record<string, string>>): NodeJS.ProcessEnv {
  return { ...process.env, NODE_EXTRA_CA_CERTS: undefined, ...env };
}

/** Lets a node answer each clone anew, for who measures or tests more than one of the same. */
export const withoutKeptAnswers = { GITALY_CACHE_MAX_ANSWER_BYTES: "0" };

/** For tests that use no catalog: a node then starts no embedded PostgreSQL. Nothing listens at this address. */
export const withoutDatabase = { GITALY_DATABASE_URL: "postgres://nobody@127.0.0.1:1/none" };

export interface ReadyFacts {
  readonly node: string;
  readonly pid: number;
  readonly grpc: string;
  readonly http: string;
  readonly grpcs?: string;
  readonly https?: string;
  readonly gossip: string;
}

/** A node that runs as its user would start it. Disposing it kills it. */
export interface GitalyProcess extends AsyncDisposable {
  readonly dataDir: string;
  readonly child: ChildProcess;
  /** The whole output so far. */
  readonly output: { stdout: string; stderr: string };
  /** Resolves when the ready file exists. Rejects if the process ends earlier, or after 60 s. */
  ready(): Promise<ReadyFacts>;
  /** Sends a signal. Resolves with the exit status, or with the name of the signal that ended the process. */
  stop(signal?: NodeJS.Signals): Promise<number | string>;
}

/** Starts `gitaly serve` on free ports with its own data directory. What `prefix` runs must become the node's process. */
export function startGitaly(
  dataDir: string,
  args: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
  prefix: readonly string[] = [],
): GitalyProcess {
  const ports = ["--listen-addr", "--http-addr", "--gossip-addr"].flatMap((flag) => (args.includes(flag) ? [] : [flag, "127.0.0.1:0"]));
  return startServe(dataDir, ["--data-dir", dataDir, ...ports, ...args], env, prefix);
}

/** Starts `gitaly serve` with exactly these arguments but for `--ready-file`, which is made in `dir`. */
export function startServe(
  dir: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  prefix: readonly string[] = [],
): GitalyProcess {
  mkdirSync(dir, { recursive: true });
  const readyFile = join(dir, `ready.${process.hrtime.bigint()}.json`);
  const [command = "", ...rest] = [...prefix, process.execPath, executable, "serve", "--ready-file", readyFile, ...args];
  const child = spawn(command, rest, {
    stdio: ["ignore", "pipe", "pipe"],
    env: environmentWith(env),
  });
  const output = { stdout: "", stderr: "" };
  child.stdout.on("data", (chunk) => {
    output.stdout += chunk;
  });
  child.stderr.on("data", (chunk) => {
    output.stderr += chunk;
  });
  const exited = once(child, "exit").then(([code, signal]) => (code ?? signal) as number | string);
  const stop = async (signal: NodeJS.Signals = "SIGTERM") => {
    if (child.exitCode === null && child.signalCode === null) child.kill(signal);
    return exited;
  };
  return {
    dataDir: dir,
    child,
    output,
    stop,
    ready: async () => {
      const isReady = () => {
        if (existsSync(readyFile)) return true;
        if (child.exitCode !== null || child.signalCode !== null) throw new Error(`gitaly serve ended: ${output.stdout}${output.stderr}`);
        return false;
      };
      await until("gitaly serve has written its ready file", isReady, 60_000, () => output);
      return JSON.parse(readFileSync(readyFile, "utf8")) as ReadyFacts;
    },
    [Symbol.asyncDispose]: async () => {
      await stop("SIGKILL");
    },
  };
}

/** Process ids of the node with this data directory and of its further processes, in their order. */
export function nodePids(dataDir: string): readonly number[] {
  const further = join(dataDir, "processes");
  const numbers = existsSync(further) ? readdirSync(further).sort((a, b) => Number(a) - Number(b)) : [];
  const locks = [dataDir, ...numbers.map((number) => join(further, number))].map((dir) => join(dir, "lock"));
  return locks.filter((file) => existsSync(file)).map((file) => (JSON.parse(readFileSync(file, "utf8")) as { pid: number }).pid);
}

/** A `gitaly` command that runs. */
export interface GitalyCommand {
  readonly child: ChildProcess;
  /** All it printed so far. */
  readonly output: { stdout: string; stderr: string };
  /** The exit status, or the name of the signal that ended it. */
  readonly ended: Promise<number | string>;
}

/** Starts a `gitaly` command. */
export function startCommand(args: readonly string[], env: Readonly<Record<string, string>> = {}): GitalyCommand {
  const child = spawn(process.execPath, [executable, ...args], { stdio: ["ignore", "pipe", "pipe"], env: environmentWith(env) });
  const output = { stdout: "", stderr: "" };
  child.stdout.on("data", (chunk) => {
    output.stdout += chunk;
  });
  child.stderr.on("data", (chunk) => {
    output.stderr += chunk;
  });
  return { child, output, ended: once(child, "close").then(([code, signal]) => (code ?? signal) as number | string) };
}

/** Runs a `gitaly` command to its end. */
export async function gitaly(
  args: readonly string[],
  options: { env?: Readonly<Record<string, string>> } = {},
): Promise<{ code: number; stdout: string; stderr: string }> {
  const { ended, output } = startCommand(args, options.env);
  return { code: (await ended) as number, ...output };
}

/**
 * Removes the data directories below `root`. First ends the embedded databases there, because they are designed to
 * outlive killed nodes.
 */
export async function removeDataDirs(root: string): Promise<void> {
  for (const name of readdirSync(root)) {
    try {
      process.kill(Number.parseInt(readFileSync(join(root, name, "postgres", "postmaster.pid"), "utf8"), 10), "SIGQUIT");
    } catch {
      // No database was started there, or it has ended.
    }
  }
  // Ending processes, or an initdb whose node was killed, may still write for a moment.
  await rm(root, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}
