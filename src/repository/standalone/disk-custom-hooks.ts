import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Random, randomHex } from "../../base/index.ts";
import { type CustomHooks, checkHookFiles, type HookFile } from "../custom-hooks/custom-hooks.ts";
import { readHookDirectory, writeHookDirectory } from "../custom-hooks/hook-directory.ts";
import type { DiskAccess, FoundRepository } from "./disk-access.ts";
import { undefinedIfGone } from "./file-stamp.ts";
import { sync } from "./migrate-pack.ts";
import { draftPrefix } from "./repository-life.ts";

/** The `custom_hooks` directories of bare repositories. */
export function diskCustomHooks(disk: DiskAccess, random: Random): CustomHooks {
  const replace = async ({ storage, repository: { gitDir } }: FoundRepository, files: readonly HookFile[]) => {
    const draft = join(storage.tempDir, `${draftPrefix}${randomHex(random, 8)}`);
    const [current, next, previous] = [join(gitDir, "custom_hooks"), join(draft, "next"), join(draft, "previous")];
    try {
      await writeHookDirectory(next, files);
      await rename(current, previous).catch(undefinedIfGone);
      await rename(next, current).catch(async (error: unknown) => {
        await rename(previous, current).catch(undefinedIfGone);
        throw error;
      });
      await sync(gitDir);
    } finally {
      await rm(draft, { recursive: true, force: true });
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
