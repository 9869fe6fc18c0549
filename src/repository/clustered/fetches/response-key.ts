import { createHash } from "node:crypto";
import type { RepositoryPin } from "../../../cache/index.ts";
import type { FetchCommand } from "../../../git/index.ts";
import type { RefView } from "../../../refs/index.ts";

const tagDigests = new WeakMap<RefView, string>();

/**
 * The cache key: equal for commands that may share a response. Pushes and compactions keep every object, so generations differ for a
 * command only in the refs that it depends on, and after a prune.
 */
export function responseKey({ generation, refs }: Pick<RepositoryPin, "generation" | "refs">, command: FetchCommand): string {
  const facts = { none: () => "", tags: () => tagsDigest(refs), all: () => generation.digest };
  return [generation.repoId, generation.pruneEpoch, command.digest, facts[command.refs]()].join(".");
}

function tagsDigest(refs: RefView): string {
  const cached = tagDigests.get(refs);
  if (cached !== undefined) return cached;
  const hash = createHash("sha256");
  for (const { name, oid } of refs.withPrefix("refs/tags/")) hash.update(`${oid} ${name}\n`, "latin1");
  const digest = hash.digest("hex");
  tagDigests.set(refs, digest);
  return digest;
}
