import { CodedError } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import { applyUpdates, emptyRefTable, type RefEntry } from "../../refs/index.ts";
import type { Generation, RepositoryStorage } from "../../storage/index.ts";
import { creationsOf, forkedRefs } from "../forked-refs.ts";
import type { ForkOptions } from "../repositories.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./clustered-version.ts";
import { generationSizeBytes } from "./generation-size.ts";
import { canShare, packsToShare } from "./packs-to-share.ts";

/** Compaction may replace the packs that a fork was to share. */
const maxAttempts = 4;

/**
 * Forks a repository. The fork shares the packs of its source if they hold exactly what its refs reach, which copies nothing. Otherwise it
 * gets a pack of its own: it must lack no object, and git serves any object that it finds to whoever knows the id.
 */
export async function forkClustered(
  sourcePath: string,
  path: string,
  { branch, expiresAtMs = 0 }: ForkOptions,
  deps: ClusteredVersionDeps & { readonly storage: RepositoryStorage; readonly cache: RepositoryCache },
  signal: AbortSignal,
): Promise<Generation> {
  for (let attempt = 1; ; attempt++) {
    await using pin = await deps.cache.acquire(sourcePath, signal);
    const version = new ClusteredVersion(pin, deps);
    const { entries, symbolicRefs, oids, isAll } = forkedRefs(pin, branch);
    const source = packsToShare(pin.generation);
    const request = { path, source, expiresAtMs, symbolicRefs, ...(branch === undefined ? {} : { head: branch }) };
    try {
      if (await version.read((view) => canShare(source, view, oids, deps, signal), signal)) {
        return await deps.storage.fork(isAll ? request : { ...request, refs: table(entries, source) }, signal);
      }
      if (await deps.storage.newest(path, signal))
        throw new CodedError("repository_exists", "repository exists already", { relativePath: path });
      await using quarantine = await deps.cache.quarantine(generationSizeBytes(pin.generation));
      const pack = await version.read((view) => deps.git.packHistory(view, oids, quarantine.dir, signal), signal);
      return await deps.storage.fork({ ...request, refs: table(entries, source), packs: pack ? [pack] : [] }, signal);
    } catch (error) {
      if (attempt === maxAttempts || !CodedError.is(error, "conflict")) throw error;
    }
  }
}

function table(entries: readonly RefEntry[], { objectFormat }: Generation) {
  return applyUpdates(emptyRefTable(objectFormat), creationsOf(entries, objectFormat), objectFormat);
}
