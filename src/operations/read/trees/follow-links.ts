import type { ByteString } from "../../../base/index.ts";
import { isSymbolicLink, type TreeEntry } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { TreeEntryFinder } from "./tree-entry-finder.ts";

/** Bounds cycles and long chains of links. */
const maxLookups = 100;
/** `PATH_MAX` on Linux. */
const maxPathBytes = 4096;

/**
 * Finds the entry that `path` names in a checkout of the commit, through symbolic links to files and directories. Undefined if a link is
 * dangling, cyclic or leaves the repository. Errors: those of `RepositoryVersion.readObject`.
 */
export async function followLinks(
  version: Pick<RepositoryVersion, "readObject" | "describeObject">,
  commitOid: string,
  path: ByteString,
  signal: AbortSignal,
): Promise<(TreeEntry & { readonly path: ByteString }) | undefined> {
  const finder = new TreeEntryFinder(version);
  const pending = path.split("/");
  const resolved: TreeEntry[] = [];
  const pathOf = (...more: readonly ByteString[]) => [...resolved.map(({ name }) => name), ...more].join("/");
  let lookups = 0;
  for (let name = pending.shift(); name !== undefined; name = pending.shift()) {
    if (name === "" || name === ".") continue;
    if (name === "..") {
      if (!resolved.pop()) return undefined;
      continue;
    }
    const entry = ++lookups > maxLookups ? undefined : await finder.find(commitOid, pathOf(name), signal);
    if (!entry) return undefined;
    if (isSymbolicLink(entry.mode)) {
      const target = await relativeTarget(version, entry, signal);
      if (target === undefined) return undefined;
      pending.unshift(...target.split("/"));
    } else resolved.push(entry);
  }
  const last = resolved.at(-1);
  return last && { ...last, path: pathOf() };
}

/** Undefined if the target is absolute, or no path. */
async function relativeTarget(
  version: Pick<RepositoryVersion, "readObject" | "describeObject">,
  { oid }: TreeEntry,
  signal: AbortSignal,
): Promise<ByteString | undefined> {
  const info = await version.describeObject(oid, {}, signal);
  const blob = info && info.sizeBytes <= maxPathBytes ? await version.readObject(oid, {}, signal) : undefined;
  const target = blob && Buffer.from(blob.content).toString("latin1");
  return target === undefined || /^\/|[\0\n]/.test(target) ? undefined : target;
}
