import { type ByteString, CodedError, nextSlice, runInSlices, sortSteps } from "../../../base/index.ts";
import { parseTree, readLines, typeOfMode } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { PathEntry } from "./path-entry.ts";

const maxDepth = 9;

interface WalkOptions {
  /** Whether to yield directories too, each before its entries. Default: only files and submodules. */
  readonly withTrees?: boolean;
  /** Only these files, and what is below these directories. Default: everything. */
  readonly paths?: readonly ByteString[];
}

/** `trees first` leaves entries of one type in git's order; `by path` compares whole paths. */
export type TreeOrder = "git" | "trees first" | "by path" | "trees first, by path";

export interface ListTreeOptions {
  /** Whether to list subdirectories too. */
  readonly recursive: boolean;
  readonly order: TreeOrder;
}

/** The maximum number of entries that are buffered for sorting or pagination. */
const maxBufferedEntries = 1_000_000;
const entriesPerPart = 2048;
const typeRanks = { tree: 0, blob: 1, commit: 2 };
const comparators = {
  "trees first": byType,
  "by path": byPath,
  "trees first, by path": (a: PathEntry, b: PathEntry) => byType(a, b) || byPath(a, b),
};

/** Lists the tree `treeOid` in batches. Errors: `limit_exceeded` if it has too many entries to sort. */
export async function* listTree(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  treeOid: string,
  { recursive, order }: ListTreeOptions,
  signal: AbortSignal,
): AsyncGenerator<readonly PathEntry[]> {
  const batches = recursive ? walkTree(version, treeOid, { withTrees: true }, signal) : readTree(version, treeOid, signal);
  if (order === "git") yield* batches;
  else yield* inParts(await runInSlices(sortSteps(await allEntries(batches), comparators[order]), signal));
}

/** Collects the batches of a listing. Errors: `limit_exceeded`. */
export async function allEntries(batches: AsyncIterable<readonly PathEntry[]> | Iterable<readonly PathEntry[]>): Promise<PathEntry[]> {
  const all: PathEntry[] = [];
  for await (const batch of batches) {
    if (all.length + batch.length > maxBufferedEntries) {
      throw new CodedError("limit_exceeded", "the tree has too many entries to sort or cut into pages", { limit: maxBufferedEntries });
    }
    for (const entry of batch) all.push(entry);
  }
  return all;
}

async function* readTree(
  version: Pick<RepositoryVersion, "readObject">,
  treeOid: string,
  signal: AbortSignal,
): AsyncGenerator<PathEntry[]> {
  const tree = await version.readObject(treeOid, { as: "tree" }, signal);
  if (!tree) throw new CodedError("corrupt", "git does not find a tree", { oid: treeOid });
  for await (const part of inParts(parseTree(tree.content, tree.oid.length))) {
    yield part.map(({ name: path, mode, oid }) => ({ path, mode, type: typeOfMode(mode), oid }));
  }
}

/** Yields at least one part, and lets the event loop run between the parts. */
async function* inParts<T>(items: Iterable<T>): AsyncGenerator<T[]> {
  let part: T[] = [];
  for (const item of items) {
    if (part.length === entriesPerPart) {
      yield part;
      part = [];
      await nextSlice();
    }
    part.push(item);
  }
  yield part;
}

function byType(a: PathEntry, b: PathEntry): number {
  return typeRanks[a.type] - typeRanks[b.type];
}

function byPath(a: { readonly path: ByteString }, b: { readonly path: ByteString }): number {
  return a.path < b.path ? -1 : a.path > b.path ? 1 : 0;
}

/** The path of the first directory at or below `entry` that contains anything but a single directory. */
export async function flatPath(
  version: Pick<RepositoryVersion, "readObject">,
  { path, oid }: PathEntry,
  signal: AbortSignal,
): Promise<ByteString> {
  let flat = path;
  let next: string | undefined = oid;
  for (let step = 0; step < maxDepth && next !== undefined; step++) {
    const tree = await version.readObject(next, {}, signal);
    const [first, second] = tree ? parseTree(tree.content, tree.oid.length) : [];
    next = first && !second && typeOfMode(first.mode) === "tree" ? first.oid : undefined;
    if (first && next) flat += `/${first.name}`;
  }
  return flat;
}

/** Yields all entries below the tree `treeOid`, in git's order, in batches. Errors: those of `RepositoryVersion.output`. */
export async function* walkTree(
  version: Pick<RepositoryVersion, "output">,
  treeOid: string,
  { withTrees = false, paths }: WalkOptions,
  signal: AbortSignal,
): AsyncGenerator<readonly PathEntry[]> {
  const flags = ["-r", "-z", "--full-tree", ...(withTrees ? ["-t"] : [])];
  const output = version.output({ command: "ls-tree", flags, revisions: [treeOid], ...(paths && { paths }) }, signal);
  for await (const lines of readLines(output, "\0")) yield lines.map(parseLine);
}

/** For example `100644 blob OID\tPATH`. */
function parseLine(line: ByteString): PathEntry {
  const tab = line.indexOf("\t");
  const [mode = "", type, oid = ""] = line.slice(0, tab).split(" ");
  return { mode: Number.parseInt(mode, 8), type: type as PathEntry["type"], oid, path: line.slice(tab + 1) };
}
