import { buffer } from "node:stream/consumers";
import { type ByteString, type Clock, CodedError, type Deadline, displayText, requesterOf, startDeadline } from "../../base/index.ts";
import type { Counter, Gauge, Histogram, Metrics, Span, Tracer } from "../../observability/index.ts";
import { callWithBytes } from "./byte-arguments.ts";
import type { Cgroups } from "./cgroups.ts";
import { commandLine, type GitCommand, type Operands, runsHooks, usesObjectFormat } from "./command-table.ts";
import { mayDefineHooks, withoutHooks } from "./configured-hooks.ts";
import { defaultLimits } from "./default-limits.ts";
import { FairPermits } from "./fair-permits.ts";
import { deadlinePassed, type EndOptions, GatedChild, type GitChild, outOfMemory } from "./gated-child.ts";
import { type GitDirectories, gitEnvironment } from "./git-environment.ts";
import type { GitProgram } from "./git-program.ts";
import { type HookInvocation, hookEnvironment } from "./hook-environment.ts";
import { allowances, confine, failedToJoin } from "./resource-limits.ts";
import type { ChildExit, Spawner, SpawnRequest } from "./spawner.ts";

export type { GitChild };

export interface ProcessGateOptions extends EndOptions {
  /** Concurrent children of single requests. Hooks have as many permits of their own. Default: 64, or fewer under a memory limit. */
  readonly maxChildren?: number | undefined;
  /** Requests that may wait for a permit. More fail with `limit_exceeded`. Default: 512. */
  readonly maxWaiting: number;
  /** How long a request may wait for a permit. Default: 1 minute. */
  readonly maxWaitMs?: number | undefined;
  /** The memory limit of a git process that works on a whole repository. Default: half of the machine's or container's memory. */
  readonly maxProcessBytes?: number | undefined;
}

/** The default options. */
export const defaultProcessGateOptions: ProcessGateOptions = {
  maxWaiting: 512,
  termAfterMs: 500,
  killAfterMs: 3000,
};

export interface ProcessGateDeps {
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly spawner: Spawner;
  readonly program: Pick<GitProgram, "path">;
  readonly cgroups?: Pick<Cgroups, "procsFiles" | "isInUse" | "noteFailedJoin"> | undefined;
  readonly tracer?: Tracer | undefined;
}

/** A git command with its arguments and the directories that it may read. */
export interface GitInvocation {
  readonly command: GitCommand;
  readonly flags: readonly string[];
  /** What follows the flags. */
  readonly operands?: Operands;
  readonly directories?: GitDirectories;
  /** The commit or tree whose `.gitattributes` files count, for commands that read them. */
  readonly attributesOid?: string | undefined;
  readonly protocol?: string;
  /** Further configuration, which reaches git through its environment. */
  readonly config?: Readonly<Record<string, string | readonly string[]>>;
  /** The child works for a call that contacts a remote. Such children have `maxChildren` permits of their own. */
  readonly isRemote?: boolean;
  /** For `upload-pack`: serves only what the refs reach that these values of `transfer.hideRefs` leave. Default: any object. */
  readonly onlyWithout?: readonly ByteString[] | undefined;
  readonly onStderr?: (chunk: Uint8Array) => void;
  /** A value in the child's environment by which a later process can recognise the child. */
  readonly mark?: string;
  /** The child serves many calls: it has no deadline and does not count towards `maxChildren`. The caller limits the number of such children. */
  readonly longLived?: boolean;
  /** The child gets only idle CPU time. It does not count towards `maxChildren` either. */
  readonly background?: boolean;
}

/** Starts all git children. */
export class ProcessGate {
  readonly #options: ProcessGateOptions;
  readonly #deps: ProcessGateDeps;
  readonly #permits: FairPermits;
  /** Of their own: a slow hook, or one that fetches from this node, must not keep git waiting. */
  readonly #hookPermits: FairPermits;
  /** Also separate: a slow remote must not keep git waiting, and the remote may be this node. */
  readonly #remotePermits: FairPermits;
  readonly #maxProcessBytes: number;
  readonly #running: Gauge;
  readonly #started: Counter;
  readonly #waitingSeconds: Histogram;
  readonly #forkingSeconds: Histogram;

