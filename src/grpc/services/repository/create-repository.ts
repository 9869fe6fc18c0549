import { CodedError } from "../../../base/index.ts";
import type { ObjectFormat__Output } from "../../../proto/gen/gitaly/ObjectFormat.ts";
import type { ObjectFormat } from "../../../refs/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { branchHead } from "../branch-head.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { awaitCreation } from "../error-prefix.ts";
import { expiryOf } from "../expiry.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkReferenceBackend } from "./reference-backend.ts";

/** The decoder keeps numbers that the .proto file does not define, so the key may be a number. */
const objectFormats: Readonly<Partial<Record<ObjectFormat__Output | number, ObjectFormat>>> = {
  OBJECT_FORMAT_UNSPECIFIED: "sha1",
  OBJECT_FORMAT_SHA1: "sha1",
  OBJECT_FORMAT_SHA256: "sha256",
};

/**
 * CreateRepository: creates an empty repository. If the request names no default branch, the first push that brings
 * branches sets it.
 */
export function createRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"CreateRepository">, call: CallContext): Promise<ResponseOf<"CreateRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const head = branchHead(request.defaultBranch);
    const objectFormat = objectFormats[request.objectFormat];
    if (!objectFormat) throw new CodedError("invalid_argument", `unknown object format: "${request.objectFormat}"`);
    checkReferenceBackend(request.referenceBackend);
    const headChosen = request.defaultBranch.length > 0;
    const options = { objectFormat, head, headChosen, ...expiryOf(call, deps.clock) };
    await awaitCreation("repository", deps.repositories().create(name, options, call.signal, call.caller));
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
