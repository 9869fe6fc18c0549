import { functionEffect, functionKind } from "../functions.ts";
import type { SyntaxNode } from "../parser.ts";
import type { Findings } from "./findings.ts";

/** The verbs of the statements that change rows, by node type. */
export const dataStatements: Readonly<Record<string, string>> = {
  InsertStmt: "INSERT",
  UpdateStmt: "UPDATE",
  DeleteStmt: "DELETE",
  MergeStmt: "MERGE",
};

/** Adds what a statement that writes may leave on its connection. `runs`: it evaluates its expressions. */
export function addEffects(body: SyntaxNode, findings: Findings, { runs }: { readonly runs: boolean }): void {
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

/** Adds the writes, locks and function calls anywhere in a query. */
export function addQuery(root: SyntaxNode, findings: Findings): void {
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
