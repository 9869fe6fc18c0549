import { CodedError } from "../../../base/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";

const formats = { sha1: "OBJECT_FORMAT_SHA1", sha256: "OBJECT_FORMAT_SHA256" } as const;

/** ObjectFormat: the hash function of the repository's object ids. */
export function objectFormat(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"ObjectFormat">, call: CallContext): Promise<ResponseOf<"ObjectFormat">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call).catch((error: unknown) => {
      // Other RPCs return FAILED_PRECONDITION here. This one returns the same error as Gitaly.
      if (!CodedError.is(error, "failed_precondition") || error.fields["objectFormat"] === undefined) throw error;
      throw new CodedError("internal", `detecting object hash: unknown object format: ${quoted(String(error.fields["objectFormat"]))}`);
    });
    return { format: formats[version.objectFormat] };
  };
}