  constructor(options: ProcessGateOptions, deps: ProcessGateDeps) {
    this.#options = options;
    this.#deps = deps;
    const defaults = defaultLimits();
    const { maxChildren: limit = defaults.maxChildren, maxWaiting, maxWaitMs = 60_000 } = options;
    const newPermits = () => new FairPermits({ limit, maxWaiting, maxWaitMs }, deps.clock);
    this.#maxProcessBytes = options.maxProcessBytes ?? defaults.maxProcessBytes;
    this.#permits = newPermits();
    this.#hookPermits = newPermits();
    this.#remotePermits = newPermits();
    const buckets = [0.001, 0.002, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 10];
    this.#running = deps.metrics.gauge("gitaly_commands_running", "Running git processes");
    this.#started = deps.metrics.counter("gitaly_cluster_git_commands_total", "Git processes started", ["command"]);
    this.#waitingSeconds = deps.metrics.histogram(
      "gitaly_spawn_waiting_time_seconds",
      "Time spent waiting for a permit to start a git process",
      [],
      buckets,
    );
    this.#forkingSeconds = deps.metrics.histogram("gitaly_spawn_forking_time_seconds", "Time to start a git process", [], buckets);
  }

  /** The children of single calls that run now. */
  get running(): number {
    return this.#permits.held;
  }

  /** Starts a child, which ends when `signal` aborts. Errors: `limit_exceeded`, `git_failed`, those of `withoutHooks`, the signal's reason. */
  async start(invocation: GitInvocation, signal: AbortSignal): Promise<GitChild> {
    const { command, flags, directories, config } = invocation;
    if (!directories || !runsHooks(command) || !(await mayDefineHooks(directories.gitDir))) return await this.#start(invocation, signal);
    const keys = await this.#configKeys(directories, signal);
    return await this.#start({ ...invocation, config: { ...config, ...withoutHooks(keys, flags) } }, signal);
  }

  /** The keys of a repository's configuration, and of the files that it includes. */
  async #configKeys(directories: GitDirectories, signal: AbortSignal): Promise<ByteString[]> {
    await using child = await this.#start({ command: "config", flags: ["--list", "--name-only", "--null"], directories }, signal);
    child.stdin.end();
    const output = await buffer(child.stdout.iterator({ destroyOnReturn: false }));
    const exit = await child.exited;
    signal.throwIfAborted();
    if (exit.code !== 0) throw gitFailed("config", exit);
    return output.toString("latin1").split("\0");
  }

  async #start(invocation: GitInvocation, signal: AbortSignal): Promise<GitChild> {
    const { command, protocol, mark, longLived, background, onStderr } = invocation;
    const { program, args, config: ownConfig, isFilter, readsAttributes } = commandLine(command, invocation.flags, invocation.operands);
    const directories = isFilter && !usesObjectFormat(command) ? undefined : invocation.directories;
    const config = {
      ...ownConfig,
      ...invocation.config,
      ...(invocation.onlyWithout && {
        "uploadpack.allowAnySHA1InWant": "false",
        "uploadpack.hideRefs": invocation.onlyWithout.map(displayText),
      }),
      ...(readsAttributes && invocation.attributesOid !== undefined ? { "attr.tree": invocation.attributesOid } : {}),
    };
    const env = gitEnvironment({
      directories,
      setGitDir: command !== "upload-pack" && command !== "upload-archive",
      protocol,
      isRemote: invocation.isRemote,
      config: mark === undefined ? config : { ...config, "gitaly.mark": mark },
    });
    const file = program ?? this.#deps.program.path;
    const request = (): SpawnRequest => {
      // An absolute path is text already.
      const call = invocation.operands?.path === undefined ? callWithBytes(file, args) : { file, args };
      const memoryBytes = this.#maxProcessBytes * allowances[command].memoryShare;
      return {
        // Other programs are optional, and a shell would hide that they are missing.
        ...(program === undefined ? confine(call, memoryBytes, this.#procsFiles(signal, directories)) : call),
        env,
        cwd: directories?.gitDir ?? "/",
        ...(background ? { background } : {}),
      };
    };
    // A filter works for another child. If it had to wait for a permit, both could wait for ever.
    const permits = longLived || background || isFilter ? undefined : invocation.isRemote ? this.#remotePermits : this.#permits;
    return await this.#launch(request, { label: command, permits, hasDeadline: !longLived, onStderr }, signal);
  }

  /**
   * Gives one request to a long-lived child the permit, deadline and span that a child of its own would have. They end with the result, or
   * when its signal aborts. Errors: `limit_exceeded`, the signal's reason.
   */
  async beginUse(command: GitCommand, signal: AbortSignal): Promise<Deadline> {
    const { clock, tracer } = this.#deps;
    const span = tracer?.begin(`git ${command}`);
    const permit = await this.#acquire(this.#permits, span, signal);
    const deadline = startDeadline(clock, allowances[command].deadlineMs, signal);
    const end = () => {
      deadline.signal.removeEventListener("abort", end);
      deadline[Symbol.dispose]();
      permit?.[Symbol.dispose]();
    };
    deadline.signal.addEventListener("abort", end);
    return {
      signal: deadline.signal,
      [Symbol.dispose]: () => {
        end();
        span?.end();
      },
    };
  }

  /** Starts a hook, which ends when `signal` aborts. Errors: those of `start`. */
  async startHook(hook: HookInvocation, signal: AbortSignal): Promise<GitChild> {
    const request = () => ({
      file: hook.file,
      args: hook.args,
      env: hookEnvironment(hook, this.#deps.program.path),
      cwd: hook.directories.gitDir,
      mayLeavePrograms: true,
    });
    return await this.#launch(request, { label: "hook", permits: this.#hookPermits, hasDeadline: true, onStderr: hook.onStderr }, signal);
  }

  #procsFiles(signal: AbortSignal, directories: GitDirectories | undefined): readonly string[] {
    return this.#deps.cgroups?.procsFiles(requesterOf(signal)?.repository ?? directories?.objectDir ?? "") ?? [];
  }

  async #acquire(permits: FairPermits | undefined, span: Span | undefined, signal: AbortSignal): Promise<Disposable | undefined> {
    const { clock } = this.#deps;
    const requestedMs = clock.monotonic();
    const permit = await permits?.acquire(signal).catch((error: unknown) => {
      span?.end(error);
      throw error;
    });
    this.#waitingSeconds.observe((clock.monotonic() - requestedMs) / 1000);
    return permit;
  }

  async #launch(request: () => SpawnRequest, options: LaunchOptions, signal: AbortSignal): Promise<GitChild> {
    const { clock } = this.#deps;
    // A child without a deadline serves later calls as well.
    const span = options.hasDeadline ? this.#deps.tracer?.begin(`git ${options.label}`) : undefined;
    const permit = await this.#acquire(options.permits, span, signal);
    const startedMs = clock.monotonic();
    try {
      signal.throwIfAborted();
      const child = await this.#deps.spawner.spawn(request(), options.onStderr);
      this.#forkingSeconds.observe((clock.monotonic() - startedMs) / 1000);
      this.#started.add(1, { command: options.label });
      this.#running.add(1);
      void child.exited.then((exit) => {
        this.#running.add(-1);
        if (options.label !== "hook" && failedToJoin(exit)) this.#deps.cgroups?.noteFailedJoin(exit.stderr);
        span?.set({ "process.exit.code": exit.code });
        span?.end();
      });
      const deadline = options.hasDeadline ? startDeadline(clock, allowances[options.label].deadlineMs, signal) : undefined;
      const memoryLimit = options.label === "hook" ? undefined : this.#deps.cgroups?.isInUse ? "cgroup" : "rlimit";
      return new GatedChild(this.#options, { clock, child, permit, deadline, memoryLimit, signal: deadline?.signal ?? signal });
    } catch (error) {
      permit?.[Symbol.dispose]();
      span?.end(error);
      throw error;
    }
  }
}

interface LaunchOptions {
  /** The child's name in the metrics. */
  readonly label: GitCommand | "hook";
  readonly permits: FairPermits | undefined;
  readonly hasDeadline: boolean;
  readonly onStderr: ((chunk: Uint8Array) => void) | undefined;
}

/** The error for a child that failed. Its fields have the command and the end of its stderr. */
export function gitFailed(command: GitCommand, exit: ChildExit): CodedError {
  const { code, signal, problem } = exit;
  const fields = { command, exitCode: code, signal, problem, stderr: exit.stderr.trim() };
  if (problem === outOfMemory)
    return new CodedError("limit_exceeded", "git exceeded its memory limit (git.max_process_bytes, [cgroups])", fields);
  if (problem === deadlinePassed)
    return new CodedError("deadline_exceeded", "git did not finish within its time limit or the request's deadline", fields);
  return new CodedError("git_failed", "git command failed", fields);
}
