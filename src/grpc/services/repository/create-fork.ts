import { CodedError, type RepositoryName } from "../../../base/index.ts";
import { contentOf, createReplica, type ForkOptions } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { awaitCreation } from "../error-prefix.ts";
import { expiryOf } from "../expiry.ts";
import { foreignName, type RemoteName } from "../other-storage.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "openStorage">;

/** CreateFork: creates a repository with the branches and tags of another one, which may be on a server in `gitaly-servers`. */
export function createFork(deps: Deps) {
  return async (request: RequestOf<"CreateFork">, call: CallContext): Promise<ResponseOf<"CreateFork">> => {
    const target = targetRepository(request.repository, deps.storageNames);
    if (!request.sourceRepository) throw new CodedError("invalid_argument", "source_repository is not set");
    const foreign = foreignName(call, request.sourceRepository, deps.storageNames);
    const source = foreign ?? targetRepository(request.sourceRepository, deps.storageNames);
    const branch = request.revision.toString("latin1");
    if (branch !== "" && !branch.startsWith("refs/heads/")) {
      throw new CodedError("invalid_argument", "creating fork: reference is not a branch; name one as refs/heads/NAME", {
        revision: branch.slice(0, 200),
      });
    }
    const options = { ...(branch === "" ? {} : { branch }), ...expiryOf(call, deps.clock) };
    const forking = foreign
      ? forkRemote(deps, { source: foreign, target, options }, call)
      : deps.repositories().fork(source, target, options, call.signal, call.caller);
    await awaitCreation("fork", forking).catch((error: unknown) => {
      if (!CodedError.is(error, "repository_not_found")) throw error;
      // The caller named two repositories.
      throw new CodedError("repository_not_found", "the repository to fork was not found", { relativePath: source.relativePath });
    });
    await new CallerConsistency(deps, call).changed(target);
    return {};
  };
}

async function forkRemote(
  deps: Deps,
  { source, target, options }: { readonly source: RemoteName; readonly target: RepositoryName; readonly options: ForkOptions },
  call: CallContext,
): Promise<void> {
  const { signal } = call;
  const { branch, ...lifetime } = options;
  await using other = deps.openStorage(source);
  const info = await other.describe(signal);
  if (!info) throw new CodedError("repository_not_found", "repository not found");
  const refs = (await other.branchesAndTags(signal)).filter((ref) => branch === undefined || ref === branch);
  if (branch !== undefined && refs.length === 0)
    throw new CodedError("not_found", "the repository to fork has no such branch", { ref: branch });
  const bundle = refs.length === 0 ? undefined : await other.bundle(refs, signal);
  if (refs.length > 0 && !bundle) throw new CodedError("conflict", "the branches and tags of the source changed during the fork");
  const wanted = new Set(refs);
  const content = contentOf(bundle && { ...bundle, refs: new Map([...bundle.refs].filter(([ref]) => wanted.has(ref))) });
  const replica = { ...info, ...content, ...lifetime, head: branch ?? info.head, hooks: [] };
  await createReplica({ repositories: deps.repositories(), name: target, caller: call.caller }, replica, signal);
}
