import type pg from "pg";

/** Parameters of a statement: `$1` is the first. */
export type Values = readonly unknown[] | undefined;

/** What a caller may ask of the driver besides the text and its values. The names are those of the driver's query object. */
export interface DriverForm {
  /** The driver prepares the statement under this name on each connection that runs it. */
  readonly name?: string | undefined;
  /** With "array" each row is an array, so that columns of the same name do not replace each other. */
  readonly rowMode?: "array" | undefined;
  /** Converts values of the server. Default: the driver's own parsers. */
  readonly types?: { getTypeParser(type: number, format?: "text" | "binary"): (value: never) => unknown } | undefined;
  /** "extended" sends the statement in the form that allows only one statement per text. */
  readonly queryMode?: "extended" | undefined;
  /** Asks the server for values in binary form. */
  readonly binary?: boolean | undefined;
}

/** A statement as the driver's own `query` takes it. */
export interface QueryObject extends DriverForm {
  readonly text: string;
  readonly values?: Values;
  /** Time limit in milliseconds. Afterwards the call fails with `deadline_exceeded`, like after an abort. */
  readonly query_timeout?: number | undefined;
}

/** A statement to run. */
export interface SqlQuery {
  readonly text: string;
  readonly values: Values;
  readonly form?: DriverForm | undefined;
  /** The caller's own time limit. */
  readonly timeoutMs?: number | undefined;
  /** The text may consist of several statements on a replica, too. */
  readonly several?: boolean;
  readonly observer?: StatementObserver;
}

/** The connection on which a statement runs. */
export interface RunningOn {
  readonly driver: pg.Client;
  /** Whether no pooler stands between the driver and the server. */
  readonly direct: boolean;
  readonly role: "primary" | "replica";
  /** The connection is closed instead of reused when it is returned. */
  discard(): void;
}

/** Follows a statement that runs on any connection. It may be tried on several, one after the other. */
export interface StatementObserver {
  /** Called before the statement is sent. If it throws, the statement fails. */
  started(connection: RunningOn): void;
  ended(): void;
}

/** One column of a result. */
export interface ResultField {
  readonly name: string;
  readonly tableID: number;
  readonly columnID: number;
  readonly dataTypeID: number;
  readonly dataTypeSize: number;
  readonly dataTypeModifier: number;
  readonly format: string;
}

/** Result of a statement, as the driver returns it. */
export interface QueryResult<R = Record<string, unknown>> {
  readonly rows: R[];
  /** Null for statements that do not count rows. */
  readonly rowCount: number | null;
  readonly command: string;
  readonly fields: ResultField[];
}

/** How a statement uses a connection of the pool. */
export interface ConnectionUse {
  /** The connection is closed after the statement. */
  readonly discard: boolean;
  /** The connection is reset after the statement. */
  readonly reset?: boolean;
  /** The statement may be prepared if its text runs often. */
  readonly prepare: boolean;
}
