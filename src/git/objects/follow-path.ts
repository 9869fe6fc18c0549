import { type ByteString, CodedError } from "../../base/index.ts";
import type { Catfile } from "./catfile.ts";
import { findTreeEntry, typeOfMode } from "./parse-tree.ts";

/** Larger trees are refused. */
const maxTreeBytes = 64 * 1024 * 1024;

/**
 * Follows `path` from the tree `root` and returns the id of its entry. Undefined if there is none, or for a submodule. Errors: `corrupt` if
 * a tree references a missing object, `limit_exceeded`.
 */
export async function followPath(catfile: Catfile, root: string, path: ByteString, signal: AbortSignal): Promise<string | undefined> {
  let oid = (await catfile.info(root, signal))?.oid;
  for (const name of path.split("/")) {
    const info = oid === undefined ? undefined : await catfile.info(oid, signal);
    if (info?.type !== "tree") return undefined;
    if (info.sizeBytes > maxTreeBytes) throw new CodedError("limit_exceeded", "tree is too large", { oid: info.oid });
    const tree = await catfile.contents(info.oid, signal);
    const entry = tree && findTreeEntry(tree.content, info.oid.length, name);
    if (!entry || typeOfMode(entry.mode) === "commit") return undefined;
    oid = entry.oid;
    if (!(await catfile.info(oid, signal))) {
      throw new CodedError("corrupt", "git does not find an object that a tree names", { oid });
    }
  }
  return oid;
}
