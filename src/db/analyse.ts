import { CodedError } from "../base/index.ts";
import type { Analysis, Begun, Modes } from "./analysis/analysis.ts";
import { addEffects, addQuery, dataStatements } from "./analysis/expressions.ts";
import { Findings } from "./analysis/findings.ts";
import { parseStatements, type SyntaxNode } from "./parser.ts";

export type { Analysis, StatementKind } from "./analysis/analysis.ts";

/** The reason of a text that the grammar rejects. */
export const syntaxError = "syntax error";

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
    modes: statementCount === 1 ? findings.modes : undefined,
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
  if (name === "transaction") findings.modes = modesOf(body["args"]);
  if (name === "transaction_read_only" && body["is_local"] && isOn(body["args"]))
    findings.modes = { readOnly: true, isolationLevel: undefined };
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
  if (kind === "BEGIN" || kind === "START") {
    findings.modes = modesOf(body["options"]);
    findings.begins = begunWith(findings.modes);
  }
  // Two-phase commit has effects beyond the session.
  findings.add(kind.includes("PREPARE") ? "write" : "transaction", kind.replaceAll("_", " "));
}

function modesOf(list: unknown): Modes {
  const options = (list ?? []) as { DefElem?: { defname?: string; arg?: { A_Const?: ModeValue } } }[];
  const modeOf = (name: string) => options.findLast(({ DefElem }) => DefElem?.defname === name)?.DefElem?.arg?.A_Const;
  const access = modeOf("transaction_read_only");
  return { readOnly: access && access.ival?.ival === 1, isolationLevel: modeOf("transaction_isolation")?.sval?.sval };
}

function begunWith({ readOnly = false, isolationLevel: level }: Modes): Begun {
  // The server treats "read uncommitted" as "read committed".
  return { readOnly, ...(level === "serializable" || level === "repeatable read" ? { isolationLevel: level } : {}) };
}

function isOn(args: unknown): boolean {
  const [{ A_Const: value } = {}] = (args ?? []) as { A_Const?: ModeValue }[];
  return value?.ival?.ival === 1 || /^(on|true|yes|1)$/i.test(value?.sval?.sval ?? "");
}

interface ModeValue {
  readonly ival?: { readonly ival?: number };
  readonly sval?: { readonly sval?: string };
}
