import { allOrAbort } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { Generation } from "./generation.ts";
import { firstOfIncarnation } from "./incarnation-span.ts";
import {
  encodeRepositoryPath,
  forkMarkersPrefix,
  type MarkerParts,
  markerName,
  markersPrefix,
  parseMarkerName,
  tombstonesPrefix,
} from "./keys.ts";
import type { SlotReadDeps } from "./stored-slot.ts";

/** An incarnation of a repository as a member of a pool. */
export interface IncarnationMarker extends MarkerParts {
  readonly poolId: string;
}

/**
 * The markers that an incarnation has until it ends. A fork has two: it uses files that carry the id of its source, so nothing else in the
 * pool would show that it exists if its only marker were lost.
 */
export function markerKeys(incarnation: IncarnationMarker, isFork: boolean): readonly string[] {
  return markerPrefixes(incarnation.poolId, isFork).map((prefix) => prefix + markerName(incarnation));
}

/** Writes markers. Their body is the path, since a key may hold only its digest. */
export async function writeMarkers(store: ObjectStore, keys: readonly string[], path: string, signal: AbortSignal): Promise<void> {
  const writes = keys.map((key) => (limited: AbortSignal) => store.put(key, Buffer.from(path, "utf8"), limited));
  await allOrAbort(writes, signal);
}

/**
 * Replaces the markers of an incarnation that needs no files any more, or that never began, with its tombstone. That is permanent, so
 * that a collector can attribute the incarnation's files however late they arrive or become garbage.
 */
export async function writeTombstone(
  store: ObjectStore,
  incarnation: IncarnationMarker,
  markers: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  await store.put(tombstonesPrefix(incarnation.poolId) + markerName(incarnation), new Uint8Array(), signal);
  await Promise.all(markers.map((key) => store.delete(key, signal)));
}

/** Finds the marker, fork marker or tombstone of an incarnation, by the prefix of that kind. */
export async function findMarker(
  store: ObjectStore,
  prefix: string,
  repoId: string,
  signal: AbortSignal,
): Promise<MarkerParts | undefined> {
  const { objects } = await store.list({ prefix: `${prefix}${repoId}.`, maxKeys: 1 }, signal);
  return objects[0] && parseMarkerName(objects[0].key.slice(prefix.length));
}

/** The keys of the markers that a generation's incarnation should have but that are missing. `writeMarkers` restores them. */
export async function missingMarkers(generation: Generation, deps: SlotReadDeps, signal: AbortSignal): Promise<readonly string[]> {
  const { poolId, repoId, path, ancestors } = generation;
  const prefixes = markerPrefixes(poolId, ancestors.length > 0);
  const found = await Promise.all(prefixes.map((prefix) => findMarker(deps.store, prefix, repoId, signal)));
  const { n } = found.find((marker) => marker !== undefined) ?? (await firstOfIncarnation(generation, deps, signal));
  const name = markerName({ repoId, n, encodedPath: encodeRepositoryPath(path) });
  return prefixes.filter((_, at) => found[at] === undefined).map((prefix) => prefix + name);
}

function markerPrefixes(poolId: string, isFork: boolean): readonly string[] {
  return isFork ? [markersPrefix(poolId), forkMarkersPrefix(poolId)] : [markersPrefix(poolId)];
}
