import type { IsolationLevel } from "../isolation-level.ts";

/** Where a statement may run: "read" on any server, all other kinds on the primary. */
export type StatementKind = "read" | "write" | "ambiguous" | "session" | "transaction" | "empty";

/** The modes in the text of a BEGIN. */
export interface Begun {
  readonly readOnly: boolean;
  readonly isolationLevel?: IsolationLevel;
}

/** The modes that a BEGIN or SET TRANSACTION names. */
export interface Modes {
  readonly readOnly: boolean | undefined;
  readonly isolationLevel: string | undefined;
}

/** What is known about an SQL text without running it. */
export interface Analysis {
  readonly kind: StatementKind;
  readonly reasons: readonly string[];
  readonly statementCount: number;
  /** Changes the state of the connection: settings, prepared statements, cursors, session locks, temporary tables. */
  readonly leavesState: boolean;
  /** Calls a function that is not known to be stateless, so that its connection must be reset before another caller gets it. */
  readonly needsReset?: boolean;
  /** Why a pool's client must keep its connection from now on. Undefined if the text is proven to leave no state. */
  readonly pinnedBy?: string | undefined;
  /** May take a session-level advisory lock. */
  readonly locks?: boolean;
  /** Inserts rows or calls `nextval`. */
  readonly advancesSequence?: boolean;
  /** A standby has refused it before. */
  readonly refusedByStandby?: boolean;
  /** Changes or reads the state of one connection. Sent alone, to any connection, it would be lost or read another caller's state. */
  readonly bound: boolean;
  /** Begins, ends or changes a transaction. Savepoints do not count. */
  readonly controlsTransaction: boolean;
  /** The text only begins a transaction, with these modes. */
  readonly begins: Begun | undefined;
  /** The text only begins a transaction or sets its modes. */
  readonly modes?: Modes | undefined;
  /** After the text, the connection is in a transaction that the text has begun. */
  readonly opens: boolean;
  /** The text only ends a transaction. */
  readonly ends: boolean;
  /** Reads a value that an earlier text has left on its connection, such as `lastval()`. */
  readonly recalls: boolean;
  /** The command of a text that only drops what was left on a connection, such as DISCARD. */
  readonly resets: string | undefined;
  /** Subscribes to notifications, which only a pool's client delivers. */
  readonly listens: boolean;
  /** May make a read-only transaction writable or change its isolation level. */
  readonly changesMode: boolean;
}
