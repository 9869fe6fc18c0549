import { readLines } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** Each tip costs git time, and a few suffice to exclude most of what the repository has. */
const maxTips = 1000;
/** Bounds the scan if many refs share few commits. */
const maxScannedRefs = 10_000;

/** Packs the objects reachable from `tips` in `source` that `target` may lack, except those in `excluded`. Errors: `git_failed`. */
export async function* missingHistory(
  source: Pick<RepositoryVersion, "output">,
  target: RepositoryVersion,
  tips: readonly string[],
  excluded: ReadonlySet<string>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, undefined> {
  const input = revListInput(tips, target);
  // The source may lack some of these tips.
  const objects = source.output({ command: "rev-list", flags: ["--objects", "--ignore-missing", "--stdin"], input }, signal);
  const flags = ["--stdout", "--delta-base-offset", "--quiet"];
  yield* source.output({ command: "pack-objects", flags, input: withoutOids(objects, excluded) }, signal);
}

/** The input for `rev-list --stdin` that selects the history of `tips`, except most of what `target` has. */
export function revListInput(tips: readonly string[], target: RepositoryVersion): string {
  return [...tips, ...Array.from(knownTips(target), (oid) => `^${oid}`), ""].join("\n");
}

/** Drops lines that start with one of these ids. */
async function* withoutOids(text: AsyncIterable<Uint8Array>, oids: ReadonlySet<string>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const lines of readLines(text)) {
    const wanted = lines.filter((line) => !oids.has(/^[0-9a-f]*/.exec(line)?.[0] as string));
    if (wanted.length > 0) yield Buffer.from(`${wanted.join("\n")}\n`, "latin1");
  }
}

/** Commits that a repository has with their full history, so that a pack for it can exclude them. */
export function knownTips({ refs }: Pick<RepositoryVersion, "refs">): ReadonlySet<string> {
  const tips = new Set<string>();
  let scanned = 0;
  for (const { oid } of refs.withPrefix("refs/")) if (tips.add(oid).size === maxTips || ++scanned === maxScannedRefs) break;
  return tips;
}
