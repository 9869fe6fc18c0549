import { LRUCache } from "lru-cache";
import type { ByteString } from "../../../base/index.ts";
import { isSymbolicLink } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { Attributes } from "../attributes/attributes.ts";
import { readBlob } from "../blobs/read-blob.ts";
import { mapAhead } from "../map-ahead.ts";
import { readAll } from "../read-all.ts";
import { readLines } from "../read-lines.ts";
import type { PathEntry } from "../trees/path-entry.ts";
import { walkTree } from "../trees/walk-tree.ts";
import { isCounted } from "./counted-file.ts";
import { type Candidates, candidatesFor, chooseLanguage } from "./detect-language.ts";
import { type Language, type LanguageTable, languageTable } from "./language-table.ts";

type Version = Pick<RepositoryVersion, "output" | "readObject">;

/** How much of a tree is written in a language. */
export interface LanguageSize {
  readonly language: Language;
  readonly sizeBytes: number;
}

interface SourceFile {
  readonly oid: string;
  readonly language: Language | Candidates;
  /** Whether data and prose languages are included too. */
  readonly anyType: boolean;
}

/** How much of a file is read to detect its language. */
const readBytes = 16 * 1024;

/** Computes the language statistics of trees, and caches them by tree id. */
export class TreeLanguages {
  readonly #cache = new LRUCache<string, readonly LanguageSize[]>({ max: 2048 });

  /** The languages of the tree `treeOid`, the one with the most bytes first. Errors: those of `RepositoryVersion.output` and `readObject`. */
  async of(version: Version, treeOid: string, signal: AbortSignal): Promise<readonly LanguageSize[]> {
    const cached = this.#cache.get(treeOid);
    if (cached) return cached;
    const sizes = await computeLanguages(version, treeOid, signal);
    this.#cache.set(treeOid, sizes);
    return sizes;
  }
}

async function computeLanguages(version: Version, treeOid: string, signal: AbortSignal): Promise<readonly LanguageSize[]> {
  const table = await languageTable();
  const files: SourceFile[] = [];
  const attributes = new Attributes(version, treeOid);
  for await (const entries of walkTree(version, treeOid, {}, signal)) {
    for (const entry of entries) {
      const file = sourceFile(table, entry, await attributes.of(entry.path, signal));
      if (file) files.push(file);
    }
  }
  if (files.length === 0) return [];
  const sizeOf = await blobSizes(version, files, signal);
  const totals = new Map<Language, number>();
  const detect = async ({ oid, language, anyType }: SourceFile) => {
    const sizeBytes = sizeOf.get(oid) ?? 0;
    const found = "languages" in language ? await readLanguage(version, table, language, { oid, sizeBytes }, signal) : language;
    if (found && sizeBytes > 0 && (anyType || isCode(found))) totals.set(found, (totals.get(found) ?? 0) + sizeBytes);
  };
  for await (const _done of mapAhead(files, detect));
  const sizes = Array.from(totals, ([language, sizeBytes]) => ({ language, sizeBytes }));
  return sizes.sort((a, b) => b.sizeBytes - a.sizeBytes || (a.language.name < b.language.name ? -1 : 1));
}

/** Undefined if the file is excluded, or if its language cannot be determined. */
function sourceFile(
  table: LanguageTable,
  { path, type, mode, oid }: PathEntry,
  attributes: ReadonlyMap<ByteString, ByteString>,
): SourceFile | undefined {
  const detectable = attributes.get("linguist-detectable");
  if (type !== "blob" || isSymbolicLink(mode) || detectable === "unset" || !isCounted(path, attributes)) return undefined;
  const anyType = detectable !== undefined;
  const named = table.byName.get(attributes.get("linguist-language")?.toLowerCase() ?? "");
  if (named) return { oid, language: named, anyType };
  const candidates = candidatesFor(table, path);
  const { languages } = candidates;
  // A file without an extension can still be a script.
  if (languages.length === 0) return /\.[^/]*$/.test(path) ? undefined : { oid, language: candidates, anyType };
  if (!anyType && !languages.some(isCode)) return undefined;
  return { oid, language: languages.length === 1 ? (languages[0] as Language) : candidates, anyType };
}

function isCode({ type }: Language): boolean {
  return type === "programming" || type === "markup";
}

async function readLanguage(
  version: Version,
  table: LanguageTable,
  candidates: Candidates,
  blob: { readonly oid: string; readonly sizeBytes: number },
  signal: AbortSignal,
): Promise<Language | undefined> {
  const start = await readAll(readBlob(version, blob, readBytes, signal));
  return chooseLanguage(table, candidates, start.toString("latin1"));
}

async function blobSizes(version: Version, files: readonly SourceFile[], signal: AbortSignal): Promise<ReadonlyMap<string, number>> {
  const input = Array.from(new Set(files.map(({ oid }) => oid)), (oid) => `${oid}\n`).join("");
  const flags = ["--buffer", "--batch-check=%(objectsize) %(objectname)"];
  const sizes = new Map<string, number>();
  for await (const lines of readLines(version.output({ command: "cat-file", flags, input }, signal))) {
    for (const line of lines) {
      const [size, oid] = line.split(" ");
      if (oid !== undefined) sizes.set(oid, Number(size));
    }
  }
  return sizes;
}
