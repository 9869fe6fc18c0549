import { abortable, type Clock, startDeadline } from "../../base/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import { type Finding, runCheck } from "./run-check.ts";

/** `isThorough`: an operator waits for the result, or the last one was a failure, so the check may start processes. */
export type CheckWork = (signal: AbortSignal, isThorough: boolean) => Promise<Finding | string>;

/** How long a running node waits for one check. */
export const watchedCheckTimeoutMs = 10_000;

/** A check that a running node repeats, and its last result. */
export class WatchedCheck {
  readonly #name: string;
  readonly #work: CheckWork;
  readonly #clock: Clock;
  #result: NodeCheck | undefined;
  /** A check on a hung disk holds a thread, so no second one starts. */
  #pending: Promise<NodeCheck> | undefined;

  constructor(name: string, work: CheckWork, clock: Clock) {
    this.#name = name;
    this.#work = work;
    this.#clock = clock;
  }

  /** Undefined until the first run has ended. */
  get result(): NodeCheck | undefined {
    return this.#result;
  }

  /** Runs the check, or joins the run in progress. `stop` aborts when the node stops. Never rejects. */
  async run(stop: AbortSignal, isThorough: boolean): Promise<void> {
    const name = this.#name;
    using deadline = startDeadline(this.#clock, watchedCheckTimeoutMs, stop);
    this.#pending ??= runCheck(name, () => this.#work(deadline.signal, isThorough || this.#result?.ok === false)).finally(() => {
      this.#pending = undefined;
    });
    const timedOut = { name, ok: false, message: `the check has not finished within ${watchedCheckTimeoutMs / 1000} s` };
    const result = await abortable(this.#pending, deadline.signal).catch(() => timedOut);
    if (!stop.aborted) this.#result = result;
  }
}
