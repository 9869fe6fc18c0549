import { parse, TomlError } from "smol-toml";
import { isSupportedGitKey } from "./git-settings.ts";
import { ignoredKey } from "./ignored-keys.ts";
import { keys } from "./keys.ts";
import { gitRestrictionMessage, hasNotBuiltValues, isRestrictiveGitKey, notBuiltKey, notBuiltValue } from "./not-built.ts";
import type { Problem } from "./problems.ts";
import { suggest } from "./suggest.ts";
import { tomlIndex, tomlLines, tomlName } from "./toml-lines.ts";

const maxFileChars = 1 << 20;
const maxDepth = 32;

/** What editors and copying from a page leave in a line, and the parser does not name. */
const pastedText: readonly (readonly [RegExp, string])[] = [
  [/\0/, "NUL bytes, as in UTF-16 without a BOM; save the file as UTF-8"],
  [/\r/, "a CR without an LF; save the file with LF line ends"],
  [/^```/, "a Markdown code fence"],
  [/[\u00a0\u202f\u200b\ufeff]/, "a no-break or zero-width space"],
  [/[“”„‘’]/, "typographic quotes"],
];

/** The content of a configuration file. */
export interface TomlContent {
  /** Values of known keys, as the parser returns them, with their lines. */
  readonly values: ReadonlyMap<string, { readonly value: unknown; readonly line: number }>;
  /** The line of each key and table, entries of arrays as `name[0]`. */
  readonly lines: ReadonlyMap<string, number>;
  /** Keys of Gitaly that have no effect here. */
  readonly ignored: readonly string[];
  readonly problems: readonly Problem[];
}

/** Parses the text of a file. Never throws: the result lists the problems. `path` is for messages. */
export function readToml(text: string, path: string): TomlContent {
  const failed = (line: number | undefined, message: string): TomlContent => ({
    values: new Map(),
    lines: new Map(),
    ignored: [],
    problems: [{ code: "bad_config", where: line === undefined ? path : `${path}:${line}`, name: "", message }],
  });
  if (text.length > maxFileChars) return failed(undefined, "the file is larger than 1 MiB");
  let root: Record<string, unknown>;
  try {
    root = parse(text, { integersAsBigInt: "asNeeded", maxDepth });
  } catch (error) {
    // After its first line, the parser's message repeats the line of the file, which may contain a secret.
    if (!(error instanceof TomlError)) throw error;
    const line = text.split(/\r?\n/)[error.line - 1] ?? "";
    const [, cause] = pastedText.find(([pattern]) => pattern.test(line)) ?? [];
    const message = (error.message.split("\n")[0] ?? "").replace("Invalid TOML document", "not valid TOML");
    return failed(error.line, cause === undefined ? message : `${message}; the line has ${cause}`);
  }
  return new Reader(path, tomlLines(text)).read(root);
}

class Reader {
  readonly #path: string;
  readonly #lines: ReadonlyMap<string, number>;
  readonly #values = new Map<string, { value: unknown; line: number }>();
  readonly #ignored = new Set<string>();
  readonly #problems: Problem[] = [];

  constructor(path: string, lines: ReadonlyMap<string, number>) {
    this.#path = path;
    this.#lines = lines;
  }

  read(root: Record<string, unknown>): TomlContent {
    for (const [segment, value] of Object.entries(root)) this.#entry(tomlName([segment]), tomlName([segment]), value, 1);
    return { values: this.#values, lines: this.#lines, ignored: [...this.#ignored], problems: this.#problems };
  }

  /** `name` is the name of the key. `keyPath` also has the indexes of the enclosing arrays. */
  #entry(name: string, keyPath: string, value: unknown, depth: number): void {
    // `[[storage]]` is a key, and `[storage]` is a table of keys.
    const isKnown = Object.hasOwn(keys, name) && !(isTable(value) && isPartOfKey(name));
    const unbuilt = notBuiltKey(name) ?? (isKnown ? undefined : notBuiltValue(name, value));
    const isFullTable = isTable(value) && Object.keys(value).length > 0;
    // Of such a table, each key is listed as a problem; an array of tables is listed once.
    if (isFullTable && (unbuilt || hasNotBuiltValues(name))) this.#table(name, keyPath, value, depth);
    else if (unbuilt) {
      if (!isOff(value)) this.#problem("not_built_yet", keyPath, unbuilt.message);
    } else if (!isKnown && !isPartOfKey(name) && ignoredKey(name)) this.#ignored.add(name);
    else if (name === "git.config" && isTables(value)) this.#gitSettings(keyPath, value);
    else if (isKnown && !(isTable(value) && isPartOfKey(name))) this.#values.set(name, { value, line: this.#lineOf(keyPath) });
    else if (depth > maxDepth) this.#problem("bad_config", keyPath, "nested too deeply");
    else if (isTable(value)) this.#table(name, keyPath, value, depth);
    else if (isTables(value) && value.length > 0) {
      for (const [index, table] of value.entries()) this.#table(name, tomlIndex(keyPath, index), table, depth);
    } else this.#problem("bad_config", keyPath, isPartOfKey(name) ? "must be a table" : `unknown key${suggest(name, Object.keys(keys))}`);
  }

  /** Ignores git settings that only affect performance, and rejects unimplemented ones that restrict clients. */
  #gitSettings(keyPath: string, entries: readonly Record<string, unknown>[]): void {
    const supported = entries.filter(({ key }) => isSupportedGitKey(key));
    for (const [index, { key }] of entries.entries()) {
      if (isSupportedGitKey(key)) continue;
      if (isRestrictiveGitKey(key)) this.#problem("not_built_yet", tomlIndex(keyPath, index), `${key}: ${gitRestrictionMessage}`);
      else this.#ignored.add(keyPath);
    }
    if (supported.length > 0) this.#values.set("git.config", { value: supported, line: this.#lineOf(keyPath) });
  }

  #table(name: string, keyPath: string, table: Record<string, unknown>, depth: number): void {
    const entries = Object.entries(table);
    if (entries.length === 0 && !isPartOfKey(name)) this.#problem("bad_config", keyPath, "unknown table");
    for (const [segment, value] of entries) {
      const own = tomlName([segment]);
      this.#entry(`${name}.${own}`, `${keyPath}.${own}`, value, depth + 1);
    }
  }

  #lineOf(keyPath: string): number {
    return this.#lines.get(keyPath) ?? 1;
  }

  #problem(code: Problem["code"], keyPath: string, message: string): void {
    this.#problems.push({ code, where: `${this.#path}:${this.#lineOf(keyPath)}`, name: keyPath, message });
  }
}

/** Whether the value turns its feature off. Then the feature need not exist. */
function isOff(value: unknown): boolean {
  return value === "" || value === false || value === 0 || (typeof value === "object" && value !== null && Object.keys(value).length === 0);
}

function isPartOfKey(table: string): boolean {
  return Object.keys(keys).some((name) => name.startsWith(`${table}.`));
}

function isTable(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Date);
}

function isTables(value: unknown): value is Record<string, unknown>[] {
  return Array.isArray(value) && value.every(isTable);
}
