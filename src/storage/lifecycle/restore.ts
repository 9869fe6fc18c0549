import { allOrAbort, CodedError, randomHex } from "../../base/index.ts";
import { readStoreTime } from "../../objectstore/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import { type UploadScope, uploadPack } from "../artifacts/artifacts.ts";
import { firstMissingArtifact, hasDamageSince } from "../artifacts/check-artifact.ts";
import { type StoredRefs, storeRefs } from "../artifacts/store-refs.ts";
import { type ChangeDeps, changeRepository } from "../commit/change-repository.ts";
import { contentsPrefix, type PoolIncarnation, withoutRecordKey } from "../lfs/lfs-keys.ts";
import { LfsObjects } from "../lfs/lfs-objects.ts";
import { contentDigest, type Generation, type Pack } from "../records/generation.ts";
import { generationLimits } from "../records/generation-codec.ts";
import { lastOfIncarnation } from "../records/incarnation-span.ts";
import { idByteCount } from "../records/keys.ts";
import { readRetained } from "../records/retained-names.ts";
import type { Content } from "../records/successor.ts";
import { beginIncarnation } from "./begin-incarnation.ts";
import type { ForkOptions } from "./fork.ts";
import { keptSettings } from "./kept-settings.ts";
import type { RefState } from "./ref-diff.ts";
import { removePastDamage } from "./remove-past-damage.ts";
import { HeldStacks, missingPacks, prepareRestore, type RestorePlan, type RestoreStep, type RestoreTarget } from "./restore-plan.ts";

export interface RestoreOptions extends ForkOptions {
  /** How long a removed repository can be restored, in milliseconds. */
  readonly keepMs: number;
}

export interface RestoreRequest extends RestoreTarget {
  readonly actor?: string;
  /** Returns local copies of packs of the earlier generation. */
  readonly copies: (packs: readonly Pack[], signal: AbortSignal) => Promise<readonly LocalPack[]>;
  /** Stores what the repository needs outside its generations. Called before the commit, and again after a lost race. */
  readonly attach?: (incarnation: PoolIncarnation, signal: AbortSignal) => Promise<void>;
  /** The digest of a preview. The restore then changes exactly what that listed, or nothing. */
  readonly confirmed?: string | undefined;
}

export interface Restored {
  readonly generation: Generation;
  /** What the commit changed. */
  readonly plan: RestorePlan;
}

/**
 * Restores the refs and HEAD of an earlier generation, or the named refs, in a new generation. Newer objects stay until they are pruned. If
 * the repository was removed, recreates it. If the newest record is damaged or references lost or damaged files, keeps only copies of the
 * earlier generation's packs. Errors: `artifact_missing` if the earlier generation's artifacts were collected; `failed_precondition` if the
 * path now has another repository that cannot hold its content; `conflict` if the confirmed preview is outdated; those of `withNamedRefs`
 * and `keptSettings`.
 */
