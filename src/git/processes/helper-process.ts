import { type ChildProcess, fork } from "node:child_process";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CodedError, Mutex, neverAborted } from "../../base/index.ts";
import { searchPath } from "./git-program.ts";
import type { ChildExit, SpawnedChild, SpawnRequest } from "./spawner.ts";
import type { HelperReport, HelperRequest } from "./spawner-protocol.ts";

interface Job {
  readonly onStderr: (chunk: Uint8Array) => void;
  readonly onExit: (exit: ChildExit) => void;
  pid: number | undefined;
}

/** The path of a Unix socket may have about 100 bytes, and the helper adds some of them. */
const maxParentBytes = 75;

/** One process of the spawn helper. */
export class HelperProcess {
  readonly #process: ChildProcess;
  readonly #dir: string;
  readonly #jobs = new Map<number, Job>();
  readonly #connecting = new Mutex();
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
    // The directory may have been removed since the last helper started.
    await mkdir(parent, { recursive: true, mode: 0o700 });
    const dir = await mkdtemp(join(parent, "gitaly-spawner-"));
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
    const id = this.#nextId++;
    let onExit: (exit: ChildExit) => void = () => {};
    const exited = new Promise<ChildExit>((resolve) => {
      onExit = resolve;
    });
    // The helper matches connections to requests by their order, so one pair must be complete before the next begins.
    const [stdin, stdout] = await this.#connecting.run(async () => {
      // Two sockets, because a failed write destroys a socket: the output of a child that stops reading would be lost.
      const connecting = this.#connectPair();
      this.#jobs.set(id, { onStderr: onStderr ?? (() => {}), onExit, pid: undefined });
      if (this.#jobs.size === 1) this.#process.channel?.ref();
      this.#send({ type: "spawn", id, request, wantsStderr: onStderr !== undefined });
      try {
        return await connecting;
      } catch (error) {
        // Without its connections, the helper does not start the child.
        this.#forget(id);
        this.#abandon();
        throw error;
      }
    }, neverAborted);
    return { stdin, stdout, exited, end: (stage) => this.#send({ type: "end", id, stage }) };
  }

  /** Ends the helper and everything it runs. */
  async stop(): Promise<void> {
    // This process must now stay until the helper has ended.
    if (this.#alive) this.#process.ref();
    if (this.#process.connected) this.#process.disconnect();
    await this.gone;
  }

  async #connectPair(): Promise<readonly [Socket, Socket]> {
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
