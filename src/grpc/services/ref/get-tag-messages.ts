import { CodedError } from "../../../base/index.ts";
import { objectHeaders, readObjects } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetTagMessages: for each annotated tag a message with its id, followed by the full text in chunks. */
export function getTagMessages(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetTagMessages">, call: CallContext): AsyncGenerator<ResponseOf<"GetTagMessages">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const tagIds = await byteStrings(request.tagIds, checkRevision);
    await using version = await openForRead(deps, name, call);
    for await (const { revision: tagId, object } of readObjects(version, tagIds, {}, call.signal)) {
      if (object?.type !== "tag") throw new CodedError("not_found", "no annotated tag has this id", { tagId });
      yield { tagId };
      for (const message of splitBytes(Buffer.from(objectHeaders(object.content).message, "latin1"))) yield { message };
    }
  };
}