export async function restoreRepository(
  request: RestoreRequest,
  options: RestoreOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Restored> {
  const { path, earlier, names, actor = "" } = request;
  using held = new HeldStacks(deps.refTables);
  const prepared = await prepareRestore(request, held, deps, signal);
  const { generation: newest, isStandIn } = prepared.base;
  let { step } = prepared;
  await checkConfirmed(step, request, signal);
  // Comparing many refs before the commit would lose every race with a push.
  const withPlan = async (generation: Generation) => ({ generation, plan: await step.plan(signal) });
  if (newest?.state !== "live") {
    if (!isStandIn) return await withPlan(await recreate(request, newest, step.wanted, options, deps, signal));
    await removePastDamage(path, actor, options, deps, signal);
    return await restoreRepository(request, options, deps, signal);
  }
  const scope = { ...newest, txid: randomHex(deps.random, idByteCount) };
  const startsOver =
    !names &&
    ((await firstMissingArtifact(deps.store, newest, signal)) !== undefined ||
      (await hasDamageSince(deps.store, newest, request.foreign ? undefined : earlier, signal)));
  const allRefs = names ? undefined : await uploadRefs({ refTables: [] }, step.wanted, scope, options, deps, signal);
  const packs = await uploadPacks(startsOver ? earlier.packs : missingPacks(newest, request), scope, request, deps, signal);
  await request.attach?.(newest, signal);
  let isPruned = false;
  const change = async (base: Generation, limited: AbortSignal): Promise<Partial<Content> | undefined> => {
    // Objects that a prune has dropped since may be needed again, so the restore starts over.
    isPruned = base.pruneEpoch !== newest.pruneEpoch;
    if (isPruned) return undefined;
    if (contentDigest(base) !== contentDigest(newest)) {
      step = await prepared.stepOn({ generation: base, isStandIn: false }, limited);
      await checkConfirmed(step, request, limited);
    }
    const { refs: _, ...heads } = step.wanted;
    // Each attempt has a transaction id of its own, since two may upload the same table.
    const ownScope = () => ({ ...base, txid: randomHex(deps.random, idByteCount) });
    const stored = allRefs ?? (await uploadRefs(base, step.wanted, ownScope(), options, deps, limited));
    const objects = startsOver ? { packs, commitGraph: undefined, pruneEpoch: base.pruneEpoch + 1 } : { packs: [...base.packs, ...packs] };
    return { ...stored, ...heads, ...step.kept, ...objects };
  };
  // Readers take "restore" for a record that does not depend on the one before it.
  const kind = names ? "restore refs" : "restore";
  const { generation } = await changeRepository(
    { path, kind, actor, incarnation: newest, pastDamage: !names, change },
    options,
    deps,
    signal,
  );
  return isPruned ? await restoreRepository(request, options, deps, signal) : await withPlan(generation);
}

async function checkConfirmed(step: RestoreStep, { path, confirmed }: RestoreRequest, signal: AbortSignal): Promise<void> {
  if (confirmed === undefined || (await step.plan(signal)).digest === confirmed) return;
  throw new CodedError("conflict", "the repository has changed since the preview; nothing was restored", { relativePath: path });
}

/** `removed` is the path's newest record, if it has one. */
async function recreate(
  request: RestoreRequest,
  removed: Generation | undefined,
  wanted: RefState,
  options: RestoreOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const { path, earlier, foreign, actor = "" } = request;
  const hasLfsObjects = !foreign && removed !== undefined && (await new LfsObjects(deps).hasAny(earlier, signal));
  const { refs: _, ...heads } = wanted;
  const content = async (scope: UploadScope, limited: AbortSignal, before: Generation | undefined) => {
    if (foreign) await deps.store.put(withoutRecordKey(scope), new Uint8Array(), limited);
    await request.attach?.(scope, limited);
    return {
      ...heads,
      ...keptSettings(before, earlier),
      ...(hasLfsObjects ? { ancestors: await inheritRemoved(earlier, removed, scope, options, deps, limited) } : {}),
      ...(await uploadRefs({ refTables: [] }, wanted, scope, options, deps, limited)),
      packs: await uploadPacks(earlier.packs, scope, request, deps, limited),
    };
  };
  // LFS objects stay where they are, so the repository returns to its pool.
  const poolId = hasLfsObjects ? { poolId: earlier.poolId } : {};
  const created = await beginIncarnation(
    { path, kind: "restore", actor, objectFormat: earlier.objectFormat, content, ...poolId },
    options,
    deps,
    signal,
  );
  // The restore has succeeded. If the key stays, only the loss of all records goes unnoticed.
  if (foreign) await deps.store.delete(withoutRecordKey(created), signal).catch(() => {});
  return created;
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
  const ancestors = [earlier.repoId, ...earlier.ancestors];
  // The collector deletes the objects of an ancestor that the record does not name.
  for (const dropped of ancestors.splice(generationLimits.ancestors)) {
    const prefix = contentsPrefix({ poolId: earlier.poolId, repoId: dropped });
    if ((await deps.store.list({ prefix, maxKeys: 1 }, signal)).objects.length === 0) continue;
    const message =
      "the repository was forked or restored too often to keep its LFS objects; back up the store, and restore it with --from";
    throw new CodedError("limit_exceeded", message, { relativePath: earlier.path, limit: generationLimits.ancestors });
  }
  await new LfsObjects(deps).inherit(earlier, repoId, signal);
  return ancestors;
}

function uploadRefs(
  base: Pick<Generation, "refTables">,
  { refs }: RefState,
  scope: UploadScope,
  { inlineRefTableBytes }: ForkOptions,
  { refTables }: ChangeDeps,
  signal: AbortSignal,
): Promise<StoredRefs> {
  return storeRefs(base, refs, inlineRefTableBytes, (merge) => refTables.upload(scope, merge, signal), signal);
}

async function uploadPacks(
  packs: readonly Pack[],
  scope: UploadScope,
  { copies }: RestoreRequest,
  { store }: ChangeDeps,
  signal: AbortSignal,
): Promise<readonly Pack[]> {
  const local = packs.length === 0 ? [] : await copies(packs, signal);
  const uploads = local.map((pack) => (limited: AbortSignal) => uploadPack(store, scope, pack, limited));
  return await allOrAbort(uploads, signal);
}
