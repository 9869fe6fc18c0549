import { streamRawDiff } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";
import { checkCompared, comparedTrees } from "./compared.ts";

/** RawDiff: the text that `git diff` shows for two commits. */
export function rawDiff(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"RawDiff">, call: CallContext): AsyncGenerator<ResponseOf<"RawDiff">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkCompared(request);
    await using version = await openForRead(deps, name, call);
    const trees = await comparedTrees(request, version, call.signal);
    yield* dataMessages(streamRawDiff(version, trees, call.signal));
  };
}
