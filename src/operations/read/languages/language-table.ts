import type { ByteString } from "../../../base/index.ts";

/** A language as GitHub's Linguist knows it. */
export interface Language {
  readonly name: string;
  readonly type: "programming" | "markup" | "data" | "prose";
  readonly languageId: number;
  /** For example "#b07219". Undefined for languages without a colour of their own. */
  readonly color?: string;
  readonly aliases?: readonly string[];
  readonly extensions?: readonly string[];
  readonly filenames?: readonly string[];
  readonly interpreters?: readonly string[];
}

/** Language lookup tables. Keys are lower case, except file names. */
export interface LanguageTable {
  readonly byName: ReadonlyMap<string, Language>;
  readonly byFilename: ReadonlyMap<ByteString, readonly Language[]>;
  readonly byExtension: ReadonlyMap<string, readonly Language[]>;
  readonly byInterpreter: ReadonlyMap<string, readonly Language[]>;
}

let table: Promise<LanguageTable> | undefined;

/** The languages of the package `linguist-languages`. It has a module for each, so it is loaded lazily. */
export function languageTable(): Promise<LanguageTable> {
  table ??= import("linguist-languages").then((languages) => createTable(Object.values(languages)));
  return table;
}

function createTable(languages: readonly Language[]): LanguageTable {
  const byName = new Map<string, Language>();
  for (const language of languages) {
    for (const alias of language.aliases ?? []) if (!byName.has(alias)) byName.set(alias, language);
  }
  for (const language of languages) byName.set(language.name.toLowerCase(), language);
  return {
    byName,
    byFilename: group(languages, ({ filenames }) => filenames),
    byExtension: group(languages, ({ extensions }) => extensions?.map((extension) => extension.toLowerCase())),
    byInterpreter: group(languages, ({ interpreters }) => interpreters),
  };
}

function group(languages: readonly Language[], keysOf: (language: Language) => readonly string[] | undefined): Map<string, Language[]> {
  const groups = new Map<string, Language[]>();
  for (const language of languages) {
    for (const key of new Set(keysOf(language))) groups.set(key, [...(groups.get(key) ?? []), language]);
  }
  return groups;
}
