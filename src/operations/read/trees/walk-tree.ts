import type { ByteString } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { PathEntry } from "./path-entry.ts";

export interface WalkOptions {
  /** Whether to yield directories too, each before its entries. Default: only files and submodules. */
  readonly withTrees?: boolean;
  /** Only these files, and what is below these directories. Default: everything. */
  readonly paths?: readonly ByteString[];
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
