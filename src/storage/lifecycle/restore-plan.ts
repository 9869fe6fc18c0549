import { type ByteString, CodedError } from "../../base/index.ts";
import type { ProtectedBranches, RefStack } from "../../refs/index.ts";
import { firstMissingArtifact, lacksPackFiles } from "../artifacts/check-artifact.ts";
import type { HeldRefs, RefTables } from "../artifacts/ref-tables.ts";
import type { ChangeDeps } from "../commit/change-repository.ts";
import { type Base, basePastDamage } from "../commit/past-damage.ts";
import { LfsObjects } from "../lfs/lfs-objects.ts";
import { damageError, ifDamaged } from "../records/damage-error.ts";
import { formatOf } from "../records/formats.ts";
import type { Generation, Pack } from "../records/generation.ts";
import { parseArtifactName } from "../records/keys.ts";
import { needsUpgrade } from "../records/successor.ts";
import { keptSettings } from "./kept-settings.ts";
import { withNamedRefs } from "./named-refs.ts";
import { noRefs, type RefDiff, type RefState, refDiff } from "./ref-diff.ts";

/** What to restore. */
export interface RestoreTarget {
  readonly path: string;
  /** The earlier generation, of this or of a removed repository at the path, unless it is `foreign`. */
  readonly earlier: Generation;
  /** The only refs to restore, by full or short names. Default: all refs and HEAD. */
  readonly names?: readonly ByteString[] | undefined;
  /** Set if the generation is in another store. Nothing of it is then expected in this one. */
  readonly foreign?: {
    /** Without the symbolic refs. */
    readonly refs: RefStack;
    /** Whether this store has the same record. */
    readonly isInStore: boolean;
  };
}

/** What a restore changes. */
export interface RestorePlan extends RefDiff {
  /** Whether the path has no repository now. */
  readonly createsRepository: boolean;
  /** Whether the newest record or its refs are unreadable, so that more may be lost than is listed. */
  readonly isPastDamage: boolean;
  /** The restored patterns that the repository lacks now. */
  readonly addedProtection: ProtectedBranches;
}

/** A restore on top of one base. Its refs can be read as long as they are held. */
export interface RestoreStep {
  readonly wanted: RefState;
  readonly kept: ReturnType<typeof keptSettings>;
  /** May read all refs. */
  readonly plan: (signal: AbortSignal) => Promise<RestorePlan>;
}

/** Holds the refs of the generations that a restore reads, until it ends. */
export class HeldStacks implements Disposable {
  readonly #refTables: RefTables;
  readonly #held: HeldRefs[] = [];

  constructor(refTables: RefTables) {
    this.#refTables = refTables;
  }

  async of(generation: Generation, signal: AbortSignal): Promise<RefStack> {
    const held = await this.#refTables.hold(generation, signal);
    this.#held.push(held);
    return held.stack;
  }

  [Symbol.dispose](): void {
    for (const held of this.#held) held[Symbol.dispose]();
  }
}

/** What `restoreRepository` would change now. Writes nothing, and fails as that would, except for damage within files. */
export async function previewRestore(target: RestoreTarget, deps: ChangeDeps, signal: AbortSignal): Promise<RestorePlan> {
  using held = new HeldStacks(deps.refTables);
  const { base, step } = await prepareRestore(target, held, deps, signal);
  const { earlier, foreign } = target;
  const live = base.generation?.state === "live" ? base.generation : undefined;
  const packs = live && !(await firstMissingArtifact(deps.store, live, signal)) ? missingPacks(live, target) : earlier.packs;
  if (!foreign && (await lacksPackFiles(deps.store, earlier, packs, signal))) {
    throw new CodedError("artifact_missing", "a file of the generation is not in the store", { relativePath: target.path });
  }
  return await step.plan(signal);
}

/** Checks that the restore is possible on the newest generation. `stepOn` computes it again for a later one. */
export async function prepareRestore(
  target: RestoreTarget,
  held: HeldStacks,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<{
  readonly base: Base;
  readonly step: RestoreStep;
  readonly stepOn: (base: Base, signal: AbortSignal) => Promise<RestoreStep>;
}> {
  const { path, earlier, foreign, names } = target;
  // An unknown field may reference something that must be restored too.
  if (earlier.later) throw needsUpgrade(earlier);
  if (!foreign) await checkUndamaged(earlier, deps, signal);
  const restored = stateOf(earlier, foreign?.refs ?? (await held.of(earlier, signal)));
  const base = await basePastDamage(path, deps, signal);
  if (base.generation?.state === "live") await checkCanHold(base.generation, target, deps, signal);
  const stepOn = async ({ generation, isStandIn, lastReadable }: Base, limited: AbortSignal): Promise<RestoreStep> => {
    const live = generation?.state === "live" ? (lastReadable ?? generation) : undefined;
    const refs = live && (await held.of(live, limited).catch(ifUnreadable));
    const current = live && stateOf(live, refs ?? noRefs(live.objectFormat));
    const isPastDamage = isStandIn || (live !== undefined && !refs);
    if (names && isPastDamage) throw othersAreDamaged(path);
    const wanted = names ? withNamedRefs(current, restored, names) : restored;
    const kept = keptSettings(generation, earlier);
    const known = live || path === earlier.path ? generation?.protectedBranches : [];
    const addedProtection = kept.protectedBranches.filter((pattern) => !known?.includes(pattern));
    const plan = async (own: AbortSignal) => ({
      ...(await refDiff(current, wanted, own)),
      createsRepository: !live,
      isPastDamage,
      addedProtection,
    });
    return { wanted, kept, plan };
  };
  return { base, step: await stepOn(base, signal), stepOn };
}

/** Compaction keeps every object, so packs are missing only after a prune, in another incarnation of the path, or in another store. */
export function missingPacks(newest: Generation, { earlier, foreign }: RestoreTarget): readonly Pack[] {
  if (foreign?.isInStore !== false && newest.repoId === earlier.repoId && newest.pruneEpoch === earlier.pruneEpoch) return [];
  // An earlier restore has stored its copies under other names.
  const digestOf = ({ pack }: Pack) => parseArtifactName(pack.name)?.sha256;
  const present = new Set(newest.packs.map(digestOf));
  return earlier.packs.filter((pack) => !present.has(digestOf(pack)));
}

function stateOf({ symbolicRefs, head, headChosen }: Generation, refs: RefStack): RefState {
  return { refs, symbolicRefs, head, headChosen };
}

function ifUnreadable(error: unknown): undefined {
  if (CodedError.is(error, "artifact_missing") || CodedError.is(error, "corrupt")) return undefined;
  throw error;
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
async function checkCanHold(newest: Generation, target: RestoreTarget, deps: ChangeDeps, signal: AbortSignal): Promise<void> {
  const { path, earlier, foreign, names } = target;
  if (newest.objectFormat !== earlier.objectFormat || !(foreign || (await new LfsObjects(deps).readsAllOf(newest, earlier, signal)))) {
    throw new CodedError(
      "failed_precondition",
      "the repository was recreated after that generation, and cannot take in the old one; add --as NEW and --from with the cluster's own store, or remove it first",
      { relativePath: path, generation: earlier.n },
    );
  }
  if (names && (await firstMissingArtifact(deps.store, { ...newest, commitGraph: undefined }, signal))) throw othersAreDamaged(path);
}

function othersAreDamaged(relativePath: string): CodedError {
  return new CodedError(
    "failed_precondition",
    "the newest generation is damaged, so its other refs cannot be kept; run gitaly repo fsck --repair, or restore all refs",
    { relativePath },
  );
}
