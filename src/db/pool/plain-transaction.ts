import { errnoOf } from "../../base/index.ts";
import type { Analysis } from "../analyse.ts";
import { errorClass, isMissingObject } from "../hosts/error-class.ts";
import type { QueryResult, SqlQuery } from "../hosts/query.ts";
import { writeRefused } from "../transaction.ts";
import type { ClientBackend, HoldOptions } from "./client-backend.ts";
import type { HeldConnection } from "./held-connection.ts";

/** A statement of a pool's client. */
export interface Step {
  readonly query: SqlQuery;
  readonly analysis: Analysis;
}

export interface PlainTransactionDeps {
  readonly backend: Pick<ClientBackend, "analyse" | "hasReplica" | "preferredRole" | "refusesWrites">;
  /** The client's connection. */
  readonly held: () => HeldConnection | undefined;
  /** Whether the client must keep that connection. */
  readonly isPinned: () => boolean;
  /** Rolls back, and gives the client another connection. */
  readonly reconnect: (options: HoldOptions) => Promise<HeldConnection>;
  readonly throwIfCancelled: () => void;
}

/** A transaction that has more statements to repeat continues on the primary. */
const maxSteps = 100;

const settings: ReadonlySet<string | undefined> = new Set(["SET", "SET TRANSACTION", "SET CONSTRAINTS"]);
const savepoints: ReadonlySet<string | undefined> = new Set(["SAVEPOINT", "RELEASE", "ROLLBACK TO"]);

/** Whether a text only begins a transaction, and says neither READ ONLY nor READ WRITE. */
export function isPlainBegin({ begins, modes }: Analysis): boolean {
  return begins !== undefined && modes?.readOnly === undefined;
}

/**
 * A transaction whose BEGIN names no access mode, as most ORMs send it. It runs on a replica if the surrounding block asks for that, or
 * from a SET TRANSACTION READ ONLY that precedes its first query.
 *
 * It moves between servers by repeating its BEGIN, settings and savepoints. Under READ COMMITTED each statement has its own snapshot, so
 * it can still move to the primary after it has read. Under a stricter level it cannot, so it reads from a replica only if it cannot write.
 */
export class PlainTransaction {
  readonly #deps: PlainTransactionDeps;
  readonly #begin: Step;
  /** What followed the BEGIN and must be repeated. */
  readonly #steps: Step[] = [];
  /** The blocks around the BEGIN apply to the whole transaction. */
  readonly #refusesWrites: boolean;
  readonly #preferredRole: ClientBackend["preferredRole"];
  #readOnly = false;
  #isolationLevel: string | undefined;
  #movable = true;
  /** Whether all its reads share a snapshot. Undefined until its first read on a replica. */
  #keepsSnapshot: boolean | undefined;

