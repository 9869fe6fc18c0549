import { readBlob } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetInfoAttributes: the `.gitattributes` file of HEAD, or one empty message. */
export function getInfoAttributes(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetInfoAttributes">, call: CallContext): AsyncGenerator<ResponseOf<"GetInfoAttributes">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const file = await version.describeObject("HEAD", { path: ".gitattributes" }, call.signal);
    if (file?.type !== "blob" || file.sizeBytes === 0) return yield {};
    for await (const chunk of readBlob(version, file, file.sizeBytes, call.signal)) {
      for (const attributes of splitBytes(chunk)) yield { attributes };
    }
  };
}
