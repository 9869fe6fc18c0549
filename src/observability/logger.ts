import pino from "pino";
import { LineBuffer } from "./line-buffer.ts";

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
