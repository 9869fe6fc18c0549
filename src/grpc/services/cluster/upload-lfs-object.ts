import type { UploadLfsObjectRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectRequest.ts";
import type { UploadLfsObjectResponse } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { nextMessage } from "../operation/next-message.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

/** UploadLfsObject: verifies an LFS object and adds it to a repository. */
export function uploadLfsObject(deps: Pick<ServicesDeps, "lfs" | "storageNames" | "audit">) {
  return async (requests: AsyncIterable<UploadLfsObjectRequest__Output>, call: CallContext): Promise<UploadLfsObjectResponse> => {
    const messages = requests[Symbol.asyncIterator]();
    const first = await nextMessage(messages);
    const name = targetRepository(first.repository, deps.storageNames);
    const object = { oid: checkLfsOid(first.oid), size: Number(first.size) };
    const content = async function* (): AsyncGenerator<Uint8Array> {
      yield first.data;
      for (let next = await messages.next(); !next.done; next = await messages.next()) yield next.value.data;
    };
    await deps.lfs.value.add(name, object, content(), call.signal);
    deps.audit?.write({ access: "write", caller: call.caller, repository: name, details: { lfs_object: object.oid } });
    return {};
  };
}
