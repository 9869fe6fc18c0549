import { CodedError } from "../base/index.ts";
import { functionEffect, functionKind } from "./functions.ts";
import type { IsolationLevel } from "./isolation-level.ts";
import { parseStatements, type SyntaxNode } from "./parser.ts";

/** Where a statement may run: "read" on any server, all other kinds on the primary. */
export type StatementKind = "read" | "write" | "ambiguous" | "session" | "transaction" | "empty";

/** The modes in the text of a BEGIN. */
interface Begun {
  readonly readOnly: boolean;
  readonly isolationLevel?: IsolationLevel;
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

export const syntaxError = "syntax error";

// If a text has several kinds, the last of them in this list counts.
const rank: readonly StatementKind[] = ["empty", "read", "transaction", "session", "ambiguous", "write"];

const sessionStatements: ReadonlySet<string> = new Set([
  "PrepareStmt",
  "ExecuteStmt",
  "DeallocateStmt",
  "DeclareCursorStmt",
  "FetchStmt",
  "ClosePortalStmt",
  "ListenStmt",
  "UnlistenStmt",
  "DiscardStmt",
  "LoadStmt",
]);

/** These only reset state, so they are harmless on any connection. */
const harmlessAlone: ReadonlySet<string> = new Set(["DeallocateStmt", "UnlistenStmt", "DiscardStmt", "LoadStmt"]);

/** These store their expressions and run none of them. */
const definitions: ReadonlySet<string> = new Set([
  "CreateStmt",
  "ViewStmt",
  "CreateFunctionStmt",
  "CreateTrigStmt",
  "CreatePolicyStmt",
  "AlterPolicyStmt",
  "CreateDomainStmt",
  "RuleStmt",
]);

const dataStatements: Readonly<Record<string, string>> = {
  InsertStmt: "INSERT",
  UpdateStmt: "UPDATE",
  DeleteStmt: "DELETE",
  MergeStmt: "MERGE",
};

class Findings {
  kind: StatementKind = "empty";
  leavesState = false;
  needsReset = false;
  pinnedBy: string | undefined;
  locks = false;
  advancesSequence = false;
  bound = false;
  changesMode = false;
  controlsTransaction = false;
  listens = false;
  begins: Begun | undefined;
  opens = false;
  ends = false;
  recalls = false;
  resets: string | undefined;
  readonly reasons = new Set<string>();
  readonly insertsInto = new Set<string>();
  readonly pureFunctions: ReadonlySet<string>;

  constructor(pureFunctions: ReadonlySet<string>) {
    this.pureFunctions = pureFunctions;
  }

  add(kind: StatementKind, reason?: string): void {
    if (rank.indexOf(kind) > rank.indexOf(this.kind)) this.kind = kind;
    if (reason !== undefined && this.reasons.size < 16) this.reasons.add(reason);
  }

