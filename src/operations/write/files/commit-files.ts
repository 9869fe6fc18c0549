import { type ByteString, CodedError, type MemoryReservation, nextSlice, Slices } from "../../../base/index.ts";
import { type LargeObject, type NewObject, objectIdOf } from "../../../git/index.ts";
import { type PushRefOptions, pushRef, type RepositoryVersion, type RepositoryWrite } from "../../../repository/index.ts";
import { type ConversionOutput, FileConverter } from "../attributes/file-converter.ts";
import { checkSignature, type SignableParts, type Signature, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import { missingHistory } from "../missing-history.ts";
import { applyChange, cleanChange, emptyBlob, type FileChange } from "./file-change.ts";
import { TreeDraft } from "./tree-draft.ts";

/** Where a commit of another repository can be read: in that repository, or in a draft that has fetched it. */
export type CommitSource = RepositoryVersion | Draft;

/** A commit that changes files. */
export interface FilesCommit extends Pick<SignableParts, "signer">, Pick<PushRefOptions, "origin"> {
  /** The full name of the target branch. */
  readonly ref: ByteString;
  /** The value that the branch must have: zeros if it must not exist. */
  readonly oldOid: string;
  /** The commit whose files are changed. Undefined creates a root commit. */
  readonly parent: string | undefined;
  /** Where the parent is read from. Default: the repository itself. */
  readonly source?: CommitSource | undefined;
  /** Applied in order. */
  readonly changes: readonly FileChange[];
  /** If set, files are converted as their attributes demand. The parent must be in the repository then. Default: stored as they are. */
  readonly conversion?: ConversionOutput | undefined;
  readonly author: Signature;
  readonly committer: Signature;
  readonly message: Uint8Array;
  /** Gets the memory of the trees. */
  readonly memory?: MemoryReservation | undefined;
}

/** Of all paths together. Each costs a few lookups. */
const maxPathParts = 2_000_000;

/**
 * Makes a commit of changed files and moves a branch to it, as a push would. Only the trees of changed files are read and made anew. Returns the id
 * of the commit. Errors: `FileRefused`, `AttributeRefused`, `limit_exceeded`, those of `checkSignature`, `signedCommit` and `pushRef`.
 */
export async function commitFiles(write: RepositoryWrite, commit: FilesCommit, signal: AbortSignal): Promise<string> {
  const { parent, source, author, committer, message, signer, conversion, origin = "operation" } = commit;
  const { objectFormat } = write.base;
  const changes = await cleanChanges(commit.changes);
  const start = source ?? write.base;
  const draft = new TreeDraft(start, parent, commit.memory);
  const paths = changes.map(({ path }) => path);
  if ("readMany" in start) await draft.prefetch(start, paths, signal);
  for (const change of changes) await applyChange(draft, change, signal);
  checkSignature(committer);
  checkSignature(author);
  const contents = conversion
    ? await new FileConverter({ base: write.base, parent, tree: draft, changes }, conversion, signal).convertAll()
    : changes.flatMap((change) => ("content" in change && change.content ? [change.content] : []));
  const { oid: tree, trees } = await draft.finish(signal);
  const parents = parent === undefined ? [] : [parent];
  const newCommit = await signedCommit({ tree, parents, author, committer, message, signer }, objectFormat, signal);
  const newOid = objectIdOf(newCommit, objectFormat);
  const objects = new Map<string, NewObject | LargeObject>([...trees, [newOid, newCommit]]);
  for (const { oid, object } of contents) objects.set(oid, object);
  if (changes.some(({ kind }) => kind === "create directory")) objects.set(objectIdOf(emptyBlob, objectFormat), emptyBlob);
  const others = source && parent !== undefined ? missingHistory(source, write.base, [parent], new Set(objects.keys()), signal) : undefined;
  // Everything that the new trees reuse comes from the parent, which is connected because a ref points at it.
  const known = parent === undefined || parent === write.base.refs.get(commit.ref)?.oid ? "history" : undefined;
  await pushRef(write, { ref: commit.ref, oldOid: commit.oldOid, newOid }, [...objects.values()], signal, { others, known, origin });
  return newOid;
}

async function cleanChanges(given: readonly FileChange[]): Promise<readonly FileChange[]> {
  const changes: FileChange[] = [];
  const slices = new Slices();
  let allParts = 0;
  for (const change of given) {
    changes.push(cleanChange(change));
    const parts = change.path.split("/").length + (change.kind === "move" ? change.from.split("/").length : 0);
    allParts += parts;
    if (allParts > maxPathParts)
      throw new CodedError("limit_exceeded", `the paths of a commit may have at most ${maxPathParts} components together`);
    if (slices.isOver(1 + (parts >> 2))) await nextSlice();
  }
  return changes;
}
