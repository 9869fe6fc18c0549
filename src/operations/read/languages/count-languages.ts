import { type ByteString, CodedError, nextSlice, Slices } from "../../../base/index.ts";
import { isSymbolicLink, readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { Attributes } from "../attributes/attributes.ts";
import { readBlob } from "../blobs/read-blob.ts";
import { mapAhead } from "../map-ahead.ts";
import { readAll } from "../read-all.ts";
import type { PathEntry } from "../trees/path-entry.ts";
import { isCounted } from "./counted-file.ts";
import { type Candidates, candidatesFor, chooseLanguage } from "./detect-language.ts";
import { type Language, type LanguageTable, languageTable } from "./language-table.ts";

type Version = Pick<RepositoryVersion, "output" | "readObject" | "describeObject">;

interface SourceFile {
  readonly oid: string;
  readonly language: Language | Candidates;
  /** Whether data and prose languages are included too. */
  readonly anyType: boolean;
}

/** How much of a file is read to detect its language. */
const readBytes = 16 * 1024;

/** For more files, a git process of their own finds the sizes faster than the pooled one. */
const maxPooledSizes = 100;

/** The bytes of some files by language. Errors: those of `RepositoryVersion.output` and `readObject`. */
export async function countLanguages(
  version: Version,
  batches: Iterable<readonly PathEntry[]> | AsyncIterable<readonly PathEntry[]>,
  attributes: Attributes,
  signal: AbortSignal,
): Promise<ReadonlyMap<Language, number>> {
  const table = await languageTable();
  const files: SourceFile[] = [];
  const slices = new Slices();
  for await (const entries of batches) {
    for (const entry of entries) {
      if (slices.isOver(2)) await nextSlice();
      const file = sourceFile(table, entry, await attributes.of(entry.path, signal));
      if (file) files.push(file);
    }
  }
  const sizeOf = await blobSizes(version, files, signal);
  const totals = new Map<Language, number>();
  const detect = async ({ oid, language, anyType }: SourceFile) => {
    const sizeBytes = sizeOf.get(oid);
    if (sizeBytes === undefined) throw new CodedError("corrupt", "a tree names a blob that git does not find", { oid });
    const found = "languages" in language ? await readLanguage(version, table, language, { oid, sizeBytes }, signal) : language;
    if (found && sizeBytes > 0 && (anyType || isCode(found))) totals.set(found, (totals.get(found) ?? 0) + sizeBytes);
  };
  for await (const _done of mapAhead(files, detect));
  return totals;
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
  if (files.length <= maxPooledSizes) {
    const blobs = await Promise.all(files.map(({ oid }) => version.describeObject(oid, {}, signal)));
    return new Map(blobs.flatMap((blob) => (blob ? [[blob.oid, blob.sizeBytes]] : [])));
  }
  const input = Array.from(new Set(files.map(({ oid }) => oid)), (oid) => `${oid}\n`).join("");
  const flags = ["--buffer", "--batch-check=%(objectsize) %(objectname)"];
  const sizes = new Map<string, number>();
  for await (const lines of readLines(version.output({ command: "cat-file", flags, input }, signal))) {
    for (const line of lines) {
      const [size, oid] = line.split(" ");
      if (oid !== undefined && oid !== "missing") sizes.set(oid, Number(size));
    }
  }
  return sizes;
}
