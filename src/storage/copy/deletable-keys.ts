import { findObject, listAll } from "../../objectstore/index.ts";
import { attachmentsPrefix, contentKeyOf, forksOfAcceptedKey, parseLfsKey } from "../lfs/lfs-keys.ts";
import { artifactsOf, type Generation } from "../records/generation.ts";
import { artifactKey, forkMarkersPrefix, markersPrefix, parseMarkerName, purgeTimesPrefix, tombstonesPrefix } from "../records/keys.ts";
import { listNewestSlot, readSlot } from "./copied-slot.ts";
import { forEachParallel, type Listing, type Listings } from "./listing.ts";
import type { Pass } from "./pass.ts";
import { surplus } from "./transfer.ts";

/** A purge renews its purge time before it deletes anything, so an older one does not explain what has vanished since the last pass. */
const maxPurgeMs = 6 * 3_600_000;

/** What the newest generations of a pool's live repositories need in the target. */
interface Needs {
  readonly artifactKeys: Set<string>;
  readonly repoIds: Set<string>;
  readonly ancestors: Set<string>;
  /** False if a newest record is damaged, has fields of a newer version, or lacks a file. An earlier generation may then be the last intact one. */
  isKnown: boolean;
}

/**
 * The keys of a pool that only the target has, and that its newest generations do not need, in the order of their deletion. The source may
 * have moved on since its records were copied, or may have lost an object of which the target has the only copy.
 */
export async function deletableKeys(
  poolId: string,
  listings: Listings,
  tombstones: Listing,
  pass: Pass,
  signal: AbortSignal,
): Promise<readonly (readonly string[])[]> {
  const needs = await readNeeds(poolId, listings, pass, signal);
  if (!needs.isKnown) return [];
  const purgeTimes = await listAll(pass.deps.source, purgeTimesPrefix(poolId), signal);
  const wasPurged = purgeTimes.some(({ lastModifiedMs }) => lastModifiedMs >= pass.options.currentAtMs - maxPurgeMs);
  const sourceContents = new Set([...listings.source.keys()].map(contentKeyOf));
  const isDeletable = (key: string) => {
    const marker = markerOf(poolId, key);
    if (marker) return !needs.repoIds.has(marker.repoId) && tombstones.has(tombstonesPrefix(poolId) + marker.name);
    const { repoId, kind } = parseLfsKey(key) ?? {};
    if (repoId === undefined) return !needs.artifactKeys.has(key);
    const isNeeded = needs.repoIds.has(repoId) || (kind === "file" && needs.ancestors.has(repoId));
    if (!isNeeded || kind === "upload" || key.startsWith(attachmentsPrefix({ poolId, repoId }))) return true;
    // Only a purge deletes an LFS object that is needed, and it deletes the receipts too.
    return wasPurged && /\/files\//.test(key) && !sourceContents.has(contentKeyOf(key));
  };
  const deletable = surplus(listings).filter(isDeletable);
  const rankOf = (key: string) => (forksOfAcceptedKey(key) !== undefined ? 0 : markerOf(poolId, key) ? 2 : 1);
  return [0, 1, 2].map((rank) => deletable.filter((key) => rankOf(key) === rank));
}

async function readNeeds(poolId: string, listings: Listings, pass: Pass, signal: AbortSignal): Promise<Needs> {
  const { target } = pass.deps;
  const needs: Needs = { artifactKeys: new Set(), repoIds: new Set(), ancestors: new Set(), isKnown: true };
  const keys = [...listings.source.keys(), ...listings.target.keys()];
  const encodedPaths = new Set(keys.flatMap((key) => markerOf(poolId, key)?.encodedPath ?? []));
  const add = (generation: Generation) => {
    needs.repoIds.add(generation.repoId);
    for (const ancestor of generation.ancestors) needs.ancestors.add(ancestor);
    for (const { name } of artifactsOf(generation)) needs.artifactKeys.add(artifactKey(poolId, name));
  };
  const isComplete = async (generation: Generation, limited: AbortSignal) => {
    for (const { name, sizeBytes } of artifactsOf(generation)) {
      const key = artifactKey(poolId, name);
      if ((listings.target.get(key) ?? (await findObject(target, key, limited)))?.sizeBytes !== sizeBytes) return false;
    }
    return true;
  };
  const read = async (encodedPath: string, limited: AbortSignal) => {
    const newest = await listNewestSlot(target, encodedPath, limited);
    if (!newest) return;
    const generation = (await readSlot(target, encodedPath, newest.n, limited))?.generation;
    if (!generation || generation.later) needs.isKnown = false;
    else if (generation.state === "live" && generation.poolId === poolId) {
      add(generation);
      if (!(await isComplete(generation, limited))) needs.isKnown = false;
    }
  };
  await forEachParallel([...encodedPaths], read, signal);
  return needs;
}

function markerOf(poolId: string, key: string) {
  const prefix = [markersPrefix(poolId), forkMarkersPrefix(poolId)].find((markers) => key.startsWith(markers));
  const name = prefix === undefined ? "" : key.slice(prefix.length);
  const parts = parseMarkerName(name);
  return parts && { ...parts, name };
}
