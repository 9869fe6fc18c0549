import { allOrAbort, CodedError, randomHex } from "../../base/index.ts";
import { readStoreTime } from "../../objectstore/index.ts";
import type { LocalPack, RefStack } from "../../refs/index.ts";
import { type UploadScope, uploadPack } from "../artifacts/artifacts.ts";
import { firstMissingArtifact, hasDamageSince } from "../artifacts/check-artifact.ts";
import { storeRefs } from "../artifacts/store-refs.ts";
import type { ChangeDeps } from "../commit/change-repository.ts";
import { changeRepository } from "../commit/change-repository.ts";
import { basePastDamage } from "../commit/past-damage.ts";
import { LfsObjects } from "../lfs/lfs-objects.ts";
import { damageError, ifDamaged } from "../records/damage-error.ts";
import { formatOf } from "../records/formats.ts";
import type { Generation, Pack } from "../records/generation.ts";
import { artifactNames } from "../records/generation.ts";
import { generationLimits } from "../records/generation-codec.ts";
import { lastOfIncarnation } from "../records/incarnation-span.ts";
import { idByteCount } from "../records/keys.ts";
import { readRetained } from "../records/retained-names.ts";
import { needsUpgrade } from "../records/successor.ts";
import { beginIncarnation } from "./begin-incarnation.ts";
import type { ForkOptions } from "./fork.ts";
import { removePastDamage } from "./remove-past-damage.ts";

export interface RestoreOptions extends ForkOptions {
  /** How long a removed repository can be restored, in milliseconds. */
  readonly keepMs: number;
}

export interface RestoreRequest {
  readonly path: string;
  /** The earlier generation, of this or of a removed repository at the path. */
  readonly earlier: Generation;
  readonly actor?: string;
  /** Returns local copies of packs of the earlier generation. */
  readonly copies: (packs: readonly Pack[], signal: AbortSignal) => Promise<readonly LocalPack[]>;
}

/**
 * Restores the refs and HEAD of an earlier generation, in a new generation. Newer objects stay until they are pruned. If the repository was
 * removed, recreates it. If the newest record is damaged or references lost or damaged files, keeps only copies of the earlier generation's
 * packs. Errors: `artifact_missing` if the earlier generation's artifacts were collected; `failed_precondition` if the path now has another
 * repository that cannot hold its content.
 */
export async function restoreRepository(
  request: RestoreRequest,
  options: RestoreOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const { path, earlier, actor = "" } = request;
  // An unknown field may reference something that must be restored too.
  if (earlier.later) throw needsUpgrade(earlier);
  await checkUndamaged(earlier, deps, signal);
  using held = await deps.refTables.hold(earlier, signal);
  const refs = held.stack;
  const { head, headChosen, symbolicRefs, objectFormat } = earlier;
  const kind = "restore";
  const { generation: newest, isStandIn } = await basePastDamage(path, deps, signal);
  if (newest?.state !== "live") {
    if (isStandIn) {
      await removePastDamage(path, actor, options, deps, signal);
      return await restoreRepository(request, options, deps, signal);
    }
    const hasLfsObjects = newest !== undefined && (await new LfsObjects(deps).hasAny(earlier, signal));
    const content = async (scope: UploadScope, limited: AbortSignal) => ({
      head,
      headChosen,
      symbolicRefs,
      protectedBranches: (newest?.repoId === earlier.repoId ? newest : earlier).protectedBranches,
      ...(hasLfsObjects ? { ancestors: await inheritRemoved(earlier, newest, scope, options, deps, limited) } : {}),
      ...(await upload(refs, earlier.packs, scope, request, options, deps, limited)),
    });
    // LFS objects stay where they are, so the repository returns to its pool.
    const poolId = hasLfsObjects ? { poolId: earlier.poolId } : {};
    return await beginIncarnation({ path, kind, actor, objectFormat, content, ...poolId }, options, deps, signal);
  }
  if (!(await canHold(newest, earlier, deps, signal))) {
    throw new CodedError(
      "failed_precondition",
      "the repository was recreated after that generation, and cannot take in the old one; remove it first, then restore",
      { relativePath: path, generation: earlier.n },
    );
  }
  const scope = { ...newest, txid: randomHex(deps.random, idByteCount) };
  const startsOver =
    (await firstMissingArtifact(deps.store, newest, signal)) !== undefined || (await hasDamageSince(deps.store, newest, earlier, signal));
  const { packs, ...stored } = await upload(
    refs,
    startsOver ? earlier.packs : missingPacks(newest, earlier),
    scope,
    request,
    options,
    deps,
    signal,
  );
  const change = (base: Generation) => {
    // Objects that a prune has dropped since may be needed again, so the restore starts over.
    if (base.pruneEpoch !== newest.pruneEpoch) return undefined;
    const objects = startsOver ? { packs, commitGraph: undefined, pruneEpoch: base.pruneEpoch + 1 } : { packs: [...base.packs, ...packs] };
    return { ...stored, head, headChosen, symbolicRefs, ...objects };
  };
  const { generation, written } = await changeRepository(
    { path, kind, actor, incarnation: newest, pastDamage: true, change },
    options,
    deps,
    signal,
  );
  return written ? generation : await restoreRepository(request, options, deps, signal);
}

