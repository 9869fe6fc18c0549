import { lstat, readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Random, randomHex, undefinedIfNotFound } from "../../base/index.ts";
import { type CustomHooks, checkHookFiles, type HookFile } from "../custom-hooks/custom-hooks.ts";
import { readHookDirectory, writeHookDirectory } from "../custom-hooks/hook-directory.ts";
import type { DiskAccess, FoundRepository } from "./disk-access.ts";
import { fsyncPath } from "./migrate-pack.ts";
import { draftPrefix } from "./repository-lifecycle.ts";

/** The `custom_hooks` directories of bare repositories. */
export function diskCustomHooks(disk: DiskAccess, random: Random): CustomHooks {
  const replace = async ({ storage, repository: { gitDir } }: FoundRepository, files: readonly HookFile[]) => {
    const tempDir = join(storage.tempDir, `${draftPrefix}${randomHex(random, 8)}`);
    try {
      await writeHookDirectory(tempDir, files);
      await moveOver(tempDir, join(gitDir, "custom_hooks"));
      await fsyncPath(gitDir);
    } finally {
      await rm(tempDir, { recursive: true, force: true });
    }
  };
  return {
    get: async (name, signal) => await readHookDirectory(join((await disk.find(name, signal)).repository.gitDir, "custom_hooks"), signal),
    set: async (name, files, signal) => {
      checkHookFiles(files);
      await disk.change(name, (found) => replace(found, files), signal);
    },
  };
}

/**
 * Gives `to` the content of `from`. No system call that Node offers swaps two directories, so each file replaces its predecessor atomically,
 * and obsolete files go last. A push during the swap, or after a crash in it, finds every hook in its old or its new version.
 */
async function moveOver(from: string, to: string): Promise<void> {
  const [next, current] = await Promise.all([lstat(from), lstat(to).catch(undefinedIfNotFound)]);
  if (!next.isDirectory() || !current?.isDirectory()) {
    if (current && next.isDirectory() !== current.isDirectory()) await rm(to, { recursive: true });
    return await rename(from, to);
  }
  const names = new Set(await readdir(from));
  for (const name of names) await moveOver(join(from, name), join(to, name));
  await fsyncPath(to);
  for (const name of await readdir(to)) if (!names.has(name)) await rm(join(to, name), { recursive: true });
  await fsyncPath(to);
}
