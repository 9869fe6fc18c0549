import type { ByteString } from "../../base/index.ts";
import type { GitObject, ReadObjectOptions } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { mapAhead } from "./map-ahead.ts";

/** An object with the revision that named it. */
export interface FoundObject {
  readonly revision: ByteString;
  /** Undefined if the revision names nothing. */
  readonly object: GitObject | undefined;
}

/**
 * Reads many objects, in the order of `revisions`, with a bounded number in memory at a time. Errors: those of
 * `RepositoryVersion.readObject`.
 */
export function readObjects(
  version: Pick<RepositoryVersion, "readObject">,
  revisions: Iterable<ByteString> | AsyncIterable<ByteString>,
  options: ReadObjectOptions,
  signal: AbortSignal,
): AsyncGenerator<FoundObject> {
  return mapAhead(revisions, async (revision) => ({ revision, object: await version.readObject(revision, options, signal) }));
}
