import { join } from "node:path";
import { CodedError } from "../../../base/index.ts";
import { digestFile, type RepositoryCache } from "../../../cache/index.ts";
import type { Git } from "../../../git/index.ts";
import {
  type Artifact,
  artifactsOf,
  type CheckOptions,
  copiedFromBackup,
  type Findings,
  type Generation,
  isOptional,
  notInBackup,
  parseArtifactName,
  type RepositoryStorage,
  repairFromBackup,
} from "../../../storage/index.ts";
import type { CopyHolders } from "./copy-holders.ts";

export interface RepairArtifactsDeps {
  readonly storage: Pick<RepositoryStorage, "repair" | "fetchArtifact">;
  readonly cache: Pick<RepositoryCache, "quarantine">;
  readonly git: Git;
}

interface Damaged {
  readonly artifact: Artifact;
  readonly damage: string;
}

/**
 * Checks the store's copy of each artifact of a generation. A repair uploads a node's copy; without one, it takes the backup's, or else
 * computes an index again and drops an optional file. Returns the generation that results.
 */
export async function checkArtifacts(
  newest: Generation,
  { content, repair, backup }: CheckOptions,
  nodes: CopyHolders,
  deps: RepairArtifactsDeps,
  signal: AbortSignal,
): Promise<Findings & { readonly generation: Generation }> {
  const store = deps.storage.repair;
  const damaged: Damaged[] = [];
  for (const artifact of artifactsOf(newest)) {
    const damage = await store.artifactDamage(newest, artifact, content, signal);
    if (damage !== undefined) damaged.push({ artifact, damage });
  }
  const names = damaged.map(({ artifact }) => artifact.name);
  const holders = await nodes.findArtifacts(names, repair, signal);
  const problems: string[] = [];
  const repairs: string[] = [];
  const dropped: Artifact[] = [];
  for (const { artifact, damage } of damaged) {
    const holder = holders.get(artifact.name);
    const line = `${damage}, and ${holder === undefined ? "no node" : `node ${holder}`} has a copy`;
    const pack = newest.packs.find(({ index }) => index.name === artifact.name)?.pack;
    const unrepaired = `${line}${backup ? `${notInBackup}: ` : `: ${repairFromBackup}, or `}${lastResort}`;
    if (holder === undefined && (await backup?.copyArtifact(newest, artifact, signal))) repairs.push(...copiedFromBackup(line).repairs);
    else if (holder === undefined && !pack && !isOptional(artifact)) problems.push(unrepaired);
    else if (!repair) problems.push(`${line}: run with --repair`);
    else if (holder !== undefined) {
      if (await store.artifactDamage(newest, artifact, true, signal)) problems.push(`${line}, but the upload did not repair it`);
      else repairs.push(`${line}: uploaded`);
    } else if (!pack) {
      dropped.push(artifact);
      repairs.push(`${line}: dropped, since it only speeds up reads`);
    } else if (await rebuildIndex(newest, pack, artifact, deps, signal)) repairs.push(`${line}: computed from its pack`);
    else problems.push(unrepaired);
  }
  const generation = dropped.length > 0 ? await store.dropOptional(newest, dropped, signal) : newest;
  // Lets the nodes evict their copies again.
  if (repairs.length > 0) await nodes.checkRecords(false, signal);
  return { problems, repairs, generation };
}

const lastResort = "delete it and restore a generation that does not need it";

/** False if the pack is lost too, or if git computes other bytes than the index had. */
async function rebuildIndex(
  newest: Generation,
  pack: Artifact,
  index: Artifact,
  deps: RepairArtifactsDeps,
  signal: AbortSignal,
): Promise<boolean> {
  await using quarantine = await deps.cache.quarantine(pack.sizeBytes + index.sizeBytes);
  const packFile = join(quarantine.dir, "lost.pack");
  try {
    await deps.storage.fetchArtifact(newest, pack, packFile, signal);
  } catch (error) {
    if (CodedError.is(error, "artifact_missing") || CodedError.is(error, "corrupt")) return false;
    throw error;
  }
  const file = await deps.git.indexPackFile(packFile, newest.objectFormat, signal);
  if ((await digestFile(file, signal)) !== parseArtifactName(index.name)?.sha256) return false;
  await deps.storage.repair.upload(newest, index, file, signal);
  return true;
}
