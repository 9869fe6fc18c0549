import { LRUCache } from "lru-cache";
import { entryLimit } from "../../base/index.ts";
import type { Generation, Pack, PublishResult } from "../../storage/index.ts";

const maxPacks = 300_000;

type RepositoryEpoch = Pick<Generation, "repoId" | "pruneEpoch">;

/**
 * Remembers the packs whose objects reference only objects that their repository has. A push to a repository that has no other packs needs
 * no history walk: it is enough that the pushed objects reference only existing ones. Only a prune removes objects, and begins an epoch.
 */
export class LinkedPacks {
  /** With `max`, the cache would allocate all its slots at once. */
  readonly #known = new LRUCache<string, true>(entryLimit(maxPacks));

  hasAll(epoch: RepositoryEpoch, packs: readonly Pack[]): boolean {
    return packs.every((pack) => this.#known.get(keyOf(epoch, pack)) === true);
  }

  add(epoch: RepositoryEpoch, pack: Pack): void {
    this.#known.set(keyOf(epoch, pack), true);
  }

  /** Adds the packs of a push whose objects were found to reference only objects that `base` has. */
  addPushed(base: Generation, { generation, packs }: PublishResult): void {
    // A prune since the check may have dropped what the new objects reference.
    if (generation.pruneEpoch === base.pruneEpoch) for (const pack of packs) this.add(generation, pack);
  }
}

function keyOf({ repoId, pruneEpoch }: RepositoryEpoch, { pack }: Pack): string {
  return `${repoId} ${pruneEpoch} ${pack.name}`;
}
