import { CodedError } from "../../../base/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { readTags } from "./read-tags.ts";

/** FindTag: one tag, with its message and its commit. */
export function findTag(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindTag">, call: CallContext): Promise<ResponseOf<"FindTag">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.tagName.length === 0) throw new CodedError("invalid_argument", "tag name is empty");
    const refName = `refs/tags/${request.tagName.toString("latin1")}`;
    await using version = await openForRead(deps, name, call);
    const ref = version.refs.get(refName);
    for await (const [tag] of readTags(version, ref ? [ref] : [], call.signal)) if (tag) return { tag };
    throw new DetailedError("not_found", "tag does not exist", {
      type: "gitaly.FindTagError",
      message: { tagNotFound: { referenceName: Buffer.from(refName, "latin1") } },
    });
  };
}
