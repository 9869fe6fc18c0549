import type { UploadLfsObjectRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectRequest.ts";
import type { UploadLfsObjectResponse } from "../../../proto/gen/gitaly_gossip/v1/UploadLfsObjectResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

/** UploadLfsObject: verifies an LFS object and adds it to a repository. */
export function uploadLfsObject(deps: Pick<ServicesDeps, "lfs" | "storageNames" | "audit">) {
  return async (requests: AsyncIterable<UploadLfsObjectRequest__Output>, call: CallContext): Promise<UploadLfsObjectResponse> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    const object = { oid: checkLfsOid(first.oid), size: Number(first.size) };
    await deps.lfs().add(name, object, body, call.signal);
    deps.audit?.write({ access: "write", caller: call.caller, repository: name, details: { lfs_object: object.oid } });
    return {};
  };
}
