import { CodedError } from "../../base/index.ts";
import type { UserCommitFilesRequestHeader__Output } from "../../proto/gen/gitaly/UserCommitFilesRequestHeader.ts";
import { zeroOid } from "../../refs/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { checkObjectId } from "../object-id.ts";
import { localStart, type StartRepository } from "./start-repository.ts";

type Header = Pick<UserCommitFilesRequestHeader__Output, "branchName" | "force" | "startBranchName" | "startSha">;

/** Where a new commit begins. */
export interface StartOfCommit {
  /** Undefined for the first commit of a history. */
  readonly parent: string | undefined;
  /** The value that the branch must have. */
  readonly oldOid: string;
  /** False if only the other repository has the parent. */
  readonly isHere: boolean;
}

/**
 * Finds the parent of a commit in `start`, the repository that the request names for it, or in `base`, which gets the commit. Errors:
 * `invalid_argument`, `internal` if there is no such commit.
 */
export async function startOfCommit(
  header: Header,
  base: RepositoryVersion,
  start: StartRepository | undefined,
  signal: AbortSignal,
): Promise<StartOfCommit> {
  const parent = await findParent(header, base, start, signal);
  const tip = base.refs.get(refOf(header.branchName))?.oid;
  const zero = zeroOid(base.objectFormat);
  const isHere = !start || parent === undefined || (await base.describeObject(parent, {}, signal)) !== undefined;
  return { parent, oldOid: tip === undefined ? zero : header.force ? tip : (parent ?? zero), isHere };
}

async function findParent(
  { branchName, startBranchName, startSha }: Header,
  base: RepositoryVersion,
  start: StartRepository | undefined,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (startSha !== "") {
    checkObjectId(startSha, base.objectFormat);
    const oid = (await base.describeObject(startSha, { as: "commit" }, signal))?.oid ?? (await start?.findCommit(startSha));
    if (oid !== undefined) return oid;
    throw new CodedError("internal", "fetch missing commit: lookup parent commit: reference not found");
  }
  const repository = start ?? localStart(base, signal);
  if (!(await repository.hasBranches())) return undefined;
  const tip = await repository.branch((startBranchName.length > 0 ? startBranchName : branchName).toString("latin1"));
  // Without another start, a branch that does not exist gets a history of its own.
  if (tip === undefined && (start || startBranchName.length > 0)) {
    throw new CodedError("internal", "resolve parent commit: reference not found");
  }
  return tip;
}

function refOf(branch: Buffer): string {
  return `refs/heads/${branch.toString("latin1")}`;
}
