import type { ArtifactDeps } from "./artifacts.ts";
import { readStoreTime } from "./collect/store-time.ts";
import type { Artifact } from "./generation.ts";
import { artifactsPrefix } from "./keys.ts";

/** Whether the store has had each of the artifacts for at least `ageMs`, by its own clock. Stops at the first younger one. */
export async function areOlderThan(
  poolId: string,
  artifacts: readonly Artifact[],
  ageMs: number,
  deps: ArtifactDeps,
  signal: AbortSignal,
): Promise<boolean> {
  const storeTime = await readStoreTime(deps, signal);
  for (const { name } of artifacts) {
    const { objects } = await deps.store.list({ prefix: artifactsPrefix(poolId) + name, maxKeys: 1 }, signal);
    if (!objects[0] || objects[0].lastModifiedMs + ageMs > storeTime()) return false;
  }
  return true;
}
