import pino from "pino";

/** The buffers with unflushed lines. */
const unflushed = new Set<LineBuffer>();
let hasExitHandler = false;

const maxBufferedLength = 64 * 1024;

/** Buffers lines until the end of the event loop iteration, so that all calls that finish in it share one write. */
class LineBuffer {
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

export type LogLevel = "debug" | "info" | "warn" | "error";
export type LogFields = Readonly<Record<string, unknown>>;

/** Structured logging: a constant message, and fields for everything that varies. Never log a secret. */
export interface Logger {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
  /** A logger that adds `fields` to each line. */
  child(fields: LogFields): Logger;
}

/**
 * Writes JSON lines through pino to the file `destination`, or to stderr if that is undefined. Warnings and errors are flushed immediately,
 * other lines before the next event loop iteration.
 */
export function createLogger(options: { level: LogLevel; destination?: string; fields?: LogFields }): Logger {
  const target =
    options.destination === undefined
      ? pino.destination({ fd: 2, sync: true })
      : pino.destination({ dest: options.destination, mkdir: true, sync: true });
  const lines = new LineBuffer((text) => void target.write(text));
  const flush = () => lines.flush();
  return adapt(pino({ level: options.level, base: options.fields ?? {}, serializers: { error: serializeError } }, lines), flush);
}

function adapt(logger: pino.Logger, flush: () => void): Logger {
  const at = (level: LogLevel) => (message: string, fields?: LogFields) => logger[level](fields ?? {}, message);
  const withFlush = (level: LogLevel) => (message: string, fields?: LogFields) => {
    logger[level](fields ?? {}, message);
    flush();
  };
  return {
    debug: at("debug"),
    info: at("info"),
    warn: withFlush("warn"),
    error: withFlush("error"),
    child: (fields) => adapt(logger.child(fields), flush),
  };
}

function serializeError(error: unknown): unknown {
  if (!(error instanceof Error)) return String(error);
  const { code, fields } = error as { code?: unknown; fields?: unknown };
  return {
    message: error.message,
    ...(code === undefined ? {} : { code }),
    ...(fields === undefined ? {} : { fields }),
    ...(error.cause === undefined ? {} : { cause: serializeError(error.cause) }),
    stack: error.stack,
  };
}

/** A logger that writes nothing. */
export const silentLogger: Logger = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: () => {},
  child: () => silentLogger,
};
