import { constants } from "node:fs";
import { access, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, compareUtf8, errnoOf } from "../base/index.ts";
import type { HookPhase } from "./hooked-push.ts";

/** The server hooks of a repository: absolute paths in the order in which they run. */
export type ScriptFiles = Readonly<Record<HookPhase, readonly string[]>>;

/**
 * Finds the hooks of one repository in each of `ownDirs`, then those of all repositories in `commonDir`, as Gitaly does: `ownDir/<phase>`,
 * `ownDir/<phase>.d/*`, `commonDir/<phase>.d/*`. Files that are not executable, or whose name ends in `~`, are ignored. Errors:
 * `failed_precondition` if a directory cannot be read, so that no push bypasses its hooks.
 */
export async function findScripts(ownDirs: readonly string[], commonDir: string | undefined): Promise<ScriptFiles> {
  const own = await Promise.all(ownDirs.map(async (dir) => ({ dir, names: await list(dir) })));
  const find = async (phase: HookPhase) => {
    const folder = `${phase}.d`;
    const candidates: string[] = [];
    for (const { dir, names } of own) {
      if (names.includes(phase)) candidates.push(join(dir, phase));
      if (names.includes(folder)) candidates.push(...(await filesIn(join(dir, folder))));
    }
    if (commonDir !== undefined) candidates.push(...(await filesIn(join(commonDir, folder))));
    const areHooks = await Promise.all(candidates.map(isHook));
    return candidates.filter((_, i) => areHooks[i]);
  };
  const [preReceive, update, postReceive] = await Promise.all([find("pre-receive"), find("update"), find("post-receive")]);
  return { "pre-receive": preReceive, update, "post-receive": postReceive };
}

async function filesIn(dir: string): Promise<string[]> {
  return (await list(dir)).sort(compareUtf8).map((name) => join(dir, name));
}

async function list(dir: string): Promise<string[]> {
  try {
    return await readdir(dir);
  } catch (cause) {
    const errno = errnoOf(cause);
    // The last one is for a repository whose name is too long for a directory.
    if (errno === "ENOENT" || errno === "ENOTDIR" || errno === "ENAMETOOLONG") return [];
    throw new CodedError("failed_precondition", "the server cannot read its hooks", { dir, errno }, { cause });
  }
}

async function isHook(file: string): Promise<boolean> {
  if (file.endsWith("~")) return false;
  try {
    await access(file, constants.X_OK);
    return !(await stat(file)).isDirectory();
  } catch {
    return false;
  }
}