  constructor(begin: Step, deps: PlainTransactionDeps) {
    this.#deps = deps;
    this.#begin = begin;
    this.#refusesWrites = deps.backend.refusesWrites;
    this.#preferredRole = deps.backend.preferredRole;
    this.#isolationLevel = begin.analysis.modes?.isolationLevel;
    if (this.#refusesWrites) this.#record(this.#step("SET TRANSACTION READ ONLY"));
  }

  /** Takes a connection, unless the client has one, and runs the BEGIN. */
  async begin(): Promise<QueryResult<unknown>> {
    const { held, reconnect, throwIfCancelled } = this.#deps;
    const kept = held();
    if (kept) return await this.#start(kept);
    // A write must not be based on a read that misses the session's earlier writes.
    const onReplica = { readOnly: true, followsWrites: !this.#readOnly };
    const usesReplica = this.#preferredRole === "replica" && (await this.#hasReplica(onReplica));
    const taken = await reconnect(usesReplica ? onReplica : { readOnly: this.#readOnly });
    throwIfCancelled();
    return await this.#start(taken);
  }

  /** Call this before each later statement. Moves the transaction to the primary if the statement needs it. */
  async prepare(analysis: Analysis, { isCursor }: { readonly isCursor: boolean }): Promise<void> {
    if (this.#refusesWrites && mayWrite(analysis)) throw writeRefused(analysis.reasons);
    const held = this.#deps.held();
    if (!this.#movable || !held || held.lost || analysis.ends) return;
    const isRepeatable = !isCursor && this.#steps.length < maxSteps && (isSetting(analysis) || isSavepoint(analysis));
    if (held.role === "primary") {
      this.#movable = isRepeatable && !isSavepoint(analysis);
    } else if (held.aborted) {
      // The server rejects the statement like this one. It must not pin the client to the replica.
      if (analysis.pinnedBy !== undefined && !analysis.controlsTransaction) await this.#send(held, "SELECT");
    } else if (isRead(analysis)) {
      this.#keepsSnapshot ??= await this.#hasOneSnapshot(held);
      if (this.#keepsSnapshot && !this.#readOnly) await this.#moveToPrimary();
      else if (this.#keepsSnapshot && isCursor) this.#movable = false;
    } else if (!isRepeatable || analysis.modes?.readOnly === false) {
      await this.#moveToPrimary();
    }
  }

  /** Runs a prepared statement. `inPlace` runs it as in any transaction that cannot move. */
  async run(step: Step, held: HeldConnection, inPlace: () => Promise<QueryResult<unknown>>): Promise<QueryResult<unknown>> {
    try {
      if (!this.#movable || step.analysis.ends) return await inPlace();
      return await (held.role === "primary" ? this.#runOnPrimary(step, held) : this.#runOnReplica(step, held));
    } catch (error) {
      throw this.#refusesWrites && errnoOf(error) === "25006" ? writeRefused(step.analysis.reasons, error) : error;
    }
  }

  /** Runs a setting that precedes the first query. */
  async #runOnPrimary(step: Step, held: HeldConnection): Promise<QueryResult<unknown>> {
    const wasReadOnly = this.#readOnly;
    const result = await held.query(step.query, step.analysis);
    this.#record(step);
    if (!this.#readOnly) return result;
    held.noteReadOnly();
    const onReplica = { readOnly: true };
    if (wasReadOnly || !(await this.#hasReplica(onReplica)) || this.#deps.isPinned()) return result;
    try {
      await this.#start(await this.#deps.reconnect(onReplica));
    } catch {
      // For example a role that the replica does not have yet.
      await this.#moveToPrimary();
    }
    return result;
  }

  async #runOnReplica(step: Step, held: HeldConnection): Promise<QueryResult<unknown>> {
    const { query, analysis } = step;
    try {
      const result = await held.query(query, analysis);
      if (!isRead(analysis)) this.#record(step);
      else if (this.#keepsSnapshot) this.#movable = false;
      return result;
    } catch (error) {
      const kind = errorClass(error);
      if (kind !== "misroute" && kind !== "conflict" && !isMissingObject(error)) throw error;
      return await (await this.#moveToPrimary()).query(query, analysis);
    }
  }

  #record(step: Step): void {
    const { modes } = step.analysis;
    // An access mode that is set under a savepoint ends with it.
    if (modes?.readOnly !== undefined && !this.#steps.some(({ analysis }) => isSavepoint(analysis))) this.#readOnly = modes.readOnly;
    this.#isolationLevel = modes?.isolationLevel ?? this.#isolationLevel;
    this.#steps.push(step);
  }

  async #hasReplica(options: HoldOptions): Promise<boolean> {
    if (this.#preferredRole === "primary" || this.#isolationLevel === "serializable") return false;
    return await this.#deps.backend.hasReplica(options);
  }

  /** The default level is a setting of the role or the server, so only the server knows it. */
  async #hasOneSnapshot(held: HeldConnection): Promise<boolean> {
    const level = this.#isolationLevel ?? (await this.#send(held, "SHOW transaction_isolation")).rows[0]?.["transaction_isolation"];
    return level !== "read committed" && level !== "read uncommitted";
  }

  async #moveToPrimary(): Promise<HeldConnection> {
    this.#movable = false;
    const held = await this.#deps.reconnect({ onPrimary: true, readOnly: this.#readOnly });
    await this.#start(held);
    return held;
  }

  /** Runs the BEGIN and what has followed it. */
  async #start(held: HeldConnection): Promise<QueryResult<unknown>> {
    const result = await held.query(this.#begin.query, this.#begin.analysis);
    for (const { query, analysis } of this.#steps) await held.query(query, analysis);
    if (this.#readOnly) held.noteReadOnly();
    return result;
  }

  #step(text: string): Step {
    return { query: { text, values: undefined }, analysis: this.#deps.backend.analyse(text) };
  }

  #send(held: HeldConnection, text: string): Promise<QueryResult<Readonly<Record<string, unknown>>>> {
    const { query, analysis } = this.#step(text);
    return held.query(query, analysis);
  }
}

function isRead({ kind, statementCount, pinnedBy }: Analysis): boolean {
  return kind === "read" && statementCount === 1 && pinnedBy === undefined;
}

/** Whether a text only sets something until the end of the transaction, with the same effect on any server. An imported snapshot has not. */
function isSetting({ statementCount, reasons, pinnedBy, changesMode, modes }: Analysis): boolean {
  return statementCount === 1 && settings.has(reasons[0]) && pinnedBy === undefined && (!changesMode || modes !== undefined);
}

function isSavepoint({ statementCount, reasons }: Analysis): boolean {
  return statementCount === 1 && savepoints.has(reasons[0]);
}

/** Whether a text writes, or may escape from a read-only transaction. */
function mayWrite({ kind, modes, changesMode, controlsTransaction, statementCount }: Analysis): boolean {
  return kind === "write" || (modes ? modes.readOnly === false : changesMode || (controlsTransaction && statementCount > 1));
}
