import type { Artifact, Generation, Pack } from "./generation.ts";

/** The names of the packfiles in a list of packs. */
export function artifactNames(packs: readonly Pack[]): ReadonlySet<string> {
  return new Set(packs.map(({ pack }) => pack.name));
}

/** Everything in the pool that a generation needs. */
export function artifactsOf({ packs, refTables, commitGraph }: Pick<Generation, "packs" | "refTables" | "commitGraph">): Artifact[] {
  const files = packs.flatMap(({ pack, index, reverseIndex, bitmap }) => [pack, index, reverseIndex, bitmap]);
  return [...files, ...refTables, commitGraph].filter((artifact) => artifact !== undefined);
}
