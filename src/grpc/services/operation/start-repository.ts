import { type ByteString, CodedError, type RepositoryName } from "../../../base/index.ts";
import { type CommitSource, type Draft, knownTips, newPointers } from "../../../operations/write/index.ts";
import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import { isRefName } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { findCommit } from "../find-commit.ts";
import { hasBranches } from "../has-branches.ts";
import { foreignName, type RemoteRepository } from "../other-storage.ts";
import type { ServicesDeps } from "../services-deps.ts";

export type StartDeps = Pick<ServicesDeps, "repositories" | "storageNames" | "openStorage" | "lfs">;

/** The revisions among which an RPC finds its start commit. The methods are aborted with the call. */
export interface StartRevisions {
  hasBranches(): Promise<boolean>;
  /** The commit of a branch, by its short name. */
  branch(name: ByteString): Promise<string | undefined>;
  /** Undefined if the revision names no commit. */
  findCommit(revision: ByteString): Promise<string | undefined>;
}

/** Another repository that has an RPC's start commit. */
export interface StartRepository extends StartRevisions {
  /** Adds a commit with its history to a draft, unless the draft's repository has it. */
  fetch(oid: string, into: Draft): Promise<void>;
  /** Returns where a commit and its history can be read. Fetches them only from another server. */
  sourceOf(oid: string, scratch: Draft): Promise<CommitSource>;
}

/**
 * Opens a repository of this node, or one on a server that the metadata `gitaly-servers` names. A commit that `target` takes from a
 * repository of this node brings its LFS objects along. Errors: `invalid_argument`, `repository_not_found`.
 */
export async function openStart(
  deps: StartDeps,
  repository: Repository__Output,
  target: RepositoryName,
  call: CallContext,
): Promise<StartRepository & AsyncDisposable> {
  const foreign = foreignName(call, repository, deps.storageNames);
  if (foreign) {
    const remote = deps.openStorage(foreign);
    return { ...remoteStart(remote, call.signal), [Symbol.asyncDispose]: async () => await remote[Symbol.asyncDispose]() };
  }
  const { signal } = call;
  const source = targetRepository(repository, deps.storageNames);
  const version = await deps.repositories().open(source, signal);
  const copyLfsObjects = (oid: string, { base }: Draft) => deps.lfs().copy(source, target, newPointers(version, base, oid, signal), signal);
  return {
    ...localRevisions(version, signal),
    fetch: async (oid, into) => {
      await into.fetch(version, oid, signal);
      await copyLfsObjects(oid, into);
    },
    sourceOf: async (oid, scratch) => {
      await copyLfsObjects(oid, scratch);
      return version;
    },
    [Symbol.asyncDispose]: async () => await version[Symbol.asyncDispose](),
  };
}

/** Resolves the revisions of an open version. */
export function localRevisions(version: RepositoryVersion, signal: AbortSignal): StartRevisions {
  return {
    hasBranches: async () => hasBranches(version),
    branch: async (name) => version.refs.get(`refs/heads/${name}`)?.oid,
    findCommit: (revision) => findCommit(version, revision, signal),
  };
}

function remoteStart(remote: RemoteRepository, signal: AbortSignal): StartRepository {
  const fetch = async (oid: string, into: Draft): Promise<void> => {
    if (await into.base.describeObject(oid, {}, signal)) return;
    // Gitaly serves fetches only through sidechannels, and a bundle needs a ref.
    const ref = await remote.refWith(oid, signal);
    const patterns = ref === undefined ? undefined : [ref, ...Array.from(knownTips(into.base), (tip) => `^${tip}`)];
    const bundle = await remote.bundle(patterns, signal);
    if (bundle && bundle.objectFormat !== into.objectFormat)
      throw new CodedError("failed_precondition", "the source has another object format");
    if (bundle) await into.addPack(bundle.pack, signal);
    if (!(await into.readCommit(oid, signal)))
      throw new CodedError("conflict", "no ref of the source repository reaches the commit", { oid });
  };
  return {
    hasBranches: () => remote.hasBranches(signal),
    branch: async (name) => (isRefName(`refs/heads/${name}`) ? await remote.findCommit(`refs/heads/${name}`, signal) : undefined),
    findCommit: (revision) => remote.findCommit(revision, signal),
    fetch,
    sourceOf: async (oid, scratch) => {
      await fetch(oid, scratch);
      return scratch;
    },
  };
}
