import type { Readable, Writable } from "node:stream";
import { type Clock, CodedError, type Deadline } from "../../base/index.ts";
import { execError, reportsOutOfMemory } from "./resource-limits.ts";
import type { ChildExit, EndStage, SpawnedChild } from "./spawner.ts";

/** The `problem` of a child that ran into its deadline. */
export const deadlinePassed = "deadline passed";
/** The `problem` of a child that ran into its memory limit. */
export const outOfMemory = "out of memory";

export interface EndOptions {
  /** Time from the gentle end of a child to SIGTERM for its group. Default: 500 ms. */
  readonly termAfterMs: number;
  /** Time from the gentle end of a child to SIGKILL for its group. Default: 3 s. */
  readonly killAfterMs: number;
}

/** A running git child. Disposing ends it and waits until it is reaped. */
export interface GitChild extends AsyncDisposable {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly exited: Promise<ChildExit>;
}

export interface GatedChildDeps {
  readonly clock: Clock;
  readonly child: SpawnedChild;
  readonly permit: Disposable | undefined;
  readonly deadline: Deadline | undefined;
  /** What limits the child's memory. A cgroup does so in addition to the resource limit. */
  readonly memoryLimit: "rlimit" | "cgroup" | undefined;
  readonly signal: AbortSignal;
}

/** Ends a child when its signal aborts, and releases its permit when it has exited. */
export class GatedChild implements GitChild {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly exited: Promise<ChildExit>;
  readonly #options: EndOptions;
  readonly #deps: GatedChildDeps;
  readonly #timers: Disposable[] = [];
  readonly #onAbort = () => this.#end();
  #ending = false;
  #gone = false;

  constructor(options: EndOptions, deps: GatedChildDeps) {
    const { child, signal } = deps;
    this.#options = options;
    this.#deps = deps;
    this.stdin = child.stdin;
    this.stdout = child.stdout;
    this.exited = child.exited.then((exit) => {
      const problem = this.#problemOf(exit);
      // Without a code, no caller mistakes the failure for git's verdict on the input.
      return problem === undefined ? exit : { ...exit, code: undefined, problem };
    });
    void child.exited.then(() => {
      this.#gone = true;
      signal.removeEventListener("abort", this.#onAbort);
      deps.deadline?.[Symbol.dispose]();
      for (const timer of this.#timers) timer[Symbol.dispose]();
      deps.permit?.[Symbol.dispose]();
    });
    if (signal.aborted) this.#end();
    else signal.addEventListener("abort", this.#onAbort, { once: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#gone) {
      this.#end();
      // A child that waits until its stdout is read would not notice that its own children have ended.
      this.stdout.resume();
      await this.exited;
    }
    this.stdin.destroy();
    this.stdout.destroy();
  }

  #problemOf({ code, signal, stderr }: ChildExit): string | undefined {
    const { deadline, memoryLimit } = this.#deps;
    if (deadline && isPast(deadline)) return deadlinePassed;
    if (code === 0 || memoryLimit === undefined) return undefined;
    const isOomKill = memoryLimit === "cgroup" && !this.#ending && (signal === "SIGKILL" || stderr.includes("died of signal 9"));
    return isOomKill || reportsOutOfMemory(stderr) ? outOfMemory : execError(code);
  }

  #end(): void {
    if (this.#ending || this.#gone) return;
    this.#ending = true;
    const { clock, child } = this.#deps;
    const later = (ms: number, stage: EndStage) => this.#timers.push(clock.timer(ms, () => child.end(stage)));
    child.end("gentle");
    later(this.#options.termAfterMs, "terminate");
    later(this.#options.killAfterMs, "kill");
  }
}

/** Also true if the caller's own deadline has passed. */
function isPast({ signal }: Deadline): boolean {
  return signal.aborted && CodedError.is(signal.reason, "deadline_exceeded");
}
