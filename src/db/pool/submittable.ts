import type pg from "pg";
import { internalsOf } from "../hosts/driver-internals.ts";
import type { Lease } from "../hosts/host.ts";

/** A query that speaks the protocol itself: a cursor, a stream of rows, COPY, or the driver's own `Query`. */
export interface Submittable {
  submit(connection: unknown): unknown;
  handleError(error: unknown, connection: unknown): void;
}

export function isSubmittable(given: unknown): given is Submittable {
  return typeof (given as Partial<Submittable> | undefined)?.submit === "function";
}

/** The SQL text. A stream of rows keeps it in its cursor. Undefined if it cannot be found. */
export function textOf(query: Submittable): string | undefined {
  const { text, cursor } = query as { readonly text?: unknown; readonly cursor?: { readonly text?: unknown } };
  const found = text ?? cursor?.text;
  return typeof found === "string" ? found : undefined;
}

/** The end of the server's answer to a query. */
export interface Answer {
  readonly transactionStatus: Lease["transactionStatus"];
  /** The server's error. Undefined if the query succeeded. */
  readonly error: Error | undefined;
}

/** Both are called before the query's owner learns the same. */
export interface AnswerListener {
  onError(error: Error): void;
  onEnd(answer: Answer): void;
}

const untimed = "SELECT current_setting('statement_timeout') AS before, set_config('statement_timeout', $1, false)";
const timedAgain = "SELECT set_config('statement_timeout', $1, false)";

/**
 * Runs the query on a connection. Resolves when the connection is free again, or lost: the query itself reports rows,
 * success and errors to its owner. Rejects if the query was not sent. Its owner may read as slowly as it likes, so outside
 * of transactions the library's statement timeout does not apply.
 */
export async function submitOn(lease: Lease, query: Submittable, signal: AbortSignal, listener: AnswerListener): Promise<void> {
  const { driver } = lease;
  const timed = driver.hasOurTimeout && lease.transactionStatus === "I";
  // The driver does not say when it refuses a query on a lost connection. This statement fails there.
  const first = timed ? { text: untimed, values: [String(driver.defaultTimeoutMs)] } : { text: "", values: undefined };
  const { rows } = await lease.query<{ before: string }>(first, signal);
  // The driver's own listeners, which call the query, come after these.
  const { connection } = internalsOf(driver);
  let error: Error | undefined;
  const failed = (message: Error) => {
    error = message;
    listener.onError(message);
  };
  const ready = ({ status }: { readonly status: Answer["transactionStatus"] }) => listener.onEnd({ transactionStatus: status, error });
  connection.prependListener("errorMessage", failed);
  connection.prependListener("readyForQuery", ready);
  await new Promise<void>((resolve) => {
    const ended = () => {
      driver.off("drain", ended);
      driver.off("end", ended);
      resolve();
    };
    driver.on("drain", ended);
    driver.on("end", ended);
    driver.query(query as pg.Submittable);
  });
  connection.off("errorMessage", failed);
  connection.off("readyForQuery", ready);
  if (timed) await lease.query({ text: timedAgain, values: [rows[0]?.before] }, signal).catch(() => lease.discard());
}
