import { snapshotArchive } from "../../../operations/read/index.ts";
import type { GetSnapshotRequest__Output } from "../../../proto/gen/gitaly/GetSnapshotRequest.ts";
import type { GetSnapshotResponse } from "../../../proto/gen/gitaly/GetSnapshotResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";

/** GetSnapshot: the repository's own files as a tar archive. */
export function getSnapshot(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async function* (request: GetSnapshotRequest__Output, call: CallContext): AsyncGenerator<GetSnapshotResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const modifiedSeconds = deps.clock.now() / 1000;
    yield* dataMessages(snapshotArchive(version, modifiedSeconds, call.signal));
  };
}
