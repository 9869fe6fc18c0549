import type { ByteString } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { Git } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { LocalPack, PushRestrictions, RefUpdate } from "../../../refs/index.ts";
import type { Generation, PublishRequest } from "../../../storage/index.ts";
import { originRules, type WriteRequest } from "../../write/write-request.ts";
import { CacheRepair } from "../read/cache-repair.ts";

export interface PublishRequestDeps {
  readonly cache: Pick<RepositoryCache, "acquireGeneration" | "reportDamage">;
  readonly git: Pick<Git, "quarantine">;
  readonly logger: Logger;
  readonly pushRestrictions?: PushRestrictions | undefined;
}

/** Checked writes that are committed together: all of them or none, if there are several. */
interface CheckedWrites {
  readonly requests: readonly WriteRequest<unknown>[];
  readonly actors: readonly string[];
  /** Those of all requests. */
  readonly updates: readonly RefUpdate[];
  readonly packs: readonly LocalPack[];
  /** The directory with their objects. */
  readonly quarantineDir: () => Promise<string>;
}

/** The request to the storage for one write or a batch, checked against `pin`. */
export function publishRequest(pin: VersionPin, writes: CheckedWrites, deps: PublishRequestDeps): PublishRequest {
  const { requests, actors, updates, packs, quarantineDir } = writes;
  const outboxes = requests.flatMap(({ outbox }) => outbox ?? []);
  const prerequisite = Promise.all(outboxes.map(({ written }) => written));
  // The storage reports a failure, if it gets that far.
  prerequisite.catch(() => {});
  return {
    path: pin.generation.path,
    base: pin.generation,
    updates,
    atomic: requests.length > 1 || requests.some(({ atomic }) => atomic),
    packs,
    prerequisite,
    committedEntries: (results) => {
      const left = [...results];
      return requests.flatMap(({ commands, outbox }) => {
        const own = left.splice(0, commands.length);
        return outbox?.committedEntries(own) ?? [];
      });
    },
    keepsTargets: outboxes.length > 0,
    keepsHead: requests.some(({ origin }) => !originRules[origin].setsHead),
    pushes: requests.length,
    actor: [...new Set(actors)].filter((actor) => actor !== "").join(", "),
    restrictions: requests.some(({ origin }) => originRules[origin].restrictions) ? deps.pushRestrictions : undefined,
    disconnected: async (base, moved, signal) => await disconnectedRefs(base, await quarantineDir(), moved, deps, signal),
    isFastForward: async (update, signal) =>
      await (await deps.git.quarantine(pin, { dir: await quarantineDir() }, signal)).isFastForward(update, signal),
  };
}

/**
 * After a lost race, returns the refs whose new value is not connected on the winner's generation `base`, with the objects in the
 * quarantine `dir`. Checks again if damaged files in the cache hid objects.
 */
export async function disconnectedRefs(
  base: Generation,
  dir: string,
  updates: readonly RefUpdate[],
  deps: PublishRequestDeps,
  signal: AbortSignal,
): Promise<readonly ByteString[]> {
  await using pin = await deps.cache.acquireGeneration(base, signal);
  const check = async () => await (await deps.git.quarantine(pin, { dir }, signal)).disconnected(updates, signal);
  const refs = await check();
  return refs.length > 0 && (await new CacheRepair(pin, deps).afterMissingObjects(signal)) ? await check() : refs;
}
