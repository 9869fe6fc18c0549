import { CodedError } from "../../base/index.ts";
import { linkPacks, type RepositoryCache } from "../../cache/index.ts";
import type { Git, VersionView } from "../../git/index.ts";
import { type Generation, packsInRoles } from "../../storage/index.ts";

/**
 * The generation without the packs of objects that were unreachable at the last full repack. Later writes may have reused such objects, so
 * check the result with `canShare` before using it.
 */
export function packsToShare(generation: Generation): Generation {
  return { ...generation, packs: packsInRoles(generation.packs, "internal", "topics", "base", "added") };
}

/** As `packsToShare`, and also without the pack of objects that no branch or tag reached. */
export function packsOfBranches(generation: Generation): Generation {
  return { ...generation, packs: packsInRoles(generation.packs, "topics", "base", "added") };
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

/**
 * Whether the packs of `source` hold the history of `tips` and nothing else. The object directory of `view` may have other packs, also from
 * later pushes. Errors: `git_failed`, also if an object of that history is in none of these packs.
 */
export async function holdExactly(
  source: Generation,
  view: VersionView,
  tips: ReadonlySet<string>,
  { cache, git }: { readonly cache: RepositoryCache; readonly git: Git },
  signal: AbortSignal,
): Promise<boolean> {
  await using quarantine = await cache.quarantine();
  const { gitDir, objectDir } = await view.snapshot(signal);
  await linkPacks(objectDir, source, source.packs, quarantine.dir);
  const { refs, symbolicRefs, head, objectFormat } = view;
  const shared = { refs, symbolicRefs, head, objectFormat, snapshot: async () => ({ gitDir, objectDir: quarantine.dir }) };
  return await git.holdsExactly(shared, tips, signal);
}
