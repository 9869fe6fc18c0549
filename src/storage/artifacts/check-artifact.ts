import { digestOfObject, findObject, inBatches, type ObjectStore } from "../../objectstore/index.ts";
import { type Artifact, artifactsOf, type Generation, type Pack } from "../records/generation.ts";
import { artifactKey, parseArtifactName } from "../records/keys.ts";

/** The first object file of a generation that is missing from the store or has the wrong size. */
export async function firstMissingArtifact(store: ObjectStore, generation: Generation, signal: AbortSignal): Promise<Artifact | undefined> {
  const artifacts = artifactsOf({ ...generation, refTables: [] });
  const missing = new Set<Artifact>();
  await inBatches(artifacts, async (artifact) => {
    if (await artifactDamage(store, generation.poolId, artifact, false, signal)) missing.add(artifact);
  });
  return artifacts.find((artifact) => missing.has(artifact));
}

/** Whether the store lacks a file that a restore copies for these packs of a generation. It copies no reverse index. */
export async function lacksPackFiles(
  store: ObjectStore,
  generation: Generation,
  packs: readonly Pack[],
  signal: AbortSignal,
): Promise<boolean> {
  const copied = packs.map(({ reverseIndex: _, ...pack }) => pack);
  return (await firstMissingArtifact(store, { ...generation, packs: copied, commitGraph: undefined }, signal)) !== undefined;
}

/** Whether an object file that was added after `earlier`, or else any, is damaged. Reads those files in full. */
export async function hasDamageSince(
  store: ObjectStore,
  newest: Generation,
  earlier: Generation | undefined,
  signal: AbortSignal,
): Promise<boolean> {
  const before = new Set(earlier && artifactsOf(earlier).map(({ name }) => name));
  for (const artifact of artifactsOf({ ...newest, refTables: [] })) {
    if (!before.has(artifact.name) && (await artifactDamage(store, newest.poolId, artifact, true, signal))) return true;
  }
  return false;
}

/** Describes the damage to the store's copy of an artifact; undefined if there is none. Without `content`, compares only the size. */
export async function artifactDamage(
  store: ObjectStore,
  poolId: string,
  artifact: Artifact,
  content: boolean,
  signal: AbortSignal,
): Promise<string | undefined> {
  const key = artifactKey(poolId, artifact.name);
  const found = await findObject(store, key, signal);
  if (!found) return `the store lacks ${key}`;
  if (found.sizeBytes !== artifact.sizeBytes) return `${key} has ${found.sizeBytes} bytes, not ${artifact.sizeBytes}`;
  if (content && (await digestOfObject(store, key, signal)) !== parseArtifactName(artifact.name)?.sha256) return `${key} is damaged`;
  return undefined;
}
