import type { Generation } from "./generation.ts";
import type { GenerationReader } from "./generation-reader.ts";
import {
  encodeRepositoryPath,
  endMarksPrefix,
  forkMarkersPrefix,
  type MarkerParts,
  markerName,
  markersPrefix,
  parseMarkerName,
} from "./keys.ts";
import { firstOfLife } from "./life-span.ts";
import type { ObjectStore } from "./object-store.ts";
import { together } from "./together.ts";

/** A life of a repository as a member of a pool. */
export interface MarkedLife extends MarkerParts {
  readonly poolId: string;
}

/**
 * The markers that a life has until it ends. A fork has two: it uses files that carry the id of its source, so nothing else in the pool
 * would show that it exists if its only marker were lost.
 */
export function markerKeys(life: MarkedLife, isFork: boolean): readonly string[] {
  return markerPrefixes(life.poolId, isFork).map((prefix) => prefix + markerName(life));
}

/** Writes markers. Their body is the path, which a key may have only as a digest. */
export async function writeMarkers(store: ObjectStore, keys: readonly string[], path: string, signal: AbortSignal): Promise<void> {
  const writes = keys.map((key) => (limited: AbortSignal) => store.put(key, Buffer.from(path, "utf8"), limited));
  await together(writes, signal);
}

/**
 * Replaces the markers of a life that needs nothing any more, or that never began, by its end mark. The mark is permanent, so that a
 * collector can attribute files of the life however late they arrive or become garbage.
 */
export async function markEnded(store: ObjectStore, life: MarkedLife, markers: readonly string[], signal: AbortSignal): Promise<void> {
  await store.put(endMarksPrefix(life.poolId) + markerName(life), new Uint8Array(), signal);
  await Promise.all(markers.map((key) => store.delete(key, signal)));
}

/** Finds the marker, fork marker or end mark of a life, by the prefix of that kind. */
export async function findMarker(
  store: ObjectStore,
  prefix: string,
  repoId: string,
  signal: AbortSignal,
): Promise<MarkerParts | undefined> {
  const { objects } = await store.list({ prefix: `${prefix}${repoId}.`, maxKeys: 1 }, signal);
  return objects[0] && parseMarkerName(objects[0].key.slice(prefix.length));
}

/** The keys of the markers that the life of a generation should have and the store lacks. `writeMarkers` restores them. */
export async function missingMarkers(
  generation: Generation,
  deps: { readonly store: ObjectStore; readonly reader: GenerationReader },
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { poolId, repoId, path, ancestors } = generation;
  const prefixes = markerPrefixes(poolId, ancestors.length > 0);
  const found = await Promise.all(prefixes.map((prefix) => findMarker(deps.store, prefix, repoId, signal)));
  const { n } = found.find((marker) => marker !== undefined) ?? (await firstOfLife(generation, deps, signal));
  const name = markerName({ repoId, n, encodedPath: encodeRepositoryPath(path) });
  return prefixes.filter((_, at) => found[at] === undefined).map((prefix) => prefix + name);
}

function markerPrefixes(poolId: string, isFork: boolean): readonly string[] {
  return isFork ? [markersPrefix(poolId), forkMarkersPrefix(poolId)] : [markersPrefix(poolId)];
}
