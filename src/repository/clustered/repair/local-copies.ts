import type { RepositoryCache } from "../../../cache/index.ts";
import { type Artifact, artifactsOf, type Generation, type RepositoryStorage } from "../../../storage/index.ts";
import type { CopiesRequest, CopiesResult } from "../../generations.ts";

export interface LocalCopiesDeps {
  readonly storage: Pick<RepositoryStorage, "repair">;
  readonly cache: Pick<RepositoryCache, "onlyCopies">;
}

/** This node's part of a check: compares what it has in memory and in its cache with the store. See `Generations.checkCopies`. */
export async function checkLocalCopies(
  path: string,
  { artifacts, repair }: CopiesRequest,
  deps: LocalCopiesDeps,
  signal: AbortSignal,
): Promise<CopiesResult> {
  const store = deps.storage.repair;
  const { onlyCopies } = deps.cache;
  const findings = await store.checkKnownRecord(path, repair, signal);
  const [wanted, retained] = [new Set(artifacts), new Set(onlyCopies.of(path))];
  const newest = wanted.size + retained.size === 0 ? undefined : await store.storedNewest(path, signal);
  if (!newest || "problems" in newest) return { ...findings, artifacts: [] };
  const found: string[] = [];
  for (const artifact of artifactsOf(newest)) {
    const { name } = artifact;
    if (wanted.has(name)) {
      retained.delete(name);
      if (await rescue(newest, artifact, repair, deps, signal)) found.push(name);
    } else if (retained.has(name) && (await store.artifactDamage(newest, artifact, true, signal))) retained.delete(name);
  }
  // The store has these again, or the repository no longer needs them.
  for (const name of retained) await onlyCopies.release(path, name);
  return { ...findings, artifacts: found };
}

/** Keeps this node's copy of an artifact, or uploads it. Returns false if the node has no intact copy. */
async function rescue(
  newest: Generation,
  artifact: Artifact,
  repair: boolean,
  deps: LocalCopiesDeps,
  signal: AbortSignal,
): Promise<boolean> {
  const { storage, cache } = deps;
  const file = await cache.onlyCopies.keep(newest.path, artifact, storage.repair.refTableBytes(artifact), signal);
  if (file === undefined) return false;
  if (repair) await storage.repair.upload(newest, artifact, file, signal);
  return true;
}