  /** The text changes the state of its connection. `bound`: only later statements on that connection have a use for the change. */
  leaveState(reason: string, { bound = false } = {}): void {
    this.leavesState = true;
    this.pinnedBy ??= reason;
    this.bound ||= bound;
  }
}

/** Parses and classifies `text`. Never throws: a text that the grammar rejects is ambiguous. */
export function analyse(text: string, pureFunctions: ReadonlySet<string>): Analysis {
  const findings = new Findings(pureFunctions);
  // The parser would stop at the NUL, and the protocol cannot send it.
  if (text.includes("\0")) {
    findings.add("ambiguous", "a NUL character");
    return finish(findings, 1);
  }
  if (text.trim() === "") return finish(findings, 0);
  let statements: readonly SyntaxNode[];
  try {
    statements = parseStatements(text);
  } catch {
    findings.add("ambiguous", syntaxError);
    // The server may have another grammar.
    findings.leaveState(syntaxError);
    return finish(findings, 1);
  }
  for (const statement of statements) {
    const recalled = findings.recalls;
    const advanced = findings.kind === "write" || findings.kind === "ambiguous";
    addStatement(...onlyEntry(statement), findings);
    if (advanced || findings.advancesSequence) findings.recalls = recalled;
  }
  const onlySettings = statements.every((statement) => onlyEntry(statement)[0] === "VariableSetStmt");
  return finish(findings, statements.length, onlySettings);
}

/** Throws for statements that would run without any use to the caller. */
export function refuseUseless({ listens, reasons }: Analysis): void {
  if (listens)
    throw new CodedError("failed_precondition", "notifications need a client that receives them: one of asPool(), or your own", {
      reasons,
    });
}

function finish(findings: Findings, statementCount: number, onlySettings = false): Analysis {
  return {
    kind: findings.kind,
    reasons: [...findings.reasons],
    statementCount,
    leavesState: findings.leavesState,
    needsReset: findings.needsReset,
    pinnedBy: findings.pinnedBy,
    locks: findings.locks,
    advancesSequence: findings.advancesSequence || [...findings.reasons].some((reason) => /^(INSERT|MERGE|COPY FROM)/.test(reason)),
    // Statements of one text share a connection, so that later ones can use the state that earlier ones leave.
    bound: findings.recalls || (findings.bound && (statementCount === 1 || onlySettings)),
    controlsTransaction: findings.controlsTransaction,
    changesMode: findings.changesMode,
    recalls: findings.recalls,
    resets: statementCount === 1 ? findings.resets : undefined,
    listens: findings.listens,
    begins: statementCount === 1 ? findings.begins : undefined,
    opens: findings.opens,
    ends: findings.ends && statementCount === 1,
  };
}

function addStatement(type: string, body: SyntaxNode, findings: Findings): void {
  switch (type) {
    case "SelectStmt":
      findings.add("read");
      addQuery(body, findings);
      break;
    case "ExplainStmt":
      addExplain(body, findings);
      break;
    case "CopyStmt":
      addCopy(body, findings);
      break;
    case "VariableShowStmt":
      findings.add("read");
      break;
    case "VariableSetStmt":
      addSet(body, findings);
      break;
    case "TransactionStmt":
      addTransaction(body, findings);
      break;
    case "ConstraintsSetStmt":
      findings.add("transaction", "SET CONSTRAINTS");
      break;
    case "CallStmt":
    case "DoStmt":
      findings.leaveState(verbOf(type));
      findings.add("ambiguous", verbOf(type));
      break;
    default:
      addOther(type, body, findings);
  }
}

function addOther(type: string, body: SyntaxNode, findings: Findings): void {
  if (sessionStatements.has(type)) {
    findings.leaveState(verbOf(type));
    if (!harmlessAlone.has(type)) findings.bound = true;
    else if (type !== "LoadStmt") findings.resets = verbOf(type);
    if (type === "ListenStmt") findings.listens = true;
    findings.add("session", verbOf(type));
    // The prepared statement is unknown here. DECLARE runs its query, WITH HOLD to the end.
    if (type === "ExecuteStmt") findings.add("ambiguous", "EXECUTE");
    else if (type === "DeclareCursorStmt") addStatement(...onlyEntry(body["query"]), findings);
    return;
  }
  addEffects({ [type]: body }, findings, { runs: !definitions.has(type) });
  // Everything that is not proven to read runs on the primary: DDL, maintenance, locks, NOTIFY, and statements of later grammars.
  findings.add("write", dataStatements[type] ?? verbOf(type));
}

/** Adds what a statement that writes may leave on its connection. `runs`: it evaluates its expressions. */
function addEffects(body: SyntaxNode, findings: Findings, { runs }: { readonly runs: boolean }): void {
  visit(body, (key, value) => {
    if (key === "FuncCall" && runs) addCallEffect(value, findings);
    else if (key in dataStatements && runs) addTarget(key, value, findings);
    else if (namesTemporary(key, value)) findings.leaveState(temporaryObject, { bound: key === "relpersistence" });
  });
}

function addTarget(type: string, statement: unknown, findings: Findings): void {
  const table = (statement as { relation?: { relname?: string } }).relation?.relname ?? "";
  if (type === "InsertStmt") findings.insertsInto.add(table);
  if (type === "UpdateStmt" && table === "pg_settings") findings.leaveState("UPDATE pg_settings");
}

const temporaryObject = "a temporary object";

function namesTemporary(key: string, value: unknown): boolean {
  return key === "relpersistence" ? value === "t" : (key === "schemaname" || key === "sval") && value === "pg_temp";
}

function verbOf(type: string): string {
  return type
    .replace(/Stmt$/, "")
    .replace(/(?<=[a-z])(?=[A-Z])/g, " ")
    .toUpperCase();
}

function addExplain(body: SyntaxNode, findings: Findings): void {
  const options = (body["options"] ?? []) as { DefElem?: { defname?: string; arg?: unknown } }[];
  const analyze = options.findLast((option) => option.DefElem?.defname === "analyze")?.DefElem;
  const [type, inner] = onlyEntry(body["query"]);
  findings.add("read", "EXPLAIN");
  const runs = analyze !== undefined && !isOff(analyze.arg);
  if (type === "ExecuteStmt") findings.add("session", "EXPLAIN EXECUTE");
  if (runs) addStatement(type, inner, findings);
}

function onlyEntry(node: unknown): [type: string, body: SyntaxNode] {
  const [type, body] = Object.entries((node ?? {}) as SyntaxNode)[0] ?? ["", {}];
  return [type, (body ?? {}) as SyntaxNode];
}

function isOff(arg: unknown): boolean {
  if (arg === undefined) return false;
  const node = arg as { String?: { sval?: string }; Boolean?: { boolval?: boolean }; Integer?: { ival?: number } };
  if (node.String) return /^(off|false|f|no|n|0)$/i.test(node.String.sval ?? "");
  if (node.Boolean) return node.Boolean.boolval !== true;
  if (node.Integer) return (node.Integer.ival ?? 0) === 0;
  return false;
}

function addCopy(body: SyntaxNode, findings: Findings): void {
  if (body["is_from"] || body["is_program"] || body["filename"]) addEffects(body, findings, { runs: true });
  if (body["is_from"]) findings.add("write", "COPY FROM");
  else if (body["is_program"] || body["filename"]) findings.add("write", "COPY to the server's disk or a program");
  else {
    findings.add("read", "COPY TO STDOUT");
    if (body["query"]) addStatement(...onlyEntry(body["query"]), findings);
  }
}

const modeSetting = /^(transaction( snapshot)?|session characteristics|(default_)?transaction_\w+|session_authorization)$/;

function addSet(body: SyntaxNode, findings: Findings): void {
  const name = String(body["name"] ?? "").toLowerCase();
  if (modeSetting.test(name) || body["kind"] === "VAR_RESET_ALL") findings.changesMode = true;
  if (name.startsWith("transaction") && !name.includes("_")) {
    findings.controlsTransaction = true;
    findings.add("transaction", "SET TRANSACTION");
  } else {
    if (!body["is_local"]) findings.leaveState(name === "" ? "RESET ALL" : `SET ${name.slice(0, 64)}`);
    if (/^VAR_SET_(VALUE|MULTI|CURRENT)$/.test(String(body["kind"]))) findings.bound = true;
    findings.add("session", "SET");
  }
}

function addTransaction(body: SyntaxNode, findings: Findings): void {
  const kind = String(body["kind"] ?? "").replace("TRANS_STMT_", "");
  if (!["SAVEPOINT", "RELEASE", "ROLLBACK_TO"].includes(kind)) {
    findings.controlsTransaction = true;
    findings.opens = kind === "BEGIN" || kind === "START";
    findings.ends = ["COMMIT", "ROLLBACK"].includes(kind) && !body["chain"];
  }
  if (kind === "BEGIN" || kind === "START") findings.begins = modesOf(body);
  // Two-phase commit has effects beyond the session.
  findings.add(kind.includes("PREPARE") ? "write" : "transaction", kind.replaceAll("_", " "));
}

function modesOf(body: SyntaxNode): Begun {
  const options = (body["options"] ?? []) as { DefElem?: { defname?: string; arg?: { A_Const?: ModeValue } } }[];
  const modeOf = (name: string) => options.findLast(({ DefElem }) => DefElem?.defname === name)?.DefElem?.arg?.A_Const;
  const level = modeOf("transaction_isolation")?.sval?.sval;
  return {
    readOnly: modeOf("transaction_read_only")?.ival?.ival === 1,
    // The server treats "read uncommitted" as "read committed".
    ...(level === "serializable" || level === "repeatable read" ? { isolationLevel: level } : {}),
  };
}

interface ModeValue {
  readonly ival?: { readonly ival?: number };
  readonly sval?: { readonly sval?: string };
}

/** Visits every field below a node. Iterative, since callers decide how deeply a query is nested. */
function visit(root: SyntaxNode, onField: (key: string, value: unknown) => void): void {
  const stack: unknown[] = [root];
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    if (Array.isArray(node)) {
      for (const item of node) stack.push(item);
      continue;
    }
    if (typeof node !== "object" || node === null) continue;
    for (const [key, value] of Object.entries(node)) {
      onField(key, value);
      stack.push(value);
    }
  }
}

