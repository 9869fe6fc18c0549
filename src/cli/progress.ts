import type { CliContext } from "./context.ts";

const terminalIntervalMs = 100;
const lineIntervalMs = 5000;
const barWidth = 30;

/** The progress of a long operation. */
export interface Stage {
  /** The completed fraction, from 0 to 1. */
  readonly share: number;
  readonly text: string;
}

/** Shows the progress of a long operation on stderr: a bar on a terminal, else a line every 5 s. */
export class Progress {
  readonly #context: CliContext;
  #printedAtMs: number;
  #drawnLength = 0;

  constructor(context: CliContext) {
    this.#context = context;
    this.#printedAtMs = context.deps.clock.monotonic();
  }

  /** Call this after each step. `stage` is called only if the progress is shown now. */
  show(stage: () => Stage): void {
    const { io, deps } = this.#context;
    const nowMs = deps.clock.monotonic();
    if (nowMs - this.#printedAtMs < (io.isTerminal ? terminalIntervalMs : lineIntervalMs)) return;
    this.#printedAtMs = nowMs;
    const { share, text } = stage();
    if (io.isTerminal) this.#draw(`${bar(share)} ${text}`);
    else io.stderr(`gitaly: ${text}\n`);
  }

  /** Prints a permanent line, clearing the bar first. */
  log(line: string): void {
    this.end();
    this.#context.io.stderr(`${line}\n`);
  }

  /** Removes the bar. */
  end(): void {
    if (this.#drawnLength > 0) this.#draw("");
    this.#drawnLength = 0;
  }

  #draw(line: string): void {
    this.#context.io.stderr(`\r${line.padEnd(this.#drawnLength)}${line === "" ? "\r" : ""}`);
    this.#drawnLength = line.length;
  }
}

function bar(share: number): string {
  const done = Math.round(Math.min(1, share) * barWidth);
  return `[${"#".repeat(done)}${"-".repeat(barWidth - done)}]`;
}
