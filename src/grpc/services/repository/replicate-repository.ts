import { CodedError, type RepositoryName } from "../../../base/index.ts";
import { readHookArchive } from "../../../operations/read/index.ts";
import { allPointers } from "../../../operations/write/index.ts";
import { contentOf, replicate } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { remoteName } from "../other-storage.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Deps = Pick<ServicesDeps, "repositories" | "openStorage" | "clock" | "storageNames" | "lfs">;

/** ReplicateRepository: makes a repository a copy of one in another storage, whose server the metadata `gitaly-servers` names. */
export function replicateRepository(deps: Deps) {
  return async (request: RequestOf<"ReplicateRepository">, call: CallContext): Promise<ResponseOf<"ReplicateRepository">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    if (!request.source) throw new CodedError("invalid_argument", "source repository cannot be empty");
    if (request.source.storageName === name.storageName)
      throw new CodedError("invalid_argument", "repository and source have the same storage");
    const source = remoteName(call, request.source);
    if (!source) throw new CodedError("invalid_argument", "metadata gitaly-servers does not name the source's storage");
    await using other = deps.openStorage(source);
    const info = await other.describe(signal);
    if (!info) throw new CodedError("not_found", "invalid source repository");
    const hooks = await readHookArchive(other.customHooks(signal));
    const bundle = await other.bundle(undefined, signal);
    const target = { repositories: deps.repositories(), name, caller: programCallerOf(call, request.repository) };
    await replicate(target, { ...info, ...contentOf(bundle), hooks }, signal);
    await copyLfsObjects(deps, { storageName: source.storageName, relativePath: source.relativePath }, name, signal);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

/** Copies the LFS objects of the replica's history if the source is on this node. Gitaly's API does not serve those of another server. */
async function copyLfsObjects(deps: Deps, source: RepositoryName, target: RepositoryName, signal: AbortSignal): Promise<void> {
  const repositories = deps.repositories();
  if (!deps.storageNames.includes(source.storageName) || !(await repositories.exists(source, signal))) return;
  await using version = await repositories.open(target, signal);
  await deps.lfs().copy(source, target, allPointers(version, signal), signal);
}
