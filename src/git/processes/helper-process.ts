import { type ChildProcess, fork } from "node:child_process";
import { rm } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CodedError, deferred, Mutex, neverAborted } from "../../base/index.ts";
import { searchPath } from "./git-program.ts";
import { privateSubdirectory } from "./private-subdirectory.ts";
import type { ChildExit, SpawnedChild, SpawnRequest } from "./spawner.ts";
import { type HelperReport, type HelperRequest, spareShellScript } from "./spawner-protocol.ts";

interface Job {
  readonly onStderr: (chunk: Uint8Array) => void;
  readonly onExit: (exit: ChildExit) => void;
  pid: number | undefined;
}

type Streams = readonly [stdin: Socket, stdout: Socket];

/** A shell that waits for a request. It is ready once it has its streams and its pid, which come in any order. */
interface Spare {
  readonly id: number;
  streams?: Streams;
  pid?: number;
}

/** The path of a Unix socket may have about 100 bytes, and the helper adds some of them. */
const maxParentBytes = 75;

/** One process of the spawn helper. */
export class HelperProcess {
  readonly #process: ChildProcess;
  readonly #dir: string;
  readonly #jobs = new Map<number, Job>();
  readonly #connecting = new Mutex();
  /** It is no job, so it keeps neither this process nor the helper running. */
  #spare: Spare | undefined;
  #nextId = 1;
  #alive = true;
  #reachable = true;
  /** Resolves when the helper has ended and its directory is removed. */
  readonly gone: Promise<void>;

