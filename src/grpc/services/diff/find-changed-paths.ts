import { CodedError, runInSlices, type Steps, toByteString } from "../../../base/index.ts";
import { type ChangeStatus, type Comparison, changedFiles, type FileOfComparison, mapAhead } from "../../../operations/read/index.ts";
import type { ChangedPaths } from "../../../proto/gen/gitaly/ChangedPaths.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { fileBytes, statusNames } from "./diff-messages.ts";

/** FindChangedPaths: the files that differ between trees, or between commits and their parents. */
export function findChangedPaths(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindChangedPaths">, call: CallContext): AsyncGenerator<ResponseOf<"FindChangedPaths">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const requested = await runInSlices(requestedComparisons(request), call.signal);
    const statuses = statusesOf(request);
    await using version = await openForRead(deps, name, call);
    const comparisons: Comparison[] = [];
    for (const one of requested) comparisons.push(await resolveComparison(one, version, call.signal));
    const options = {
      renamedFrom: request.findRenames ? (30 as const) : undefined,
      statuses,
      onlyFromAllParents: request.mergeCommitDiffMode === "MERGE_COMMIT_DIFF_MODE_ALL_PARENTS",
    };
    const files = changedFiles(version, comparisons, options, call.signal);
    for await (const group of chunkedAsync(files, fileBytes)) yield { paths: group.map(toMessage) };
  };
}

/** A revision of a request, with its role for error messages. */
interface RequestedRevision {
  readonly revision: string;
  readonly role: "commit" | "commit parent" | "left tree" | "right tree";
}

type RequestedComparison =
  | { readonly trees: readonly [RequestedRevision, RequestedRevision] }
  | { readonly commits: readonly RequestedRevision[] };

/** Errors: `invalid_argument`. */
function* requestedComparisons({ commits, requests }: RequestOf<"FindChangedPaths">): Steps<readonly RequestedComparison[]> {
  if (commits.length > 0 && requests.length > 0) throw new CodedError("invalid_argument", "cannot specify both commits and requests");
  const requested: RequestedComparison[] = [];
  for (const revision of commits) {
    yield 1;
    requested.push({ commits: [{ revision, role: "commit" }] });
  }
  for (const { treeRequest, commitRequest } of requests) {
    yield 1;
    if (commitRequest) {
      const parents = commitRequest.parentCommitRevisions.map((revision) => ({ revision, role: "commit parent" }) as const);
      requested.push({ commits: [{ revision: commitRequest.commitRevision, role: "commit" }, ...parents] });
    } else if (treeRequest) {
      const left = { revision: treeRequest.leftTreeRevision, role: "left tree" } as const;
      requested.push({ trees: [left, { revision: treeRequest.rightTreeRevision, role: "right tree" }] });
    } else throw new CodedError("invalid_argument", "a request has neither commits nor trees");
  }
  for (const one of requested) {
    for (const { revision, role } of "trees" in one ? one.trees : one.commits) {
      yield 1;
      if (revision === "") throw new CodedError("invalid_argument", `resolving ${role}: revision cannot be empty`);
      checkRevision(revision);
    }
  }
  return requested;
}

/** Errors: `invalid_argument`. */
function statusesOf({ diffFilters }: RequestOf<"FindChangedPaths">): readonly ChangeStatus[] {
  const wanted = new Set<string | number>(diffFilters.map((filter) => String(filter).replace(/^DIFF_STATUS_/, "")));
  const statuses = (Object.keys(statusNames) as ChangeStatus[]).filter((status) => wanted.delete(statusNames[status]));
  if (wanted.size > 0) throw new CodedError("invalid_argument", "invalid diff filter requested");
  return statuses;
}

/** Errors: `not_found` if a revision names nothing of its type. */
async function resolveComparison(requested: RequestedComparison, version: RepositoryVersion, signal: AbortSignal): Promise<Comparison> {
  const oidOf = async ({ revision, role }: RequestedRevision): Promise<string> => {
    const as = role.endsWith("tree") ? "tree" : "commit";
    const object = await version.describeObject(toByteString(revision), { as }, signal);
    if (!object) throw new CodedError("not_found", `resolving ${role}: revision can not be found: ${quoted(toByteString(revision))}`);
    return object.oid;
  };
  if ("trees" in requested) return { oldTree: await oidOf(requested.trees[0]), newTree: await oidOf(requested.trees[1]) };
  const oids: string[] = [];
  for await (const oid of mapAhead(requested.commits, oidOf)) oids.push(oid);
  const [commit = "", ...parents] = oids;
  return { commit, parents };
}

function toMessage(file: FileOfComparison): ChangedPaths {
  const isMoved = file.status === "R" || file.status === "C";
  return {
    path: Buffer.from(file.path, "latin1"),
    status: statusNames[file.status],
    oldMode: file.oldMode,
    newMode: file.mode,
    oldBlobId: file.oldOid,
    newBlobId: file.oid,
    ...(isMoved ? { oldPath: Buffer.from(file.oldPath, "latin1") } : {}),
    commitId: file.commit ?? "",
  };
}
