import { type RepositoryPin, refsKey } from "../../../cache/index.ts";
import type { FetchCommand } from "../../../git/index.ts";
import { contentDigest } from "../../../storage/index.ts";

/**
 * The cache key: equal for commands that may share a response. Pushes and compactions keep every object, so generations differ for a
 * command only in the refs that it depends on, and after a prune.
 */
export function responseKey({ generation, refs }: Pick<RepositoryPin, "generation" | "refs">, command: FetchCommand): string {
  const facts = { none: () => "", tags: () => refsKey({ generation, refs, prefix: "refs/tags/" }), all: () => contentDigest(generation) };
  return [generation.repoId, generation.pruneEpoch, command.digest, facts[command.refs]()].join(".");
}
