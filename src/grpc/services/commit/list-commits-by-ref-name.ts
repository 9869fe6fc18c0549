import { readMailmap, readObjects } from "../../../operations/read/index.ts";
import type {
  _gitaly_ListCommitsByRefNameResponse_CommitForRef as CommitForRef,
  ListCommitsByRefNameResponse,
} from "../../../proto/gen/gitaly/ListCommitsByRefNameResponse.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitBytes } from "./commit-groups.ts";
import { parseCommit } from "./parse-commit.ts";

/** ListCommitsByRefName: the commits that refs point at, each with the name as requested. Missing ones are skipped. */
export function listCommitsByRefName(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListCommitsByRefName">, call: CallContext): AsyncGenerator<ListCommitsByRefNameResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const refNames = await byteStrings(
      request.refNames.filter(({ length }) => length > 0),
      checkRevision,
    );
    await using version = await openForRead(deps, name, call);
    const sizeOf = ({ commit, refName }: CommitForRef) => commitBytes(commit ?? {}) + (refName?.length ?? 0) + 8;
    for await (const commitRefs of chunkedAsync(commitsOf(version, refNames, call.signal), sizeOf)) yield { commitRefs };
  };
}

async function* commitsOf(version: RepositoryVersion, refNames: readonly string[], signal: AbortSignal): AsyncGenerator<CommitForRef> {
  const mailmap = await readMailmap(version, signal);
  for await (const { revision, object } of readObjects(version, refNames, { as: "commit" }, signal)) {
    if (object) yield { refName: Buffer.from(revision, "latin1"), commit: parseCommit(object.oid, object.content, { mailmap }) };
  }
}