/** Of a record without a checksum, only the next one shows whether it is intact. */
async function checkUndamaged({ path, n, format, digest }: Generation, { reader }: ChangeDeps, signal: AbortSignal): Promise<void> {
  const next = format < formatOf.checksum ? await reader.slot(path, n + 1, signal).catch(ifDamaged(undefined)) : undefined;
  if (next && next.parentDigest !== digest)
    throw damageError("the record of that generation is damaged", { relativePath: path, generation: n });
}

/**
 * Refs and packs can come from another incarnation of the path, but LFS objects stay in their pool, and a repository has one object format.
 */
async function canHold(newest: Generation, earlier: Generation, deps: ChangeDeps, signal: AbortSignal): Promise<boolean> {
  return newest.objectFormat === earlier.objectFormat && (await new LfsObjects(deps).readsAllOf(newest, earlier, signal));
}

/** Lets a restored repository read the LFS objects of the removed one, which a collector keeps as long as its generations. */
async function inheritRemoved(
  earlier: Generation,
  newest: Generation,
  { repoId }: UploadScope,
  { keepMs }: RestoreOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<readonly string[]> {
  // The marker is written. A collector that has not seen it began earlier, and retains `restoreMarginMs` longer, so it retained everything
  // that is retained now.
  const storeTime = await readStoreTime(deps, signal);
  const last = (await lastOfIncarnation(earlier, newest, deps, signal)) ?? earlier;
  const { held } = await readRetained(last, newest, storeTime() - keepMs, deps, signal);
  if (!held) throw new CodedError("artifact_missing", "the generation is too old to be restored", { relativePath: earlier.path });
  await new LfsObjects(deps).inherit(earlier, repoId, signal);
  return [earlier.repoId, ...earlier.ancestors].slice(0, generationLimits.ancestors);
}

/** Compaction keeps every object, so packs are missing only after a prune or in another incarnation of the path. */
function missingPacks(newest: Generation, earlier: Generation): readonly Pack[] {
  if (newest.repoId === earlier.repoId && newest.pruneEpoch === earlier.pruneEpoch) return [];
  const present = artifactNames(newest.packs);
  return earlier.packs.filter(({ pack }) => !present.has(pack.name));
}

async function upload(
  refs: RefStack,
  packs: readonly Pack[],
  scope: UploadScope,
  { copies }: RestoreRequest,
  { inlineRefTableBytes }: ForkOptions,
  { store, refTables }: ChangeDeps,
  signal: AbortSignal,
): Promise<Pick<Generation, "packs" | "refTables" | "inlineRefTable">> {
  const stored = await storeRefs({ refTables: [] }, refs, inlineRefTableBytes, (merge) => refTables.upload(scope, merge, signal), signal);
  const local = packs.length === 0 ? [] : await copies(packs, signal);
  const uploads = local.map((pack) => (limited: AbortSignal) => uploadPack(store, scope, pack, limited));
  return { ...stored, packs: await allOrAbort(uploads, signal) };
}
