import { inBatches } from "../collect/in-batches.ts";
import { readStoreTime } from "../collect/store-time.ts";
import type { Artifact } from "../records/generation.ts";
import { artifactKey } from "../records/keys.ts";
import type { ArtifactDeps } from "./artifacts.ts";

/** The artifacts that are younger than `ageMs`, by the store's clock. */
export async function recentArtifacts(
  poolId: string,
  artifacts: readonly Artifact[],
  ageMs: number,
  deps: ArtifactDeps,
  signal: AbortSignal,
): Promise<readonly Artifact[]> {
  const storeTime = await readStoreTime(deps, signal);
  const old = new Set<Artifact>();
  await inBatches(artifacts, async (artifact) => {
    const { objects } = await deps.store.list({ prefix: artifactKey(poolId, artifact.name), maxKeys: 1 }, signal);
    if (objects[0] && objects[0].lastModifiedMs + ageMs <= storeTime()) old.add(artifact);
  });
  return artifacts.filter((artifact) => !old.has(artifact));
}
