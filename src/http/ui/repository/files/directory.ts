import { afterPollPhase, CodedError } from "../../../../base/index.ts";
import { parseTree, type TreeEntry, typeOfMode } from "../../../../git/index.ts";
import type { PathEntry } from "../../../../operations/read/index.ts";
import type { PageLocation } from "../repository-view.ts";

/** An entry of a directory. */
export type ListedEntry = TreeEntry & Pick<PathEntry, "type">;

/** A page of a directory. */
export interface ListedDirectory {
  /** Directories first. */
  readonly entries: readonly ListedEntry[];
  /** Across all pages. */
  readonly total: number;
  readonly readme: ListedEntry | undefined;
}

/** Yields to the event loop after this many entries. */
const entriesPerYield = 2000;

/** Reads the directory `treeOid`. Errors: `not_found`, those of `RepositoryVersion.readObject`. */
export async function listDirectory(
  { version }: PageLocation,
  treeOid: string,
  { start, count }: { readonly start: number; readonly count: number },
  signal: AbortSignal,
): Promise<ListedDirectory> {
  const tree = await version.readObject(treeOid, { as: "tree" }, signal);
  if (!tree) throw new CodedError("not_found", "the directory is missing in the repository");
  const directories: ListedEntry[] = [];
  const files: ListedEntry[] = [];
  let seen = 0;
  for (const entry of parseTree(tree.content, tree.oid.length)) {
    const type = typeOfMode(entry.mode);
    (type === "tree" ? directories : files).push({ ...entry, type });
    if (++seen % entriesPerYield === 0) await afterPollPhase();
  }
  const fromFiles = Math.max(0, start - directories.length);
  const entries = directories.slice(start, start + count);
  return {
    entries: [...entries, ...files.slice(fromFiles, fromFiles + count - entries.length)],
    total: directories.length + files.length,
    readme: start === 0 ? findReadme(files) : undefined,
  };
}

/** In order of preference. */
const readmeNames = [/^readme\.(?:md|markdown)$/i, /^readme$/i, /^readme\.(?:txt|rst|adoc|org)$/i];

function findReadme(files: readonly ListedEntry[]): ListedEntry | undefined {
  for (const pattern of readmeNames) {
    const found = files.find(({ name, type }) => type === "blob" && pattern.test(name));
    if (found) return found;
  }
  return undefined;
}
