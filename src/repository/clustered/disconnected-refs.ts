import type { ByteString } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Git } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { RefUpdate } from "../../refs/index.ts";
import type { Generation } from "../../storage/index.ts";
import { CacheRepair } from "./cache-repair.ts";

export interface DisconnectedRefsDeps {
  readonly cache: Pick<RepositoryCache, "acquireGeneration" | "reportDamage">;
  readonly git: Pick<Git, "disconnected">;
  readonly logger: Logger;
}

/**
 * After a lost race, returns the refs whose new value is not connected on the winner's generation `base`. Checks again if damaged files in
 * the cache hid objects.
 */
export async function disconnectedRefs(
  base: Generation,
  { quarantineDir, updates }: { readonly quarantineDir: string; readonly updates: readonly RefUpdate[] },
  deps: DisconnectedRefsDeps,
  signal: AbortSignal,
): Promise<readonly ByteString[]> {
  await using pin = await deps.cache.acquireGeneration(base, signal);
  const check = () => deps.git.disconnected(pin, quarantineDir, updates, signal);
  const refs = await check();
  return refs.length > 0 && (await new CacheRepair(pin, deps).afterMissingObjects(signal)) ? await check() : refs;
}
