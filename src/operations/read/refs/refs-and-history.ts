import { readLines } from "../../../git/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** The refs among `refs` that contain the commit `oid`, found in a single walk. Errors: those of `RepositoryVersion.output`. */
export async function refsContaining(
  version: Pick<RepositoryVersion, "output">,
  refs: readonly RefEntry[],
  oid: string,
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  const descendants = await listedTips(version, refs, { excluded: oid, flags: ["--ancestry-path"] }, signal);
  return refs.filter((ref) => tipOf(ref) === oid || descendants.has(tipOf(ref)));
}

/** The refs among `refs` that are reachable from the commit `oid`. Errors: those of `RepositoryVersion.output`. */
export async function refsMergedInto(
  version: Pick<RepositoryVersion, "output">,
  refs: readonly RefEntry[],
  oid: string,
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  const unmerged = await listedTips(version, refs, { excluded: oid, flags: [] }, signal);
  return refs.filter((ref) => !unmerged.has(tipOf(ref)));
}

/** The ref tips that `git rev-list` prints when it walks from them and excludes the history of `excluded`. */
async function listedTips(
  version: Pick<RepositoryVersion, "output">,
  refs: readonly RefEntry[],
  { excluded, flags }: { readonly excluded: string; readonly flags: readonly string[] },
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  const tips = new Set(refs.map(tipOf));
  tips.delete(excluded);
  const listed = new Set<string>();
  if (tips.size === 0) return listed;
  const input = `^${excluded}\n${[...tips].join("\n")}\n`;
  for await (const oids of readLines(version.output({ command: "rev-list", flags: ["--stdin", ...flags], input }, signal))) {
    for (const oid of oids) if (tips.has(oid)) listed.add(oid);
    if (listed.size === tips.size) break;
  }
  return listed;
}

function tipOf({ oid, peeled }: RefEntry): string {
  return peeled ?? oid;
}
