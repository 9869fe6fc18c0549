import { open, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { errnoOf, undefinedIfNotFound } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";

/** The `.keep` file of a pack. It stops a concurrent `git repack` from deleting the pack before its refs have moved. */
export function keepFileOf(objectDir: string, pack: LocalPack): string {
  return join(objectDir, "pack", basename(pack.packFile).replace(/\.pack$/, ".keep"));
}

/** Moves a pack into a repository and syncs it to the disk. Writes `keepText` to its `.keep` file, which the caller removes. */
export async function migratePack(objectDir: string, pack: LocalPack, keepText: string): Promise<void> {
  const packDir = join(objectDir, "pack");
  // Git finds a pack by its index, so the index is moved last.
  const files = [pack.packFile, ...(pack.reverseIndexFile ? [pack.reverseIndexFile] : []), pack.indexFile];
  await Promise.all(files.map(fsyncPath));
  await writeFile(keepFileOf(objectDir, pack), keepText, { flag: "wx" }).catch((error: unknown) => {
    if (errnoOf(error) !== "EEXIST") throw error;
  });
  // The name is derived from the content, so a pack with this name has the same objects.
  if (await stat(join(packDir, basename(pack.indexFile))).catch(undefinedIfNotFound)) return;
  for (const file of files) await rename(file, join(packDir, basename(file)));
  await fsyncPath(packDir);
}

/** Removes a keep file, unless another program wrote it. */
export async function releasePack(keepFile: string, keepText: string): Promise<void> {
  const text = await readFile(keepFile, "utf8").catch(() => undefined);
  if (text === keepText) await rm(keepFile, { force: true });
}

/** Syncs a file or directory to the disk. */
export async function fsyncPath(path: string | Buffer): Promise<void> {
  await using file = await open(path, "r");
  await file.sync();
}
