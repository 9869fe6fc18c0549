import { inBatches } from "../collect/in-batches.ts";
import type { Artifact, Generation } from "../generation.ts";
import { artifactsOf } from "../generation-artifacts.ts";
import { artifactKey, parseArtifactName } from "../keys.ts";
import { digestOfObject } from "../large-files/digest-of-object.ts";
import type { ObjectStore } from "../object-store.ts";

/** The first file of a generation's objects that the store lacks, or has with another size. */
export async function lackingObjects(store: ObjectStore, generation: Generation, signal: AbortSignal): Promise<Artifact | undefined> {
  const artifacts = artifactsOf({ ...generation, refTables: [] });
  const lacking = new Set<Artifact>();
  await inBatches(artifacts, async (artifact) => {
    if (await artifactDamage(store, generation.poolId, artifact, false, signal)) lacking.add(artifact);
  });
  return artifacts.find((artifact) => lacking.has(artifact));
}

/** Whether a file of the objects that came after `earlier` is damaged. Reads those files in full. */
export async function hasDamageSince(store: ObjectStore, newest: Generation, earlier: Generation, signal: AbortSignal): Promise<boolean> {
  const before = new Set(artifactsOf(earlier).map(({ name }) => name));
  for (const artifact of artifactsOf({ ...newest, refTables: [] })) {
    if (!before.has(artifact.name) && (await artifactDamage(store, newest.poolId, artifact, true, signal))) return true;
  }
  return false;
}

/** What is wrong with the store's copy of an artifact, as a line for people; undefined if nothing is. Without `content`, compares only the size. */
export async function artifactDamage(
  store: ObjectStore,
  poolId: string,
  artifact: Artifact,
  content: boolean,
  signal: AbortSignal,
): Promise<string | undefined> {
  const key = artifactKey(poolId, artifact.name);
  const [found] = (await store.list({ prefix: key, maxKeys: 1 }, signal)).objects;
  if (found?.key !== key) return `the store lacks ${key}`;
  if (found.sizeBytes !== artifact.sizeBytes) return `${key} has ${found.sizeBytes} bytes, not ${artifact.sizeBytes}`;
  if (content && (await digestOfObject(store, key, signal)) !== parseArtifactName(artifact.name)?.sha256) return `${key} is damaged`;
  return undefined;
}
