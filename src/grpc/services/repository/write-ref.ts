import { type ByteString, CodedError } from "../../../base/index.ts";
import { checkRevision, isRefName } from "../../../refs/index.ts";
import { writeRef as write } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** WriteRef: updates a ref, or points HEAD at another branch. No hooks run. An all-zero new revision deletes the ref. */
export function writeRef(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"WriteRef">, call: CallContext): Promise<ResponseOf<"WriteRef">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const ref = parseRevision("ref", request.ref);
    const newRevision = parseRevision("revision", request.revision);
    const oldRevision = request.oldRevision.length === 0 ? undefined : parseRevision("old_revision", request.oldRevision);
    const repositories = deps.repositories();
    if (ref === "HEAD") await repositories.setHead(name, newRevision, call.signal, call.caller);
    else {
      if (!ref.startsWith("refs/")) throw new CodedError("invalid_argument", "ref has to be a full reference");
      if (!isRefName(ref)) throw new CodedError("invalid_argument", "ref is not a valid reference name");
      await write(repositories, name, { ref, newRevision, oldRevision }, call.signal, call.caller).catch(throwGitalyError);
    }
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

function parseRevision(field: string, value: Buffer): ByteString {
  const revision = value.toString("latin1");
  withErrorPrefix(`invalid ${field}`, () => checkRevision(revision));
  return revision;
}

function throwGitalyError(error: unknown): never {
  if (!CodedError.is(error, "not_found")) throw error;
  const referenceName = Buffer.from(String(error.fields["revision"]), "latin1");
  throw new DetailedError("not_found", error.message, { type: "gitaly.ReferenceNotFoundError", message: { referenceName } }, error.fields);
}
