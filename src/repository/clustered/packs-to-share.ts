import { CodedError } from "../../base/index.ts";
import { type Artifact, type Generation, parseArtifactName } from "../../storage/index.ts";
import { holdExactly } from "./hold-exactly.ts";

/**
 * The generation without the packs of objects that were unreachable at the last full repack. Later writes may have reused such objects, so
 * check the result with `canShare` before using it.
 */
export function packsToShare(generation: Generation): Generation {
  const main = generation.packs.findIndex(({ bitmap }) => bitmap !== undefined);
  const packs = generation.packs.slice(Math.max(0, main));
  // Indexes and bitmaps describe only their own pack. A commit-graph describes the main pack that was written with it: one from an earlier
  // repack may name commits that are left out here.
  const { commitGraph } = generation;
  const fits = commitGraph !== undefined && packs.some(({ bitmap }) => bitmap && txidOf(bitmap) === txidOf(commitGraph));
  return { ...generation, packs, commitGraph: fits ? commitGraph : undefined };
}

/** Whether the packs are proven to be complete for `tips`, and to hold nothing that the tips do not reach. */
export async function canShare(...args: Parameters<typeof holdExactly>): Promise<boolean> {
  try {
    return await holdExactly(...args);
  } catch (error) {
    if (CodedError.is(error, "git_failed")) return false;
    throw error;
  }
}

function txidOf({ name }: Artifact): string | undefined {
  return parseArtifactName(name)?.txid;
}
