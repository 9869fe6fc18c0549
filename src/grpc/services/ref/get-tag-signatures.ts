import { listReachable, readObjects } from "../../../operations/read/index.ts";
import type { _gitaly_GetTagSignaturesResponse_TagSignature as TagSignature } from "../../../proto/gen/gitaly/GetTagSignaturesResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { checkListRevisions } from "../blob/check-list-revisions.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

const overheadBytes = 96;

/** GetTagSignatures: the annotated tags among a list of revisions, each split into its signature and the signed content. */
export function getTagSignatures(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetTagSignatures">, call: CallContext): AsyncGenerator<ResponseOf<"GetTagSignatures">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await checkListRevisions(request.tagRevisions);
    await using version = await openForRead(deps, name, call);
    const tagIds = (async function* () {
      for await (const { oid } of listReachable(version, revisions, { type: "tag" }, call.signal)) yield oid;
    })();
    const tags = (async function* () {
      for await (const { object } of readObjects(version, tagIds, {}, call.signal)) if (object) yield split(object.oid, object.content);
    })();
    const sizeOf = ({ signature, content }: TagSignature) => (signature?.length ?? 0) + (content?.length ?? 0) + overheadBytes;
    for await (const signatures of chunkedAsync(tags, sizeOf)) yield { signatures };
  };
}

/** The signature of a tag is the end of its message. */
function split(tagId: string, object: Uint8Array): TagSignature {
  const text = Buffer.from(object.buffer, object.byteOffset, object.byteLength);
  const start = text.indexOf("-----BEGIN");
  if (start <= 0) return { tagId, content: text };
  const end = text.at(-1) === 0x0a ? text.length - 1 : text.length;
  return { tagId, signature: text.subarray(start, end), content: text.subarray(0, start) };
}
