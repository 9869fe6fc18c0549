import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";
import { undefinedIfNotFound } from "../base/index.ts";

export interface FoundFile {
  /** Relative to the directory that was searched. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly modifiedMs: number;
}

/** All files below `dir`, which may be missing or change meanwhile. Symbolic links are not followed. */
export async function filesBelow(dir: string, signal: AbortSignal, prefix = ""): Promise<readonly FoundFile[]> {
  signal.throwIfAborted();
  const names = (await readdir(dir).catch(undefinedIfNotFound)) ?? [];
  const found = await Promise.all(
    names.map(async (name) => {
      const stats = await lstat(join(dir, name)).catch(undefinedIfNotFound);
      if (stats?.isDirectory()) return await filesBelow(join(dir, name), signal, `${prefix}${name}/`);
      return stats ? [{ path: prefix + name, sizeBytes: stats.size, modifiedMs: stats.mtimeMs }] : [];
    }),
  );
  return found.flat();
}

export function totalBytes(files: readonly Pick<FoundFile, "sizeBytes">[]): number {
  return files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
