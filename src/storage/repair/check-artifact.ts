import type { Artifact, Generation } from "../generation.ts";
import { artifactsOf } from "../generation-artifacts.ts";
import { artifactKey, parseArtifactName } from "../keys.ts";
import { digestOfObject } from "../large-files/digest-of-object.ts";
import type { ObjectStore } from "../object-store.ts";

/** Whether the store lacks a file of a generation's objects, or has it with another size. */
export async function lacksObjects(store: ObjectStore, generation: Generation, signal: AbortSignal): Promise<boolean> {
  for (const artifact of artifactsOf({ ...generation, refTables: [] })) {
    if (await artifactDamage(store, generation.poolId, artifact, false, signal)) return true;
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
