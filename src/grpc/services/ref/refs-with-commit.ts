import { CodedError, mapInSlices, toByteString } from "../../../base/index.ts";
import { refsContaining } from "../../../operations/read/index.ts";
import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import { listRefs } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { chunked } from "../chunked.ts";
import { checkObjectId } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";

interface Request {
  readonly repository: Repository__Output | null;
  readonly commitId: string;
  /** 0 means no limit. */
  readonly limit: number;
}

/** The short names of the refs below `prefix` that contain a commit, in groups that fit into one response. */
export async function* refsWithCommit(
  deps: Pick<ServicesDeps, "repositories" | "storageNames">,
  request: Request,
  prefix: "refs/heads/" | "refs/tags/",
  call: CallContext,
): AsyncGenerator<Buffer[]> {
  const name = targetRepository(request.repository, deps.storageNames);
  const { commitId, limit } = request;
  await using version = await openForRead(deps, name, call);
  checkObjectId(toByteString(commitId), version.objectFormat);
  const commit = await version.describeObject(commitId, { as: "commit" }, call.signal);
  if (!commit) throw new CodedError("not_found", "no such commit");
  const all = await listRefs(version.refs, [prefix]);
  const refs = await refsContaining(version, all, commit.oid, call.signal);
  const names = await mapInSlices(limit === 0 ? refs : refs.slice(0, limit), (ref) => Buffer.from(ref.name.slice(prefix.length), "latin1"));
  yield* chunked(names, ({ length }) => length + 8);
}
