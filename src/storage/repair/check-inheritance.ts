import type { StoreDeps } from "../../objectstore/index.ts";
import { type Ancestor, readInheritance, writeInheritance } from "../lfs/inheritance.ts";
import { forksPrefix, inheritanceKey } from "../lfs/lfs-keys.ts";
import { ifDamaged } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { RecordChain } from "../records/record-chain.ts";
import { type CheckOptions, copiedFromBackup, type Findings, noFindings, problem, repairable, repairFromBackup } from "./findings.ts";

/**
 * Checks a fork's list of the incarnations whose LFS objects it reads against their records of forks, from which it can be written again.
 */
export async function checkInheritance(
  incarnation: Generation,
  { repair, backup }: CheckOptions,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<Findings> {
  if (incarnation.ancestors.length === 0) return noFindings;
  const stored = await readInheritance(deps.store, incarnation, signal).catch(ifDamaged(undefined));
  const derived: Ancestor[] = [];
  let child = incarnation.repoId;
  for (const [i, repoId] of incarnation.ancestors.entries()) {
    const forks = new RecordChain(forksPrefix({ poolId: incarnation.poolId, repoId }), deps);
    const listed = stored?.[i]?.repoId === repoId ? stored[i]?.fork : undefined;
    const fork = (await forkNumber(forks, child, listed, signal)) ?? listed;
    // This ancestor had no LFS objects when it was forked, so it had inherited none either.
    if (fork === undefined) break;
    derived.push({ repoId, fork });
    child = repoId;
  }
  const damage = `the list of inherited LFS objects is missing or damaged (${inheritanceKey(incarnation)})`;
  const copy = backup && (await readInheritance(backup.store, incarnation, signal).catch(ifDamaged(undefined)));
  // The records of forks may be lost too.
  if (copy && copy.length > Math.max(stored?.length ?? 0, derived.length)) {
    await writeInheritance(deps.store, incarnation, copy, signal);
    return copiedFromBackup(damage);
  }
  if (stored && derived.every(({ repoId, fork }, i) => stored[i]?.repoId === repoId && stored[i].fork === fork)) return noFindings;
  if (derived.length === 0) return problem(`${damage}: ${repairFromBackup}, or delete it and push the LFS objects again`);
  return await repairable(damage, repair, async () => {
    await writeInheritance(deps.store, incarnation, derived, signal);
    return "written again";
  });
}

/** The number of the record that names a fork. Reads only one record if `likely` is right. */
async function forkNumber(
  forks: RecordChain,
  forkId: string,
  likely: number | undefined,
  signal: AbortSignal,
): Promise<number | undefined> {
  const namesFork = async (n: number) => (await forks.read(n, signal).catch(ifDamaged(undefined)))?.body === forkId;
  if (likely !== undefined && (await namesFork(likely))) return likely;
  for (let n = await forks.newestNumber(signal); n >= 1; n--) if (await namesFork(n)) return n;
  return undefined;
}
