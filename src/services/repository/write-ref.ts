import { type ByteString, CodedError } from "../../base/index.ts";
import type { WriteRefRequest__Output } from "../../proto/gen/gitaly/WriteRefRequest.ts";
import type { WriteRefResponse } from "../../proto/gen/gitaly/WriteRefResponse.ts";
import { checkRevision, isRefName } from "../../refs/index.ts";
import { writeRef as write } from "../../repository/index.ts";
import { type CallContext, DetailedError, targetRepository } from "../../rpc/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** WriteRef: gives a ref another value, or HEAD another branch. No hooks run. Zeros as the new revision delete the ref. */
export function writeRef(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: WriteRefRequest__Output, call: CallContext): Promise<WriteRefResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const ref = checked("ref", request.ref);
    const newRevision = checked("revision", request.revision);
    const oldRevision = request.oldRevision.length === 0 ? undefined : checked("old_revision", request.oldRevision);
    const repositories = deps.repositories.value;
    if (ref === "HEAD") await repositories.setHead(name, newRevision, call.signal, call.caller);
    else {
      if (!ref.startsWith("refs/")) throw new CodedError("invalid_argument", "ref has to be a full reference");
      if (!isRefName(ref)) throw new CodedError("invalid_argument", "ref is not a valid reference name");
      await write(repositories, name, { ref, newRevision, oldRevision }, call.signal, call.caller).catch(explain);
    }
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

function checked(field: string, value: Buffer): ByteString {
  const revision = value.toString("latin1");
  try {
    checkRevision(revision);
  } catch (error) {
    if (!CodedError.is(error, "invalid_argument")) throw error;
    throw new CodedError("invalid_argument", `invalid ${field}: ${error.message}`, error.fields);
  }
  return revision;
}

function explain(error: unknown): never {
  if (!CodedError.is(error, "not_found")) throw error;
  const referenceName = Buffer.from(String(error.fields["revision"]), "latin1");
  throw new DetailedError("not_found", error.message, { type: "gitaly.ReferenceNotFoundError", message: { referenceName } }, error.fields);
}
