import { loadModule, parseSync } from "libpg-query";
import { ParserThread } from "./parser-thread.ts";

/** A node of PostgreSQL's syntax tree, as JSON. */
export type SyntaxNode = Readonly<Record<string, unknown>>;

// The parser is WebAssembly, which loads asynchronously. An `await` here would keep `require()` from loading this file, and every module
// that imports it. So a thread parses what comes before the load has finished.
let loaded = false;
let standIn: ParserThread | undefined;
const loading = loadModule().then(() => {
  loaded = true;
  standIn?.[Symbol.dispose]();
});
loading.catch(() => {});

/** Resolves when the parser has loaded, shortly after this library. Until then the first `classify` blocks while it starts a thread. */
export function parserLoaded(): Promise<void> {
  return loading;
}

/** Whether {@link parseStatements} can be called. False only before the load, in a process that cannot start a thread. */
export function canParse(): boolean {
  if (loaded) return true;
  standIn ??= new ParserThread();
  return standIn.works;
}

/** Parses an SQL text into its statements. Throws if PostgreSQL's grammar rejects it. */
export function parseStatements(text: string): readonly SyntaxNode[] {
  const result = loaded || standIn === undefined ? parseSync(text) : standIn.parse(text);
  return (result.stmts ?? []).map((raw) => (raw.stmt ?? {}) as SyntaxNode);
}
