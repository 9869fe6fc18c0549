import { decodeLfsPointer, type LfsObjectId, lfsPointerCutoffBytes } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../../read/index.ts";
import { revListInput } from "../missing-history.ts";

const smallBlobs = ["--filter=object:type=blob", `--filter=blob:limit=${lfsPointerCutoffBytes}`, "--filter-provided-objects"];

/** The LFS pointers in the history of `tip` in `source` that `target` may lack. Errors: `git_failed`. */
export async function* newPointers(
  source: RepositoryVersion,
  target: RepositoryVersion,
  tip: string,
  signal: AbortSignal,
): AsyncGenerator<LfsObjectId> {
  const flags = ["--objects", "--ignore-missing", "--stdin", ...smallBlobs];
  for await (const lines of readLines(source.output({ command: "rev-list", flags, input: revListInput([tip], target) }, signal))) {
    for await (const blob of mapAhead(lines, (line) => source.readObject(line.slice(0, tip.length), {}, signal))) {
      const pointer = blob && decodeLfsPointer(blob.content);
      if (pointer) yield pointer;
    }
  }
}
