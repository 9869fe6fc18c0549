import { linkPacks, type RepositoryCache } from "../../cache/index.ts";
import type { Git, VersionView } from "../../git/index.ts";
import type { Generation } from "../../storage/index.ts";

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
