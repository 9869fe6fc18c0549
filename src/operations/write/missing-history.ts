import { readLines } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { knownTips } from "./known-tips.ts";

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
