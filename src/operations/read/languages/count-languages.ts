import { type ByteString, CodedError, nextSlice, Slices } from "../../../base/index.ts";
import { isSymbolicLink, readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { Attributes } from "../attributes/attributes.ts";
import { readBlob } from "../blobs/read-blob.ts";
import { readAll } from "../byte-stream.ts";
import { mapAhead } from "../map-ahead.ts";
import type { PathEntry } from "../trees/path-entry.ts";
import { type Candidates, candidatesFor, chooseLanguage } from "./detect-language.ts";
import { type Language, type LanguageTable, languageTable } from "./language-table.ts";

const vendored = [
  /(?:^|\/)(?:node_modules|bower_components|vendors?|third[-_]?party|3rd[-_]?party|extern(?:al)?|Godeps|Carthage|Pods|\.yarn|\.pnp)\//,
  /^(?:deps|dependencies|Dependencies)\/|(?:^|\/)(?:dist|cache|testdata|fixtures)\//,
  /\.min\.(?:js|css)$|(?:^|\/)(?:jquery|bootstrap|angular|react|modernizr|d3)[-.\d]*(?:\.min)?\.(?:js|css)$/,
  /(?:^|\/)(?:gradlew(?:\.bat)?|mvnw(?:\.cmd)?|configure|config\.(?:guess|sub)|ltmain\.sh|aclocal\.m4|libtool\.m4)$/,
];

const documentation = [
  /^(?:docs?|man|examples?|demos?|samples?)\//i,
  /(?:^|\/)(?:documentation|javadoc|groovydoc)\//i,
  /(?:^|\/)(?:README|CHANGE(?:S|LOG)?|CONTRIBUTING|COPYING|INSTALL|LICEN[CS]E|CITATION)(?:\.[^/]*)?$/i,
];

/** Generated files, by name. */
const generated = [
  /(?:^|\/)(?:package-lock\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-lock\.yaml|Cargo\.lock|composer\.lock|poetry\.lock|go\.sum|Gemfile\.lock)$/,
  /\.pb\.(?:go|cc|h)$|_pb2(?:_grpc)?\.py$|\.designer\.(?:cs|vb)$|\.g\.dart$|\.(?:js|css)\.map$/i,
];

const matchesAny = (patterns: readonly RegExp[], path: ByteString) => patterns.some((pattern) => pattern.test(path));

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

/** Whether a file is included in the language statistics. Its git `attributes` override the name patterns. */
function isCounted(path: ByteString, attributes: ReadonlyMap<ByteString, ByteString>): boolean {
  const is = (attribute: string, patterns: readonly RegExp[]) => {
    const state = attributes.get(attribute);
    return state === undefined ? matchesAny(patterns, path) : state !== "unset" && state !== "false";
  };
  return !is("linguist-vendored", vendored) && !is("linguist-documentation", documentation) && !is("linguist-generated", generated);
}
