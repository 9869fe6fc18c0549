import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { walkFlags } from "./walk-flags.ts";

export interface CommitWithParents {
  readonly oid: string;
  readonly parents: readonly string[];
}

/** Yields the commits in the history of `oid`, newest first, in batches. Errors: those of `RepositoryVersion.output`. */
export async function* walkWithParents(
  version: Pick<RepositoryVersion, "output">,
  oid: string,
  { skip, maxCount }: { readonly skip: number; readonly maxCount: number },
  signal: AbortSignal,
): AsyncGenerator<readonly CommitWithParents[]> {
  const command = { command: "rev-list", flags: ["--parents", ...walkFlags({ skip, maxCount })], revisions: [oid] } as const;
  for await (const lines of readLines(version.output(command, signal))) {
    yield lines.map((line) => {
      const [first = "", ...parents] = line.split(" ");
      return { oid: first, parents };
    });
  }
}
