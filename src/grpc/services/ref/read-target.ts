import type { GitObject } from "../../../git/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** Reads the commit that a ref points at; undefined if it points at another type of object. Errors: `corrupt` if its object is missing. */
export async function readTarget(
  version: Pick<RepositoryVersion, "readObject">,
  { name, oid, peeled }: RefEntry,
  signal: AbortSignal,
): Promise<GitObject | undefined> {
  const options = { as: "commit" } as const;
  // Only a lookup by name detects a missing object as corruption, but it is slower.
  return (await version.readObject(peeled ?? oid, options, signal)) ?? (await version.readObject(name, options, signal));
}
