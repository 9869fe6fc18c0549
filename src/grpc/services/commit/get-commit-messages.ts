import { CodedError } from "../../../base/index.ts";
import { objectHeaders, readObjects } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetCommitMessages: for each commit a message with its id as requested, then the full commit message in chunks. */
export function getCommitMessages(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetCommitMessages">, call: CallContext): AsyncGenerator<ResponseOf<"GetCommitMessages">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await byteStrings(request.commitIds, checkRevision);
    await using version = await openForRead(deps, name, call);
    let at = 0;
    for await (const { object } of readObjects(version, revisions, { as: "commit" }, call.signal)) {
      const commitId = request.commitIds[at++] as string;
      if (!object) throw new CodedError("failed_precondition", "a commit is missing", { commitId });
      yield { commitId };
      for (const message of splitBytes(Buffer.from(objectHeaders(object.content).message, "latin1"))) yield { message };
    }
  };
}
