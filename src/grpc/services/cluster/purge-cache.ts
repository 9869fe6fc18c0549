import { checkRelativePath } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** PurgeCache: this node's part of a purge. */
export function purgeCache(deps: Pick<ServicesDeps, "repositories" | "node">) {
  return async ({ relativePath }: RequestOf<"PurgeCache">, call: CallContext): Promise<ResponseOf<"PurgeCache">> => {
    checkRelativePath(relativePath);
    await generationsOf(deps).purgeCache(relativePath, call.signal);
    return { node: deps.node.name };
  };
}
