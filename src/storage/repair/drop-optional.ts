import { type ChangeDeps, type ChangeOptions, changeRepository } from "../commit/change-repository.ts";
import { type Artifact, artifactsOf, type Generation, type Pack } from "../records/generation.ts";
import { parseArtifactName } from "../records/keys.ts";

/** Whether an artifact only makes git faster. Compaction rebuilds such files. */
export function isOptional({ name }: Artifact): boolean {
  const ext = parseArtifactName(name)?.ext;
  return ext === "rev" || ext === "bitmap" || ext === "graph";
}

/** Writes a generation that no longer names some optional artifacts. Returns the newest generation. Errors: those of `changeRepository`. */
export async function dropOptional(
  incarnation: Generation,
  names: ReadonlySet<string>,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const isRetained = (artifact: Artifact | undefined): artifact is Artifact => artifact !== undefined && !names.has(artifact.name);
  const without = ({ reverseIndex, bitmap, ...pack }: Pack): Pack => ({
    ...pack,
    ...(isRetained(reverseIndex) ? { reverseIndex } : {}),
    ...(isRetained(bitmap) ? { bitmap } : {}),
  });
  const change = (base: Generation) =>
    artifactsOf(base).every(isRetained)
      ? undefined
      : { packs: base.packs.map(without), commitGraph: isRetained(base.commitGraph) ? base.commitGraph : undefined };
  return (await changeRepository({ path: incarnation.path, kind: "repair", incarnation, change }, options, deps, signal)).generation;
}
