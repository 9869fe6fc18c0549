import { changedFiles, splitTypeChange } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkCompared, comparedTrees } from "./compared.ts";
import { fileBytes } from "./diff-messages.ts";

/** CommitDelta: the files that differ between two commits, without their content. */
export function commitDelta(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"CommitDelta">, call: CallContext): AsyncGenerator<ResponseOf<"CommitDelta">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkCompared(request);
    await using version = await openForRead(deps, name, call);
    const trees = await comparedTrees(request, version, call.signal);
    const paths = await byteStrings(request.paths);
    for await (const files of chunkedAsync(changedFiles(version, [trees], { renamedFrom: 50, paths }, call.signal), fileBytes)) {
      const deltas = files
        .flatMap((file) => splitTypeChange(file, version.objectFormat))
        .map((file) => ({
          fromPath: Buffer.from(file.oldPath, "latin1"),
          toPath: Buffer.from(file.path, "latin1"),
          fromId: file.oldOid,
          toId: file.oid,
          oldMode: file.oldMode,
          newMode: file.mode,
        }));
      yield { deltas };
    }
  };
}
