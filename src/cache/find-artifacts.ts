import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { makeDir } from "../base/index.ts";
import { parseArtifactName } from "../storage/index.ts";
import { artifactDigest } from "./artifact-digest.ts";

export interface ArtifactFile {
  /** The name of an artifact, or of a partial download. */
  readonly name: string;
  readonly path: string;
  readonly sizeBytes: number;
}

const partialSuffix = ".partial";

/** The name under which the cache keeps the prefix of an artifact whose download was interrupted. */
export function partialName(artifactName: string): string {
  return artifactName + partialSuffix;
}

/** The artifact that a cached file holds, whole or in part. */
export function artifactNameOf(fileName: string): string {
  return fileName.endsWith(partialSuffix) ? fileName.slice(0, -partialSuffix.length) : fileName;
}

/** The id of the repository that wrote a cached file's artifact. */
export function repoIdOf(fileName: string): string {
  return parseArtifactName(artifactNameOf(fileName))?.repoId ?? "";
}

/** The path of a cached file below `dir`: in one of 256 directories, by its artifact's digest. */
export function artifactPath(dir: string, name: string): string {
  return join(dir, artifactDigest(artifactNameOf(name)).slice(0, 2), name);
}

/** Finds the artifacts that an earlier process left in `dir`, oldest first. Creates `dir` if needed. Calls `onStray` for everything else. */
export async function findArtifacts(dir: string, onStray: (path: string) => void): Promise<readonly ArtifactFile[]> {
  const found: (ArtifactFile & { readonly mtimeMs: number })[] = [];
  await makeDir(dir);
  for (const fan of await readdir(dir)) {
    const names = await readdir(join(dir, fan)).catch(() => undefined);
    if (names === undefined) onStray(join(dir, fan));
    for (const name of names ?? []) {
      const path = join(dir, fan, name);
      const stats = await stat(path).catch(() => undefined);
      if (!stats?.isFile() || parseArtifactName(artifactNameOf(name)) === undefined || artifactPath(dir, name) !== path) onStray(path);
      else found.push({ name, path, sizeBytes: stats.size, mtimeMs: stats.mtimeMs });
    }
  }
  return found.sort((a, b) => a.mtimeMs - b.mtimeMs);
}