function addQuery(root: SyntaxNode, findings: Findings): void {
  visit(root, (key, value) => {
    const verb = dataStatements[key];
    if (verb) {
      findings.add("write", `${verb} inside a query`);
      addTarget(key, value, findings);
    } else if (key === "intoClause") {
      findings.add("write", "SELECT INTO");
      addEffects(value as SyntaxNode, findings, { runs: false });
    } else if (key === "LockingClause") findings.add("write", lockName(value));
    else if (key === "FuncCall") addCall(value, findings);
  });
}

function lockName(value: unknown): string {
  const strength = (value as { strength?: string }).strength ?? "";
  const names: Readonly<Record<string, string>> = {
    LCS_FORKEYSHARE: "FOR KEY SHARE",
    LCS_FORSHARE: "FOR SHARE",
    LCS_FORNOKEYUPDATE: "FOR NO KEY UPDATE",
  };
  return names[strength] ?? "FOR UPDATE";
}

function addCall(call: unknown, findings: Findings): void {
  const name = nameOf(call);
  const kind = functionKind(name, findings.pureFunctions);
  const shown = shownName(name);
  if (kind === "unknown") findings.add("ambiguous", `${shown} is not known to read only`);
  else if (kind !== "read") findings.add(kind, shown);
  if (/^(set_config|pg_export_snapshot|pg_(try_)?advisory_(?!xact).*)$/.test(name.at(-1) ?? "")) findings.bound = true;
  addCallEffect(call, findings);
}

