import { findObject, inBatches, readStoreTime } from "../../objectstore/index.ts";
import type { ArtifactDeps } from "../artifacts/artifacts.ts";
import type { Artifact } from "../records/generation.ts";
import { artifactKey } from "../records/keys.ts";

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
    const found = await findObject(deps.store, artifactKey(poolId, artifact.name), signal);
    if (found && found.lastModifiedMs + ageMs <= storeTime()) old.add(artifact);
  });
  return artifacts.filter((artifact) => !old.has(artifact));
}
