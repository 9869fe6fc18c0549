import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

/** UploadLfsObject: verifies an LFS object and adds it to a repository. */
export function uploadLfsObject(deps: Pick<ServicesDeps, "lfs" | "storageNames" | "audit">) {
  return async (requests: AsyncIterable<RequestOf<"UploadLfsObject">>, call: CallContext): Promise<ResponseOf<"UploadLfsObject">> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    const object = { oid: checkLfsOid(first.oid), size: Number(first.size) };
    await deps.lfs().add(name, object, body, call.signal);
    deps.audit?.write({ access: "write", caller: call.caller, repository: name, details: { lfs_object: object.oid } });
    return {};
  };
}
