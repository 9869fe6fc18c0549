import { snapshotArchive } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";

/** GetSnapshot: the repository's own files as a tar archive. */
export function getSnapshot(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async function* (request: RequestOf<"GetSnapshot">, call: CallContext): AsyncGenerator<ResponseOf<"GetSnapshot">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const modifiedSeconds = deps.clock.now() / 1000;
    yield* dataMessages(snapshotArchive(version, modifiedSeconds, call.signal));
  };
}
