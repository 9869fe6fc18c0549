import type { ByteString } from "../../base/index.ts";
import { type GitObject, type ObjectInfo, type ReadObjectOptions, readLines } from "../../git/index.ts";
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

/** The types of many objects, by their full ids. Those that the repository lacks are left out. Errors: `git_failed`. */
export async function objectTypes(
  repository: Pick<RepositoryVersion, "output">,
  oids: Iterable<string>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, ObjectInfo["type"]>> {
  const types = new Map<string, ObjectInfo["type"]>();
  const input = Array.from(new Set(oids), (oid) => `${oid}\n`).join("");
  if (input === "") return types;
  for await (const lines of readLines(repository.output({ command: "cat-file", flags: ["--batch-check"], input }, signal))) {
    for (const [oid = "", type, size] of lines.map((line) => line.split(" ")))
      if (size !== undefined) types.set(oid, type as ObjectInfo["type"]);
  }
  return types;
}
