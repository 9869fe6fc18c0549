import type { QueryObject, QueryResult, Values } from "../hosts/query.ts";
import { queryFrom } from "../query-arguments.ts";

/** Ends the running statement of a client. `terminate` also closes its connection. */
export type Interrupt = (how: "cancel" | "terminate") => Promise<void>;

/** No operating system has process ids this high, and they still fit an `integer`. */
const firstId = 2 ** 30;
const signalCall =
  /^\s*select\s+(?:pg_catalog\.)?pg_(cancel|terminate)_backend\s*\(\s*'?(\d+|\$1)'?(?:::\w+)?\s*\)(?:\s+(?:as\s+)?"?(\w+)"?)?[\s;]*$/i;
const comments = /--.*|\/\*[\s\S]*?\*\//g;
const maxCallChars = 2000;

/**
 * Process ids for clients that have no connection to the primary. A replica's own id would name another process on the primary, where
 * `pg_cancel_backend` runs.
 */
export class ProcessIds {
  readonly #clients = new Map<number, Interrupt>();
  #issued = 0;

  /** Returns a new id, which is valid until `remove`. */
  add(interrupt: Interrupt): number {
    const id = firstId + (this.#issued++ % firstId);
    this.#clients.set(id, interrupt);
    return id;
  }

  remove(id: number): void {
    this.#clients.delete(id);
  }

  /** Carries out a statement that cancels or terminates one of these ids. Undefined for any other statement. */
  intercept(given: string | QueryObject, givenValues: Values): Promise<QueryResult> | undefined {
    if (this.#clients.size === 0) return undefined;
    const { text, values, form } = queryFrom(given, givenValues);
    if (text.length > maxCallChars) return undefined;
    const [, verb, argument, alias] = signalCall.exec(text.replace(comments, " ")) ?? [];
    const interrupt = verb && this.#clients.get(Number(argument === "$1" ? values?.[0] : argument));
    if (!interrupt) return undefined;
    const how = verb.toLowerCase() as "cancel" | "terminate";
    const row = form?.rowMode === "array" ? [true] : { [alias ?? `pg_${how}_backend`]: true };
    return interrupt(how).then(() => ({ command: "SELECT", rowCount: 1, rows: [row as Record<string, unknown>], fields: [] }));
  }
}
