
export { type ConflictedFile, listConflicts, readMarkedFile } from "./conflicts/list-conflicts.ts";
export { resolveConflicts } from "./conflicts/resolve-conflicts.ts";
export { type Resolution, UnresolvedConflict } from "./conflicts/resolve-text.ts";
export { Draft } from "./draft.ts";
export { type CommitSource, commitFiles } from "./files/commit-files.ts";
export type { FileChange } from "./files/file-change.ts";
export { type FileProblem, FileRefused } from "./files/file-refused.ts";
export { type NewContent, NewContents } from "./files/new-contents.ts";
export { knownTips } from "./known-tips.ts";
export { authorOf } from "./merges/author-of.ts";
export { type CommitsToMerge, mergeCommits } from "./merges/merge-commits.ts";
export { MergeConflict } from "./merges/merge-conflict.ts";
export { type CommitToPick, pickCommit, revertCommit } from "./merges/pick-commit.ts";
export { RebaseConflict, rebaseCommits } from "./merges/rebase-commits.ts";
export { missingHistory } from "./missing-history.ts";
export { applyPatches, PatchRefused } from "./patches/apply-patches.ts";
export { type Signature, signatureLine } from "./signature.ts";
