import { stat } from "node:fs/promises";
import { CodedError } from "../../../base/index.ts";
import { packBaseIn } from "../../../cache/index.ts";
import type { Git, PacksToReplace, Repacked } from "../../../git/index.ts";
import type { LocalPack } from "../../../refs/index.ts";
import { type Generation, type Pack, packRoles, type RepositoryStorage } from "../../../storage/index.ts";
import { generationSizeBytes } from "../catalog-entry.ts";

/** Automatic pruning keeps what was written within this time: a squash or a rebase returns a commit before any ref reaches it. */
const graceMs = 24 * 3_600_000;

/** An explicitly requested prune keeps what was written within this time, as in Gitaly. */
const requestedGraceMs = 30 * 60_000;

/** Unreachable objects stay until they reach this size and this share of the repository: clients may still request them by id. */
const minPrunedBytes = 10 * 1024 ** 2;
const minPrunedShare = 0.2;

export interface GraceDeps {
  readonly storage: Pick<RepositoryStorage, "recentArtifacts">;
  readonly git: Git;
}

/** What becomes of the unreachable objects in a full repack. */
export interface KeptObjects {
  /** The new pack of those that stay. */
  readonly pack: LocalPack | undefined;
  /** A stored pack that is not rewritten, because its age is the evidence for a later prune. */
  readonly aging?: Pack;
  /** Whether the others are dropped. */
  readonly prunes: boolean;
}

/** Whether the grace period of everything in these packs is over. */
export async function isPastGrace(generation: Generation, packs: readonly Pack[], deps: GraceDeps, signal: AbortSignal): Promise<boolean> {
  return (await packsWithin(graceMs, { ...generation, packs }, deps, signal)).length === 0;
}

/**
 * Decides what an automatic repack keeps. Objects are dropped only from the pack into which an earlier repack put the unreachable ones, once
 * that pack is past the grace period. The unreachable objects of all other packs stay, with everything that they reach.
 */
export async function keptObjects(
  generation: Generation,
  { source, repacked, dir }: { readonly source: PacksToReplace; readonly repacked: Repacked; readonly dir: string },
  deps: GraceDeps,
  signal: AbortSignal,
): Promise<KeptObjects> {
  const { reachable, unreachable } = repacked;
  const all = { pack: unreachable, prunes: false };
  const [oldest, ...others] = generation.packs;
  if (!unreachable || !oldest || packRoles(generation.packs)[0] !== "unreachable" || oldest.pack.sizeBytes < minPrunedBytes) return all;
  const { size } = await stat(unreachable.packFile);
  if (size < Math.max(minPrunedBytes, minPrunedShare * generationSizeBytes(generation))) return all;
  const recentIndexes = others.map((pack) => `${packBaseIn(source.objectDir, generation, pack)}.idx`);
  let pack: LocalPack | undefined;
  try {
    pack = await deps.git.packer.packRecent(source, { reachable, unreachable, recentIndexes }, dir, signal);
  } catch (error) {
    // An unreachable object may reference one that the repository never had. It joins the oldest pack, from which nothing is walked.
    if (CodedError.is(error, "git_failed")) return all;
    throw error;
  }
  return (await isPastGrace(generation, [oldest], deps, signal)) ? { pack, prunes: true } : { pack, aging: oldest, prunes: false };
}

/** The packs whose unreachable objects a requested prune keeps. */
export function recentPacks(generation: Generation, deps: GraceDeps, signal: AbortSignal): Promise<readonly Pack[]> {
  return packsWithin(requestedGraceMs, generation, deps, signal);
}

async function packsWithin(
  ageMs: number,
  { poolId, packs }: Generation,
  { storage }: GraceDeps,
  signal: AbortSignal,
): Promise<readonly Pack[]> {
  const recent = new Set(
    await storage.recentArtifacts(
      poolId,
      packs.map(({ pack }) => pack),
      ageMs,
      signal,
    ),
  );
  return packs.filter(({ pack }) => recent.has(pack));
}

/** Decides what a requested prune keeps: the unreachable objects of recent packs, with everything that they reach. Errors: `git_failed`. */
export async function keptRecentObjects(
  generation: Generation,
  { source, repacked, dir }: { readonly source: PacksToReplace; readonly repacked: Repacked; readonly dir: string },
  deps: GraceDeps,
  signal: AbortSignal,
): Promise<KeptObjects> {
  const { reachable, unreachable } = repacked;
  if (!unreachable) return { pack: undefined, prunes: false };
  const recentIndexes = (await recentPacks(generation, deps, signal)).map(
    (pack) => `${packBaseIn(source.objectDir, generation, pack)}.idx`,
  );
  return { pack: await deps.git.packer.packRecent(source, { reachable, unreachable, recentIndexes }, dir, signal), prunes: true };
}
