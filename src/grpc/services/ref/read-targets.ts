import type { GitObject } from "../../../git/index.ts";
import { mapAhead } from "../../../operations/read/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** A ref with the objects that it points at. */
export interface RefTarget {
  readonly ref: RefEntry;
  /** Undefined if the ref leads to another type of object. That can be a blob of any size, which is not read. */
  readonly commit: GitObject | undefined;
  /** Only if it is an annotated tag, and those are wanted. */
  readonly tag: GitObject | undefined;
}

const batchSize = 128;

/** Reads the targets of refs, in order, in batches. Errors: `corrupt` if a ref's object is missing. */
export async function* readTargets(
  version: Pick<RepositoryVersion, "readObject" | "readMany">,
  refs: readonly RefEntry[],
  { withTags }: { readonly withTags: boolean },
  signal: AbortSignal,
): AsyncGenerator<readonly RefTarget[]> {
  const hasTag = ({ peeled }: RefEntry) => withTags && peeled !== undefined;
  const readBatch = async (start: number): Promise<readonly RefTarget[]> => {
    const batch = refs.slice(start, start + batchSize);
    const [commits, tags] = await Promise.all([
      version.readMany(
        batch.map(({ oid, peeled }) => peeled ?? oid),
        "commit",
        signal,
      ),
      version.readMany(
        batch.filter(hasTag).map(({ oid }) => oid),
        "tag",
        signal,
      ),
    ]);
    let tagCount = 0;
    return batch.map((ref, at) => ({ ref, commit: commits[at], tag: hasTag(ref) ? tags[tagCount++] : undefined }));
  };
  const starts = Array.from({ length: Math.ceil(refs.length / batchSize) }, (_, at) => at * batchSize);
  for await (const batch of mapAhead(starts, readBatch, 2)) {
    let ready: RefTarget[] = [];
    for (const target of batch) {
      const { ref, commit, tag } = target;
      ready.push(target);
      if (commit && (tag || !hasTag(ref))) continue;
      // What is left may be very large, so it ends a batch. Only a lookup by name detects a missing object as corruption.
      ready[ready.length - 1] = {
        ref,
        commit: commit ?? (await version.readObject(ref.name, { as: "commit" }, signal)),
        tag: tag ?? (hasTag(ref) ? await version.readObject(ref.name, {}, signal) : undefined),
      };
      yield ready;
      ready = [];
    }
    if (ready.length > 0) yield ready;
  }
}
