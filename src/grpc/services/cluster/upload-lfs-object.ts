import { CodedError } from "../../../base/index.ts";
import type { UploadLfsObjectRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectRequest.ts";
import type { UploadLfsObjectResponse } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

/** UploadLfsObject: verifies an LFS object and adds it to a repository. */
export function uploadLfsObject(deps: Pick<ServicesDeps, "lfs" | "storageNames" | "audit">) {
  return async (requests: AsyncIterable<UploadLfsObjectRequest__Output>, call: CallContext): Promise<UploadLfsObjectResponse> => {
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    if (first.done) throw new CodedError("invalid_argument", "the request stream is empty");
    const name = targetRepository(first.value.repository, deps.storageNames);
    const object = { oid: checkLfsOid(first.value.oid), size: Number(first.value.size) };
    const content = async function* (): AsyncGenerator<Uint8Array> {
      for (let next: IteratorResult<UploadLfsObjectRequest__Output> = first; !next.done; next = await messages.next())
        yield next.value.data;
    };
    await deps.lfs.value.add(name, object, content(), call.signal);
    deps.audit?.write({ access: "write", caller: call.caller, repository: name, details: { lfs_object: object.oid } });
    return {};
  };
}
