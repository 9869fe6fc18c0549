import { createHash } from "node:crypto";
import { type ByteString, CodedError } from "../../../base/index.ts";
import { readLines, treeContent, treeOid } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readAll } from "../byte-stream.ts";
import { diffTree } from "./diff-tree.ts";

/** A tree; or a blob, with the path that it has in patches. */
export interface PatchSide {
  readonly oid: string;
  readonly path?: ByteString;
}

const fileMode = 0o100644;

/**
 * Git's patch id of the diff between two trees or two blobs. Whitespace is significant, and so are context lines with `withContext`. With
 * `asWhole`, it is Gitaly's SHA-256 of the whole patch instead. Errors: `failed_precondition` if the diff is empty, `git_failed`.
 */
export async function patchId(
  version: Pick<RepositoryVersion, "output" | "objectFormat">,
  sides: readonly [PatchSide, PatchSide],
  options: { readonly withContext: boolean; readonly asWhole?: boolean },
  signal: AbortSignal,
): Promise<string> {
  // A blob is compared as the only file of a tree.
  const trees = sides.flatMap(({ oid, path }) => (path === undefined ? [] : [treeContent([{ mode: fileMode, name: path, oid }])]));
  const wrapperOids = trees.map((content) => treeOid(content, version.objectFormat));
  const revisions = sides.map(({ oid, path }) => (path === undefined ? oid : (wrapperOids.shift() as string)));
  const flags = ["--patch", "--full-index", "--find-renames=50%", ...(options.withContext ? [] : ["--unified=0"])];
  const patch = diffTree(version, { flags, revisions, trees }, signal);
  const id = options.asWhole ? await wholeDiffHash(patch) : await gitPatchId(version, patch, signal);
  if (id === "") throw new CodedError("failed_precondition", "no difference between old and new revision");
  return id;
}

async function gitPatchId(
  version: Pick<RepositoryVersion, "output">,
  patch: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<string> {
  const output = await readAll(version.output({ command: "patch-id", flags: ["--verbatim"], input: patch }, signal));
  return output.toString("latin1").split(" ", 1)[0] ?? "";
}

/** Hashes all lines but hunk headers and blob ids, which change in a rebase. The ids of a binary file stand for its content. */
async function wholeDiffHash(patch: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash("sha256");
  let blobIds = "";
  let isEmpty = true;
  for await (const lines of readLines(patch)) {
    for (const line of lines) {
      isEmpty = false;
      if (line.startsWith("index ")) blobIds = (line.split(" ")[1] ?? "").replace("..", "");
      else if (!line.startsWith("@@ -")) hash.update(line.startsWith("Binary files") ? blobIds : `${line}\n`, "latin1");
    }
  }
  return isEmpty ? "" : hash.digest("hex");
}
