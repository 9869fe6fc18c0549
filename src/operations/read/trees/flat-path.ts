import type { ByteString } from "../../../base/index.ts";
import { parseTree, typeOfMode } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { PathEntry } from "./path-entry.ts";

const maxDepth = 9;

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
