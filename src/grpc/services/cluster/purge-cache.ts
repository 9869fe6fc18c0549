import { checkRelativePath } from "../../../base/index.ts";
import type { PurgeCacheRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/PurgeCacheRequest.ts";
import type { PurgeCacheResponse } from "../../../proto/gen/gitaly_gossip/v1/PurgeCacheResponse.ts";
import type { CallContext } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** PurgeCache: this node's part of a purge. */
export function purgeCache(deps: Pick<ServicesDeps, "repositories" | "node">) {
  return async ({ relativePath }: PurgeCacheRequest__Output, call: CallContext): Promise<PurgeCacheResponse> => {
    checkRelativePath(relativePath);
    await generationsOf(deps).purgeCache(relativePath, call.signal);
    return { node: deps.node.name };
  };
}
