import { formatPatch } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";
import { checkCompared, comparedObject } from "./compared.ts";

/** RawPatch: the commits in `left..right`, as mails for `git am`. */
export function rawPatch(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"RawPatch">, call: CallContext): AsyncGenerator<ResponseOf<"RawPatch">> {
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
