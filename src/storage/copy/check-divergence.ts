import { CodedError } from "../../base/index.ts";
import { decodeRepositoryPath, repositoriesPrefix } from "../records/keys.ts";
import { listNewestSlot, readSlot } from "./copied-slot.ts";
import { foldersOf, forEachParallel, type StorePair } from "./listing.ts";

/**
 * Checks that the source has the newest record of each repository in the target, and so all its predecessors. Reads a record only if the
 * lists differ, or if the source wrote it since `currentAtMs`. Errors: `failed_precondition`.
 */
export async function checkNotDiverged({ source, target }: StorePair, currentAtMs: number, signal: AbortSignal): Promise<void> {
  const check = async (folder: string, limited: AbortSignal) => {
    const encodedPath = encodedPathOf(folder);
    const [theirs, ours] = await Promise.all([listNewestSlot(source, encodedPath, limited), listNewestSlot(target, encodedPath, limited)]);
    if (!ours || (theirs?.n === ours.n && theirs.sizeBytes === ours.sizeBytes && theirs.lastModifiedMs < currentAtMs)) return;
    const [original, copy] = await Promise.all([source, target].map((store) => readSlot(store, encodedPath, ours.n, limited)));
    const isAhead = !original && (theirs?.n ?? 0) <= ours.n;
    if (isAhead || (original?.generation && copy?.generation && original.digest !== copy.digest)) throw diverged(encodedPath, ours.n);
  };
  await forEachParallel(foldersOf(target, repositoriesPrefix, signal), check, signal);
}

/** The encoded path in a folder `repos/K/`. */
export function encodedPathOf(folder: string): string {
  return folder.slice(repositoriesPrefix.length, -1);
}

export function diverged(encodedPath: string, generation: number): CodedError {
  return new CodedError(
    "failed_precondition",
    "the target has diverged: it has a generation that the source lacks; copy to an empty store",
    {
      repository: decodeRepositoryPath(encodedPath) ?? encodedPath,
      generation,
    },
  );
}
