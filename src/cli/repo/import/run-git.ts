import { spawn } from "node:child_process";
import { type Clock, CodedError, errnoOf } from "../../../base/index.ts";

/** One invocation of the local git. */
export interface GitRun {
  readonly args: readonly string[];
  /**
   * `sealed`: no configuration applies except the repository's own. `user`: the user's configuration, with credentials and proxies, to
   * reach other hosts.
   */
  readonly environment: "sealed" | "user";
  /** Additional environment variables. */
  readonly env?: Environment;
  /** What git reads from its stdin, one character per byte. */
  readonly input?: string;
}

export interface GitDeps {
  readonly clock: Clock;
  /** The environment of this process. */
  readonly env: Environment;
}

type Environment = Readonly<Record<string, string | undefined>>;

const graceMs = 2000;
const maxStderrBytes = 4096;

/**
 * Runs git and yields its stdout. The child has its own process group, so that Ctrl-C reaches only this process; returning early or
 * aborting the signal kills the whole group. Errors: `git_failed` with a summary of git's stderr.
 */
export async function* runGit(run: GitRun, deps: GitDeps, signal: AbortSignal): AsyncGenerator<Buffer, void, undefined> {
  signal.throwIfAborted();
  const child = spawn("git", run.args, { env: environmentOf(run, deps.env), stdio: ["pipe", "pipe", "pipe"], detached: true });
  const exited = new Promise<string | undefined>((resolve) => {
    child.once("error", (error) => resolve(errnoOf(error) === "ENOENT" ? "there is no git in PATH" : error.message));
    child.once("close", (code, name) => resolve(code === 0 ? undefined : name === null ? `exit status ${code}` : `ended by ${name}`));
  });
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr = (stderr + text).slice(-maxStderrBytes);
  });
  const stop = () => killGroup(child.pid, "SIGTERM");
  signal.addEventListener("abort", stop, { once: true });
  // A child that ends early does not read its input; its exit status says why.
  child.stdin.on("error", () => {});
  child.stdin.end(run.input ?? "", "latin1");
  let isRead = false;
  try {
    for await (const chunk of child.stdout) yield chunk as Buffer;
    isRead = true;
  } finally {
    if (!isRead || signal.aborted) stop();
    using _grace = signal.aborted || !isRead ? deps.clock.timer(graceMs, () => killGroup(child.pid, "SIGKILL")) : undefined;
    await exited;
    signal.removeEventListener("abort", stop);
  }
  const failure = await exited;
  signal.throwIfAborted();
  if (failure !== undefined)
    throw new CodedError("git_failed", `git ${subcommand(run.args)} failed`, { reason: summarizeStderr(stderr) ?? failure });
}

/** Runs git and returns all that it prints, one character per byte. */
export async function gitOutput(run: GitRun, deps: GitDeps, signal: AbortSignal): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of runGit(run, deps, signal)) chunks.push(chunk);
  return Buffer.concat(chunks).toString("latin1");
}

/** Variables that would point git at another repository, or change how it reads this one. */
const repositoryVariables =
  /^GIT_(?:DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|ALTERNATE_OBJECT_DIRECTORIES|NAMESPACE|PREFIX|SHALLOW_FILE|GRAFT_FILE|REPLACE_REF_BASE|QUARANTINE_PATH)$/;

function environmentOf({ environment, env }: GitRun, own: Environment): NodeJS.ProcessEnv {
  if (environment === "user") {
    const inherited = Object.entries(own).filter(([name]) => !repositoryVariables.test(name));
    // No prompts: many children run at once, and the progress bar would overwrite them.
    return { ...Object.fromEntries(inherited), GIT_TERMINAL_PROMPT: "0", LC_ALL: "C", ...env };
  }
  const sealed = { GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null", GIT_NO_REPLACE_OBJECTS: "1", GIT_OPTIONAL_LOCKS: "0" };
  return { PATH: own["PATH"], TMPDIR: own["TMPDIR"], LC_ALL: "C", ...sealed, ...env };
}

function subcommand(args: readonly string[]): string {
  return args.find((arg, at) => !arg.startsWith("-") && args[at - 1] !== "-c") ?? "";
}

/** Git's stderr in one line; its first errors name the cause. */
function summarizeStderr(stderr: string): string | undefined {
  const lines = stderr.split(/[\r\n]+/).filter((line) => line.trim() !== "");
  const errors = lines.filter((line) => /^(fatal|error): /.test(line));
  const selected = errors.length > 0 ? errors.slice(0, 2) : lines.slice(-2);
  return selected.length === 0 ? undefined : selected.join("; ").slice(0, 300);
}

function killGroup(pid: number | undefined, name: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, name);
  } catch {
    // All processes have already exited.
  }
}
