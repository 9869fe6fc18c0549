import type { Clock } from "../../base/index.ts";
import type { Statement } from "./statement.ts";

/** Acts on the running statements that exceed a time limit. All have the same limit, so one timer is enough. */
export class OverdueStatements implements Disposable {
  readonly #running: ReadonlySet<Statement>;
  readonly #limitMs: number;
  readonly #act: (statement: Statement) => void;
  readonly #clock: Clock;
  #timer: Disposable | undefined;

  /** `running` is ordered by start time. `act` is called again for a statement that stays in it. */
  constructor(running: ReadonlySet<Statement>, limitMs: number, act: (statement: Statement) => void, clock: Clock) {
    this.#running = running;
    this.#limitMs = limitMs;
    this.#act = act;
    this.#clock = clock;
  }

  /** Call it when a statement starts. */
  watch(): void {
    this.#timer ??= this.#clock.timer(this.#limitMs, () => this.#sweep());
  }

  [Symbol.dispose](): void {
    this.#timer?.[Symbol.dispose]();
  }

  #sweep(): void {
    const nowMs = this.#clock.monotonic();
    this.#timer = undefined;
    for (const statement of this.#running) {
      const leftMs = statement.startedMs + this.#limitMs - nowMs;
      if (leftMs > 0) {
        this.#timer ??= this.#clock.timer(leftMs, () => this.#sweep());
        return;
      }
      this.#act(statement);
    }
  }
}