function addCallEffect(call: unknown, findings: Findings): void {
  const name = nameOf(call);
  const bare = name.at(-1) ?? "";
  const effect = bare === "set_config" && isLocalSetting(call) ? "none" : functionEffect(name, findings.pureFunctions);
  if (effect === "state") findings.leaveState(shownName(name));
  // A client that knows its process id must stay with that process.
  else if (effect === "unknown" || bare === "pg_backend_pid") findings.pinnedBy ??= shownName(name);
  findings.needsReset ||= effect === "unknown";
  findings.locks ||= /^pg_(try_)?advisory_lock/.test(bare);
  findings.advancesSequence ||= bare === "nextval" || bare === "setval";
  findings.recalls ||= bare === "lastval" || (bare === "currval" && !namesOwnSequence(call, findings.insertsInto));
}

/** Whether a call names one of these tables, or a sequence that is named after one, which the INSERT itself advances. */
function namesOwnSequence(call: unknown, tables: ReadonlySet<string>): boolean {
  let found = false;
  visit(call as SyntaxNode, (key, value) => {
    if (key !== "sval" || typeof value !== "string") return;
    const name = value.replace(/^.*\.|"/g, "");
    found ||= tables.has(name) || tables.has(name.replace(/_[^_]+_seq$/, ""));
  });
  return found;
}

function nameOf(call: unknown): readonly string[] {
  const parts = (call as { funcname?: { String?: { sval?: string } }[] }).funcname ?? [];
  return parts.map((part) => part.String?.sval ?? "");
}

function shownName(name: readonly string[]): string {
  return `function ${name.join(".").slice(0, 64)}`;
}

/** Whether this is `set_config(name, value, true)`, whose effect ends with the transaction. */
function isLocalSetting(call: unknown): boolean {
  const args = (call as { args?: { A_Const?: { boolval?: { boolval?: boolean } } }[] }).args ?? [];
  return args[2]?.A_Const?.boolval?.boolval === true;
}
