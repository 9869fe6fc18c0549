import { CodedError } from "../../base/index.ts";
import { listAll } from "../../objectstore/index.ts";
import { type ChangeDeps, type ChangeOptions, changeRepository } from "../commit/change-repository.ts";
import { checkNotLost, type LostRecordsDeps } from "../records/damage-error.ts";
import { formatOf } from "../records/formats.ts";
import type { Generation } from "../records/generation.ts";
import { decodeRepositoryPath, markersPrefix, parseMarkerName } from "../records/keys.ts";

/**
 * Writes a record that changes nothing for each live repository of a pool whose newest record has no checksum. Call it only while
 * records are written with one. Returns their number. Errors: `store_unavailable`, `outcome_unknown`.
 */
export async function addChecksums(
  poolId: string,
  options: ChangeOptions,
  deps: ChangeDeps & LostRecordsDeps,
  signal: AbortSignal,
): Promise<number> {
  const prefix = markersPrefix(poolId);
  const change = (base: Generation) => (base.format < formatOf.checksum ? {} : undefined);
  let added = 0;
  for (const { key } of await listAll(deps.store, prefix, signal)) {
    const marker = parseMarkerName(key.slice(prefix.length));
    if (!marker) continue;
    // The collection that precedes this has just read the newest record.
    const known = deps.reader.known(decodeRepositoryPath(marker.encodedPath) ?? "");
    if (known && !change(known)) continue;
    try {
      const newest = await deps.reader.newestOfEncoded(marker.encodedPath, signal);
      if (newest?.state !== "live" || !change(newest)) continue;
      await checkNotLost(newest.path, deps, signal);
      if ((await changeRepository({ path: newest.path, kind: "add checksum", change }, options, deps, signal)).written) added++;
    } catch (error) {
      // One repository must not hold up the others. The collector reports those that cannot be read.
      const isLocal = (["repository_not_found", "corrupt", "failed_precondition"] as const).some((code) => CodedError.is(error, code));
      if (!isLocal) throw error;
    }
  }
  return added;
}
