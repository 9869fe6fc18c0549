import { AttributeLookup } from "../../read/index.ts";
import { isRegularFile } from "../files/file-mode.ts";
import type { TreeDraft } from "../files/tree-draft.ts";

/** The attributes of the files in a tree, including its pending changes. As in a work tree, a symlinked `.gitattributes` is ignored. */
export function treeAttributes(
  tree: TreeDraft,
  readBlob: (oid: string, signal: AbortSignal) => Promise<Uint8Array | undefined>,
): AttributeLookup {
  return new AttributeLookup(async (path, signal) => {
    const entry = await tree.find(path, signal);
    if (entry?.oid === undefined || !isRegularFile(entry.mode)) return undefined;
    return await readBlob(entry.oid, signal);
  });
}
