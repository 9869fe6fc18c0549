import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { afterPendingReads } from "./pending-reads.ts";
import type { ChildExit, EndStage, SpawnRequest } from "./spawner.ts";

const stderrTailBytes = 10_000;
const stderrLiveBytes = 65_536;

export interface ChildRunHandlers {
  readonly onStderr: (chunk: Buffer) => void;
  readonly onExit: (exit: ChildExit) => void;
}

/** One running child, seen from its parent process. */
export class ChildRun {
  readonly process: ChildProcess;
  #tail = Buffer.alloc(0);
  #liveBytes = 0;
  #exited = false;
  #reported = false;

  /** The last entry of `stdio` is the pipe for stderr. */
  constructor(request: SpawnRequest, stdio: StdioOptions, handlers: ChildRunHandlers) {
    this.process = spawn(request.file, [...request.args], { env: { ...request.env }, cwd: request.cwd, stdio, detached: true });
    if (request.background && this.process.pid !== undefined) lowerPriority(this.process.pid);
    this.process.stdio?.at(-1)?.on("data", (chunk: Buffer) => {
      this.#tail = Buffer.concat([this.#tail, chunk]).subarray(-stderrTailBytes);
      const live = chunk.subarray(0, stderrLiveBytes - this.#liveBytes);
      this.#liveBytes += live.length;
      if (live.length > 0) handlers.onStderr(live);
    });
    const report = (exit: Omit<ChildExit, "stderr">) => {
      if (this.#reported) return;
      this.#reported = true;
      handlers.onExit({ ...exit, stderr: this.#tail.toString("latin1") });
    };
    this.process.on("error", (error: NodeJS.ErrnoException) => {
      // Errors of kill() arrive here too. The child then ends with "close".
      if (this.process.pid === undefined) report({ code: undefined, signal: undefined, problem: error.code ?? "spawn failed" });
    });
    this.process.on("exit", (code) => {
      // The children of a child that failed may still run and hold its stderr open.
      if (code !== 0) this.end("kill");
      this.#exited = true;
      if (request.mayLeavePrograms) void afterPendingReads().then(() => this.#closeOutput());
    });
    this.process.on("close", (code, signal) => report({ code: code ?? undefined, signal: signal ?? undefined, problem: undefined }));
  }

  #closeOutput(): void {
    this.process.stdout?.destroy();
    this.process.stderr?.destroy();
  }

  end(stage: EndStage): void {
    const { pid } = this.process;
    if (pid === undefined || this.#exited) return;
    const children = stage === "gentle" ? childrenOf(pid) : [];
    for (const child of children) sendSignal(child, "SIGTERM");
    if (children.length === 0) sendSignal(-pid, stage === "kill" ? "SIGKILL" : "SIGTERM");
  }
}

/** Threads that the child starts later have the same priority. */
function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_LOW);
  } catch {
    // It has ended already.
  }
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has ended already.
  }
}

/** Empty on platforms without /proc. */
function childrenOf(pid: number): number[] {
  try {
    const list = readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1");
    return list.split(" ").filter(Boolean).map(Number);
  } catch {
    return [];
  }
}
