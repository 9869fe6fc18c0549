import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { repositoryInfo } from "./repository-info.ts";

/** GetRepository: reads the store directly, so the response is correct even if the catalog lags. */
export function getRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "view">) {
  return async (request: RequestOf<"GetRepository">, call: CallContext): Promise<ResponseOf<"GetRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    return {
      repository: repositoryInfo(await version.info(call.signal), deps.view().ring.replicas),
      symbolicRefs: Array.from(version.symbolicRefs, ([ref, target]) => ({
        name: Buffer.from(ref, "latin1"),
        target: Buffer.from(target, "latin1"),
      })),
      protectedBranches: version.protectedBranches.map((pattern) => Buffer.from(pattern, "latin1")),
    };
  };
}
