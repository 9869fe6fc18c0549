import { treeContent } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { readDiffTree } from "./diff-tree.ts";
import { emptyPatch, type Patch, PatchReader } from "./patch-reader.ts";

/** Diffs two texts that are not in the repository. A patch of `limitBytes` or more has no content. Errors: `git_failed`. */
export async function textDiff(
  version: Pick<RepositoryVersion, "output" | "createDraft">,
  texts: readonly [before: string, after: string],
  limitBytes: number,
  signal: AbortSignal,
): Promise<Patch> {
  await using draft = await version.createDraft();
  const revisions: string[] = [];
  for (const text of texts) {
    const oid = await draft.add({ type: "blob", content: Buffer.from(text) });
    revisions.push(await draft.add({ type: "tree", content: treeContent([{ mode: 0o100644, name: "text", oid }]) }));
  }
  const read = async function* (stream: ByteStream): AsyncGenerator<Patch> {
    const patches = new PatchReader(stream);
    if ((await patches.header()) !== undefined) yield await patches.read(limitBytes);
  };
  let patch = emptyPatch;
  for await (const found of readDiffTree(version, { flags: ["--patch"], revisions, draft }, read, signal)) patch = found;
  return patch;
}