  private constructor(child: ChildProcess, dir: string) {
    this.#process = child;
    this.#dir = dir;
    child.on("message", (report: HelperReport) => this.#onReport(report));
    this.gone = new Promise((resolve) => {
      child.on("exit", () => {
        this.#onGone();
        rm(dir, { recursive: true, force: true }).then(resolve, resolve);
      });
    });
  }

  /** Starts a helper from its built file and waits until it listens. Errors: `git_failed`. */
  static async start({ entryPath, dir: wantedDir }: { readonly entryPath: string; readonly dir: string }): Promise<HelperProcess> {
    const parent = [wantedDir, tmpdir()].find((path) => Buffer.byteLength(path) <= maxParentBytes) ?? "/tmp";
    const dir = await privateSubdirectory(parent, "gitaly-spawner-");
    const child = fork(entryPath, [join(dir, "s")], {
      // In its own process group: a Ctrl-C in the terminal must not end it before the node.
      detached: true,
      execArgv: ["--max-old-space-size=64", "--max-semi-space-size=1"],
      env: { PATH: searchPath() },
      cwd: "/",
      stdio: ["ignore", "ignore", "ignore", "ipc"],
    });
    const helper = new HelperProcess(child, dir);
    const ready = await new Promise<boolean>((resolve) => {
      child.once("message", () => resolve(true));
      child.once("error", () => resolve(false));
      child.once("exit", () => resolve(false));
    });
    if (!ready) {
      helper.#onGone();
      await rm(dir, { recursive: true, force: true });
      throw new CodedError("git_failed", "spawn helper does not start", { exitCode: child.exitCode });
    }
    child.unref();
    child.channel?.unref();
    return helper;
  }

  /** False once the helper has ended or lost its socket. Its running children continue; new children need another helper. */
  get usable(): boolean {
    return this.#alive && this.#reachable;
  }

  /** Errors: `git_failed` if the helper has ended or cannot be reached. */
  async spawn(request: SpawnRequest, onStderr: ((chunk: Uint8Array) => void) | undefined): Promise<SpawnedChild> {
    const script = spareShellScript(request);
    const spare = script === undefined ? undefined : this.#takeSpare();
    const id = spare?.id ?? this.#nextId++;
    const { promise: exited, resolve: onExit } = deferred<ChildExit>();
    const wantsStderr = onStderr !== undefined;
    const begin = () => {
      this.#jobs.set(id, { onStderr: onStderr ?? (() => {}), onExit, pid: spare?.pid });
      if (this.#jobs.size === 1) this.#process.channel?.ref();
      this.#send(spare && script !== undefined ? { type: "run", id, script, wantsStderr } : { type: "spawn", id, request, wantsStderr });
    };
    if (spare) begin();
    const [stdin, stdout] = spare?.streams ?? (await this.#connectChild(id, begin));
    if (script !== undefined) this.#prepareSpare();
    return { stdin: stdin.ref(), stdout: stdout.ref(), exited, end: (stage) => this.#send({ type: "end", id, stage }) };
  }

  /** Ends the helper and everything it runs. */
  async stop(): Promise<void> {
    // This process must now stay until the helper has ended.
    if (this.#alive) this.#process.ref();
    if (this.#process.connected) this.#process.disconnect();
    await this.gone;
  }

  /** `announce` sends the request that the connections belong to. */
  #connectChild(id: number, announce: () => void): Promise<Streams> {
    // The helper matches connections to requests by their order, so one pair must be complete before the next begins.
    return this.#connecting.run(async () => {
      // Two sockets, because a failed write destroys a socket: the output of a child that stops reading would be lost.
      const connecting = this.#connectPair();
      announce();
      try {
        return await connecting;
      } catch (error) {
        // Without its connections, the helper does not start the child.
        this.#forget(id);
        this.#abandon();
        throw error;
      }
    }, neverAborted);
  }

  #prepareSpare(): void {
    if (this.#spare || !this.usable) return;
    const spare: Spare = { id: this.#nextId++ };
    this.#spare = spare;
    const keep = (streams: Streams) => {
      spare.streams = streams;
      for (const stream of streams) {
        if (this.#spare === spare) stream.unref();
        else stream.destroy();
      }
    };
    // After a failure this helper is abandoned, and the next child gets another.
    this.#connectChild(spare.id, () => this.#send({ type: "prepare", id: spare.id })).then(keep, () => {});
  }

  #takeSpare(): Spare | undefined {
    const spare = this.#spare;
    if (!spare?.streams || spare.pid === undefined || !this.usable) return undefined;
    this.#spare = undefined;
    return spare;
  }

  #dropSpare(): void {
    for (const stream of this.#spare?.streams ?? []) stream.destroy();
    this.#spare = undefined;
  }

  async #connectPair(): Promise<Streams> {
    const [stdin, stdout] = await Promise.allSettled([this.#connect(), this.#connect()]);
    if (stdin.status === "fulfilled" && stdout.status === "fulfilled") return [stdin.value, stdout.value];
    for (const end of [stdin, stdout]) if (end.status === "fulfilled") end.value.destroy();
    throw stdin.status === "rejected" ? stdin.reason : (stdout as PromiseRejectedResult).reason;
  }

  async #connect(): Promise<Socket> {
    if (!this.usable) throw new CodedError("git_failed", "spawn helper is gone");
    const socket = connect({ path: join(this.#dir, "s"), allowHalfOpen: true });
    try {
      await new Promise<void>((resolve, reject) => {
        socket.once("connect", resolve);
        socket.once("error", reject);
      });
    } catch (error) {
      throw new CodedError("git_failed", "spawn helper does not respond", {}, { cause: error });
    }
    // A child may end before it has read everything. Its exit shows that.
    socket.on("error", () => {});
    return socket;
  }

  /**
   * Starts no more children with this helper: its socket is gone, or it has one connection of a pair and would match the next ones wrongly.
   * The helper ends after its last child.
   */
  #abandon(): void {
    if (!this.#alive) return;
    this.#reachable = false;
    if (this.#jobs.size === 0 && this.#process.connected) this.#process.disconnect();
  }

  #send(request: HelperRequest): void {
    if (this.#process.connected) this.#process.send(request, () => {});
  }

  #onReport(report: HelperReport): void {
    if (report.type === "ready") return;
    if (this.#spare?.id === report.id) {
      if (report.type === "started") this.#spare.pid = report.pid;
      else this.#dropSpare();
    }
    const job = this.#jobs.get(report.id);
    if (!job) return;
    if (report.type === "started") job.pid = report.pid;
    else if (report.type === "stderr") job.onStderr(Buffer.from(report.chunk, "latin1"));
    else {
      // IPC serialization drops undefined fields.
      const { code, signal, stderr = "", problem } = report.exit;
      this.#finish(report.id, job, { code, signal, stderr, problem });
    }
  }

  #forget(id: number): void {
    this.#jobs.delete(id);
    if (this.#jobs.size === 0) this.#process.channel?.unref();
  }

  #finish(id: number, job: Job, exit: ChildExit): void {
    this.#forget(id);
    if (!this.#reachable) this.#abandon();
    job.onExit(exit);
  }

  #onGone(): void {
    this.#alive = false;
    this.#dropSpare();
    for (const [id, job] of this.#jobs) {
      if (job.pid !== undefined) killGroup(job.pid);
      this.#finish(id, job, { code: undefined, signal: undefined, stderr: "", problem: "spawn helper is gone" });
    }
  }
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // It has ended already.
  }
}
