import { lstat, open, readdir, readFile, readlink, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CodedError, compareUtf8, makeDir, undefinedIfNotFound } from "../../base/index.ts";
import { fsyncPath } from "../standalone/migrate-pack.ts";
import { type HookFile, maxHookBytes, maxHookFiles } from "./custom-hooks.ts";

/**
 * Reads a directory of hooks, which may be missing. Symbolic links in it are not followed. An archive need not list the directories that
 * its paths imply, so those are left out if they exceed the limit. Errors: `limit_exceeded`.
 */
export async function readHookDirectory(dir: string, signal: AbortSignal): Promise<readonly HookFile[]> {
  const files: HookFile[] = [];
  const implied = new Set<string>();
  let totalBytes = 0;
  const visit = async (prefix: string): Promise<void> => {
    for (const name of ((await readdir(join(dir, prefix)).catch(undefinedIfNotFound)) ?? []).sort(compareUtf8)) {
      signal.throwIfAborted();
      const path = prefix + name;
      const file = join(dir, path);
      const stats = await lstat(file);
      const mode = stats.mode & 0o777;
      totalBytes += stats.isFile() ? stats.size : 0;
      if (prefix !== "") implied.add(prefix.slice(0, -1));
      if (totalBytes > maxHookBytes || files.length - implied.size === maxHookFiles) {
        throw new CodedError("limit_exceeded", "the custom hooks are too large", { maxHookBytes, maxHookFiles });
      }
      if (stats.isFile()) files.push({ path, type: "file", mode, content: await readFile(file) });
      else if (stats.isSymbolicLink()) files.push({ path, type: "link", mode, content: await readlink(file, "buffer") });
      else if (stats.isDirectory()) {
        files.push({ path, type: "directory", mode, content: Buffer.alloc(0) });
        await visit(`${path}/`);
      }
    }
  };
  await visit("");
  return files.length > maxHookFiles ? files.filter(({ path }) => !implied.has(path)) : files;
}

/** Writes checked hook files durably into a new directory. */
export async function writeHookDirectory(dir: string, files: readonly HookFile[]): Promise<void> {
  const directories = new Set([dir, ...files.map(({ path, type }) => (type === "directory" ? join(dir, path) : dirname(join(dir, path))))]);
  for (const directory of directories) await makeDir(directory);
  for (const { path, mode, content } of files.filter(({ type }) => type === "file")) {
    await using file = await open(join(dir, path), "wx", 0o600);
    await file.writeFile(content);
    await file.chmod((mode & 0o777) | 0o400);
    await file.sync();
  }
  // Links come last, so that nothing is written through one, even on a case-insensitive disk.
  for (const { path, content } of files.filter(({ type }) => type === "link")) await symlink(content, join(dir, path));
  for (const directory of directories) await fsyncPath(directory);
}
