import type { ByteString } from "../../../base/index.ts";
import { compileGlob } from "../refs/glob.ts";

/** The state of an attribute: `set`, `unset`, `unspecified`, or its value. */
export interface AttributeState {
  readonly name: ByteString;
  readonly state: ByteString;
}

interface Rule {
  /** `path` is relative to the directory of the file that has the rule. */
  matches(path: ByteString): boolean;
  readonly states: readonly AttributeState[];
}

/** The content of a `.gitattributes` file. */
export interface AttributeFile {
  readonly rules: readonly Rule[];
  /** Macro attributes, which expand to several others. */
  readonly macros: ReadonlyMap<ByteString, readonly AttributeState[]>;
}

/** Git skips longer lines. */
const maxLineBytes = 2047;
const attribute = /^([-!]?)([A-Za-z0-9_.][-A-Za-z0-9_.]*)(?:=(.*))?$/s;
const escapes: Readonly<Record<string, string>> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };

/** Reads a `.gitattributes` file by git's rules, and skips the lines that git skips. Only the file at the root may define macros. */
export function parseAttributeFile(text: ByteString, isRoot: boolean): AttributeFile {
  const rules: Rule[] = [];
  const macros = new Map<ByteString, readonly AttributeState[]>();
  for (const line of text.replace(/^\xef\xbb\xbf/, "").split("\n")) {
    const { pattern, rest } = splitLine(line.replace(/^[ \t\r]+/, ""));
    if (line.length > maxLineBytes || pattern === "" || pattern.startsWith("#") || pattern.startsWith("!")) continue;
    const states = parseStates(rest);
    if (!states) continue;
    // Without a name, `[attr]` is a character class.
    const macro = /^\[attr\](.+)$/s.exec(pattern)?.[1];
    if (macro === undefined) rules.push({ matches: compilePattern(pattern), states });
    else if (isRoot) macros.set(macro, states);
  }
  return { rules, macros };
}

/** A pattern in quotes may contain spaces. */
function splitLine(line: ByteString): { pattern: ByteString; rest: ByteString } {
  const quoted = /^"((?:[^"\\]|\\.)*)"/s.exec(line);
  if (quoted) {
    const pattern = (quoted[1] as string).replace(/\\([0-3][0-7]{2}|.)/gs, (_, code: string) =>
      code.length === 3 ? String.fromCharCode(Number.parseInt(code, 8)) : (escapes[code] ?? code),
    );
    return { pattern, rest: line.slice(quoted[0].length) };
  }
  const [pattern = ""] = line.split(/[ \t\r]/, 1);
  return { pattern, rest: line.slice(pattern.length) };
}

/** Undefined if a name is not valid: git then skips the line. */
function parseStates(text: ByteString): readonly AttributeState[] | undefined {
  const states: AttributeState[] = [];
  for (const word of text.split(/[ \t\r]+/)) {
    if (word === "") continue;
    const [, sign, name, value] = attribute.exec(word) ?? [];
    if (name === undefined) return undefined;
    states.push({ name, state: sign === "-" ? "unset" : sign === "!" ? "unspecified" : (value ?? "set") });
  }
  return states;
}

/** A pattern without a slash matches the basename, any other one the whole path. One with a trailing slash matches only directories. */
function compilePattern(pattern: ByteString): (path: ByteString) => boolean {
  if (pattern.endsWith("/")) return () => false;
  if (pattern.includes("/")) return compileGlob(pattern.replace(/^\//, ""));
  const matches = compileGlob(pattern);
  return (path) => matches(path.slice(path.lastIndexOf("/") + 1));
}
