import { allOrAbort, type ByteString, CodedError } from "../../base/index.ts";
import { type LocalPack, type PackedRefTable, RefStack, type SymbolicRefs } from "../../refs/index.ts";
import { type UploadScope, uploadCommitGraph, uploadPack } from "../artifacts/artifacts.ts";
import { firstMissingArtifact } from "../artifacts/check-artifact.ts";
import { storeRefs } from "../artifacts/store-refs.ts";
import type { TableMerge } from "../artifacts/table-merge.ts";
import type { ChangeDeps, ChangeOptions } from "../commit/change-repository.ts";
import { LfsObjects } from "../lfs/lfs-objects.ts";
import { damageError } from "../records/damage-error.ts";
import { artifactsOf, type Generation } from "../records/generation.ts";
import { generationLimits } from "../records/generation-codec.ts";
import { artifactKey } from "../records/keys.ts";
import { layerOf } from "../records/labels.ts";
import { type Content, needsUpgrade } from "../records/successor.ts";
import { beginIncarnation } from "./begin-incarnation.ts";

export interface ForkRequest {
  readonly path: string;
  /** The generation that the fork starts from, with those of its packs and that commit-graph which the fork shares. */
  readonly source: Generation;
  readonly actor?: string;
  readonly expiresAtMs?: number;
  /** The full name of the ref that HEAD names. Default: as in the source. */
  readonly head?: ByteString;
  /** The fork's refs without symbolic ones. Default: those of the source. */
  readonly refs?: PackedRefTable;
  /** Default: those of the source. */
  readonly symbolicRefs?: SymbolicRefs;
  /** Packs with the objects that the shared packs lack. Default: none. */
  readonly packs?: readonly LocalPack[];
  /** A commit-graph in place of the source's. */
  readonly commitGraphFile?: string;
}

export interface ForkOptions extends ChangeOptions {
  readonly inlineRefTableBytes: number;
}

/**
 * Creates a repository in the pool of another one, whose artifacts it may then share. Errors: `repository_exists`; `conflict` if the source
 * has meanwhile replaced artifacts that the fork was to share: reread it and retry.
 */
export async function forkRepository(
  request: ForkRequest,
  options: ForkOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const { path, source, actor = "", expiresAtMs = 0 } = request;
  const { poolId, objectFormat, headChosen } = source;
  const { head = source.head, symbolicRefs = source.symbolicRefs } = request;
  // An unknown field may reference something that the fork needs.
  if (source.later) throw needsUpgrade(source);
  const ancestors = [source.repoId, ...source.ancestors];
  if (ancestors.length > generationLimits.ancestors) {
    throw new CodedError("limit_exceeded", "the repository is a fork of a fork too many times; fork one that is nearer to the first", {
      relativePath: source.path,
      limit: generationLimits.ancestors,
    });
  }
  const content = async (scope: UploadScope, limited: AbortSignal) => {
    // Read after the marker was written: a collector either sees the marker, or read the source before it dropped any of this.
    const newest = await deps.reader.newest(source.path, limited);
    checkSource(request, newest);
    await checkStored(request, deps, limited);
    await new LfsObjects(deps).inherit(source, scope.repoId, limited);
    return {
      head,
      headChosen: headChosen || head !== source.head,
      symbolicRefs,
      expiresAtMs,
      ancestors,
      ...(await ownContent(request, scope, options, deps, limited)),
    };
  };
  return await beginIncarnation({ path, kind: "fork", actor, objectFormat, poolId, content }, options, deps, signal);
}

function checkSource({ source, refs }: ForkRequest, newest: Generation | undefined): void {
  const fields = { relativePath: source.path };
  if (newest?.state !== "live" || newest.repoId !== source.repoId) {
    throw new CodedError("repository_not_found", "the repository to fork was removed", fields);
  }
  const present = new Set(artifactsOf(newest).map(({ name }) => name));
  const shared = artifactsOf({ ...source, refTables: refs ? [] : source.refTables });
  // The fork's own packs, if built before a prune, may hold what a purge has erased since.
  if (newest.pruneEpoch !== source.pruneEpoch || shared.some(({ name }) => !present.has(name))) {
    throw new CodedError("conflict", "the repository changed while it was forked; try again", fields, { retryAfterMs: 100 });
  }
}

/** The caller has seen the packs only in its cache. */
async function checkStored(request: ForkRequest, { store, reader }: ChangeDeps, signal: AbortSignal): Promise<void> {
  const { source } = request;
  const missing = await firstMissingArtifact(store, source, signal);
  if (!missing) return;
  // The source may have dropped the file meanwhile.
  checkSource(request, await reader.newest(source.path, signal));
  const fields = { relativePath: source.path, key: artifactKey(source.poolId, missing.name) };
  throw damageError("the store lost or truncated a file of the repository to fork", fields);
}

async function ownContent(
  { source, refs, packs: own = [], commitGraphFile: file }: ForkRequest,
  scope: UploadScope,
  options: ForkOptions,
  { store, refTables: tables }: ChangeDeps,
  signal: AbortSignal,
): Promise<Partial<Content>> {
  const upload = (merge: TableMerge) => tables.upload(scope, merge, signal);
  const stored =
    refs && (await storeRefs({ refTables: [] }, RefStack.of(refs, source.objectFormat), options.inlineRefTableBytes, upload, signal));
  const { refTables, inlineRefTable } = stored ?? source;
  const uploads = own.map((pack) => (limited: AbortSignal) => uploadPack(store, scope, pack, limited));
  const uploaded = await allOrAbort(uploads, signal);
  // Layers precede a shared base pack. Other packs follow it, where they count towards a full repack.
  const packs = [...uploaded.filter((pack) => layerOf(pack)), ...source.packs, ...uploaded.filter((pack) => !layerOf(pack))];
  const commitGraph = file === undefined ? source.commitGraph : await uploadCommitGraph(store, scope, { file, packs }, signal);
  return { refTables, inlineRefTable, packs, commitGraph };
}
