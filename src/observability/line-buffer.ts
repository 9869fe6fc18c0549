/** The buffers with unflushed lines. */
const unflushed = new Set<LineBuffer>();
let hasExitHandler = false;

const maxBufferedLength = 64 * 1024;

/** Buffers lines until the end of the event loop iteration, so that all calls that finish in it share one write. */
export class LineBuffer {
  readonly #sink: (lines: string) => void;
  #lines = "";

  constructor(sink: (lines: string) => void) {
    this.#sink = sink;
    if (hasExitHandler) return;
    hasExitHandler = true;
    process.on("exit", () => {
      for (const lines of unflushed) lines.flush();
    });
  }

  write(line: string): void {
    if (this.#lines === "") {
      unflushed.add(this);
      setImmediate(() => this.flush());
    }
    this.#lines += line;
    if (this.#lines.length > maxBufferedLength) this.flush();
  }

  flush(): void {
    const lines = this.#lines;
    if (lines === "") return;
    this.#lines = "";
    unflushed.delete(this);
    this.#sink(lines);
  }
}
