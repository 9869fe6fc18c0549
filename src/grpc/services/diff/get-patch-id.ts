import { type ByteString, CodedError } from "../../../base/index.ts";
import { type PatchSide, patchId, splitRevisionPath } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetPatchID: the patch id of the diff between two revisions, or between two files as `REVISION:PATH`. Equal changes have equal ids. */
export function getPatchId(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"GetPatchID">, call: CallContext): Promise<ResponseOf<"GetPatchID">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = [request.oldRevision, request.newRevision].map((revision) => revision.toString("latin1"));
    if (revisions[0] === "") throw new CodedError("invalid_argument", "empty OldRevision");
    if (revisions[1] === "") throw new CodedError("invalid_argument", "empty NewRevision");
    for (const revision of revisions) checkRevision(splitRevisionPath(revision).revision);
    await using version = await openForRead(deps, name, call);
    const [from, to] = await Promise.all(revisions.map((revision) => findSide(version, revision, call.signal)));
    const options = { withContext: !request.contextFree, asWhole: request.wholeDiffHash };
    return { patchId: await patchId(version, [from as PatchSide, to as PatchSide], options, call.signal) };
  };
}

/** Errors: `failed_precondition` if there is no such tree or file. */
async function findSide(version: RepositoryVersion, text: ByteString, signal: AbortSignal): Promise<PatchSide> {
  const { revision, path = "" } = splitRevisionPath(text);
  const object = await version.describeObject(revision, { as: "tree", path }, signal);
  if (!object) throw new CodedError("failed_precondition", "there is no such revision to compare", { revision: text.slice(0, 200) });
  return { oid: object.oid, ...(object.type === "blob" ? { path } : {}) };
}
