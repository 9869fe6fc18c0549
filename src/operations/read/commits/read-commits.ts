import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../map-ahead.ts";
import type { FoundObject } from "../read-objects.ts";

/** Revisions in batches. */
export type RevisionBatches = Iterable<readonly ByteString[]> | AsyncIterable<readonly ByteString[]>;

const maxBatchSize = 256;
/** The next batches are read while the caller processes the current one. */
const readAheadBatches = 2;

/**
 * Reads the commits that `revisions` name, in order, in batches to amortize the cost per commit. Errors: those of
 * `RepositoryVersion.readObject`.
 */
export async function* readCommits(
  version: Pick<RepositoryVersion, "readObject" | "readMany">,
  revisions: RevisionBatches,
  signal: AbortSignal,
): AsyncGenerator<readonly FoundObject[]> {
  const read = async (batch: readonly ByteString[]) => {
    const commits = await version.readMany(batch, "commit", signal);
    return batch.map((revision, at): FoundObject => ({ revision, object: commits[at] }));
  };
  for await (const batch of mapAhead(splitBatches(revisions), read, readAheadBatches)) {
    let ready: FoundObject[] = [];
    for (const found of batch) {
      if (found.object) ready.push(found);
      else {
        // It may be very large, so it is yielded alone.
        if (ready.length > 0) yield ready;
        ready = [];
        yield [{ revision: found.revision, object: await version.readObject(found.revision, { as: "commit" }, signal) }];
      }
    }
    if (ready.length > 0) yield ready;
  }
}

async function* splitBatches(batches: RevisionBatches): AsyncGenerator<readonly ByteString[]> {
  for await (const batch of batches) for (let at = 0; at < batch.length; at += maxBatchSize) yield batch.slice(at, at + maxBatchSize);
}
