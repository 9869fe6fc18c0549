import { CodedError, toByteString } from "../../../base/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { blobMessages } from "../blob-messages.ts";
import { lineRangeOf, openLines } from "../open-lines.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetBlob: the first `limit` bytes of a blob, all of them if that is negative. If there is no such blob, one empty message. */
export function getBlob(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetBlob">, call: CallContext): AsyncGenerator<ResponseOf<"GetBlob">> {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.oid === "") throw new CodedError("invalid_argument", "empty Oid");
    const revision = toByteString(request.oid);
    checkRevision(revision);
    const range = lineRangeOf(request.lineRange);
    await using version = await openForRead(deps, name, call);
    const blob = await openLines(version, revision, { range, limitBytes: Number(request.limit) }, call.signal);
    if (blob?.type !== "blob") yield {};
    else yield* blobMessages({ oid: blob.oid, size: String(blob.sizeBytes) }, blob.chunks);
  };
}
