import { formatPatch } from "../../../operations/read/index.ts";
import type { RawPatchRequest__Output } from "../../../proto/gen/gitaly/RawPatchRequest.ts";
import type { RawPatchResponse } from "../../../proto/gen/gitaly/RawPatchResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";
import { checkCompared, comparedObject } from "./compared.ts";

/** RawPatch: the commits in `left..right`, as mails for `git am`. */
export function rawPatch(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RawPatchRequest__Output, call: CallContext): AsyncGenerator<RawPatchResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkCompared(request);
    await using version = await openForRead(deps, name, call);
    const commits = {
      oldCommit: await comparedObject(request.leftCommitId, "commit", version, call.signal),
      newCommit: await comparedObject(request.rightCommitId, "commit", version, call.signal),
    };
    yield* dataMessages(formatPatch(version, commits, call.signal));
  };
}
