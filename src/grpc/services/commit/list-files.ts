import { CodedError } from "../../../base/index.ts";
import { walkTree } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunked } from "../chunked.ts";
import { defaultBranch } from "../ref/default-branch.ts";
import type { ServicesDeps } from "../services-deps.ts";

const overheadBytes = 8;

/** ListFiles: the paths of all files of a revision, by default of the default branch. An unknown revision has one empty message. */
export function listFiles(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListFiles">, call: CallContext): AsyncGenerator<ResponseOf<"ListFiles">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const given = request.revision.toString("latin1");
    if (given !== "") checkRevision(given);
    await using version = await openForRead(deps, name, call);
    const revision = given || defaultBranch(version);
    if (revision === undefined) throw new CodedError("failed_precondition", "repository does not have a default branch");
    const tree = await version.describeObject(revision, { as: "tree" }, call.signal);
    if (!tree) {
      yield {};
      return;
    }
    for await (const entries of walkTree(version, tree.oid, {}, call.signal)) {
      const files = entries.filter(({ type }) => type === "blob").map(({ path }) => Buffer.from(path, "latin1"));
      for (const paths of chunked(files, (path) => path.length + overheadBytes)) yield { paths };
    }
  };
}
