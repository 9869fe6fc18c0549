import type { Operation } from "./operation.ts";
import { listCommits, readCommit } from "./reads/commits.ts";
import { compare, diff } from "./reads/compare.ts";
import { findFiles } from "./reads/files.ts";
import { readFile } from "./reads/raw.ts";
import { listTree } from "./reads/tree.ts";
import { branchOperations } from "./refs/branches.ts";
import { tagOperations } from "./refs/tags.ts";
import { createCommit } from "./writes/create-commit.ts";
import { mergeBranch } from "./writes/merge-branch.ts";

/** All operations, in the order of the OpenAPI document. */
export const operations: readonly Operation[] = [
  ...[listTree, findFiles, readFile],
  ...[listCommits, readCommit, compare, diff],
  ...[createCommit, mergeBranch],
  ...branchOperations,
  ...tagOperations,
];
