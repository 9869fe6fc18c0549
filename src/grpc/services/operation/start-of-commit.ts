import { CodedError } from "../../../base/index.ts";
import type { UserCommitFilesRequestHeader__Output } from "../../../proto/gen/gitaly/UserCommitFilesRequestHeader.ts";
import { zeroOid } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { checkObjectId } from "../object-id.ts";
import { localRevisions, type StartRevisions } from "./start-repository.ts";

type Header = Pick<UserCommitFilesRequestHeader__Output, "branchName" | "force" | "startBranchName" | "startSha">;

/** The parent of a new commit, and the branch's expected old value. */
export interface StartOfCommit {
  /** Undefined for a root commit. */
  readonly parent: string | undefined;
  /** The value that the branch must have. */
  readonly oldOid: string;
  /** False if only the other repository has the parent. */
  readonly isLocal: boolean;
}

/**
 * Resolves the parent of a new commit in `start`, the request's start repository, or in `base`, the target repository. Errors:
 * `invalid_argument`, `internal` if there is no such commit.
 */
export async function startOfCommit(
  header: Header,
  base: RepositoryVersion,
  start: StartRevisions | undefined,
  signal: AbortSignal,
): Promise<StartOfCommit> {
  const parent = await findParent(header, base, start, signal);
  const tip = base.refs.get(`refs/heads/${header.branchName.toString("latin1")}`)?.oid;
  const zero = zeroOid(base.objectFormat);
  const isLocal = !start || parent === undefined || (await base.describeObject(parent, {}, signal)) !== undefined;
  return { parent, oldOid: tip === undefined ? zero : header.force ? tip : (parent ?? zero), isLocal };
}

async function findParent(
  { branchName, startBranchName, startSha }: Header,
  base: RepositoryVersion,
  start: StartRevisions | undefined,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (startSha !== "") {
    checkObjectId(startSha, base.objectFormat);
    const oid = (await base.describeObject(startSha, { as: "commit" }, signal))?.oid ?? (await start?.findCommit(startSha));
    if (oid !== undefined) return oid;
    throw new CodedError("internal", "fetch missing commit: lookup parent commit: reference not found");
  }
  const repository = start ?? localRevisions(base, signal);
  if (!(await repository.hasBranches())) return undefined;
  const tip = await repository.branch((startBranchName.length > 0 ? startBranchName : branchName).toString("latin1"));
  // Without an explicit start, a branch that does not exist is created as an orphan branch.
  if (tip === undefined && (start || startBranchName.length > 0)) {
    throw new CodedError("internal", "resolve parent commit: reference not found");
  }
  return tip;
}
