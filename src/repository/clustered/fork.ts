import { CodedError, runInSlices } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import { applyUpdates, emptyRefTable } from "../../refs/index.ts";
import type { Generation, RepositoryStorage } from "../../storage/index.ts";
import { creationsOf, forkedRefs } from "../forked-refs.ts";
import type { ForkOptions } from "../repositories.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./clustered-version.ts";
import { forkObjects } from "./fork-objects.ts";
import { ScratchDirs } from "./scratch-dirs.ts";

/** Compaction may replace the packs that a fork was to share. */
const maxAttempts = 4;

/** Forks a repository. The fork shares what it can of the packs of its source. */
export async function forkClustered(
  sourcePath: string,
  path: string,
  { branch, expiresAtMs = 0 }: ForkOptions,
  deps: ClusteredVersionDeps & { readonly storage: RepositoryStorage; readonly cache: RepositoryCache },
  signal: AbortSignal,
): Promise<Generation> {
  if (await deps.storage.newest(path, signal))
    throw new CodedError("repository_exists", "repository exists already", { relativePath: path });
  for (let attempt = 1; ; attempt++) {
    await using pin = await deps.cache.acquire(sourcePath, signal);
    const version = new ClusteredVersion(pin, deps);
    const { entries, symbolicRefs, oids, isAll } = await forkedRefs(pin, branch);
    // The fork gets a table of its own, whose digest would cover up damage to the cached ones.
    if (!isAll) await runInSlices(pin.refs.verify(), signal);
    const { objectFormat } = pin;
    const refs = isAll ? undefined : applyUpdates(emptyRefTable(objectFormat), creationsOf(entries, objectFormat), objectFormat);
    const forked = { refs: refs ?? pin.refs, head: branch ?? pin.head, tips: oids };
    await using scratch = new ScratchDirs(deps.cache);
    try {
      const objects = await version.read(() => forkObjects(pin, forked, { ...deps, scratch }, signal), signal);
      return await deps.storage.fork({ path, expiresAtMs, symbolicRefs, head: forked.head, ...objects, ...(refs && { refs }) }, signal);
    } catch (error) {
      if (attempt === maxAttempts || !CodedError.is(error, "conflict")) throw error;
    }
  }
}
