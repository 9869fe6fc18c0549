import { constants } from "node:fs";
import { access, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { CodedError, compareUtf8, errnoOf } from "../base/index.ts";
import type { HookPhase } from "./hooked-push.ts";

/** The server hooks of a repository: absolute paths in the order in which they run. */
export interface ScriptFiles extends Readonly<Record<HookPhase, readonly string[]>> {
  /** Files that are named like hooks but do not run. */
  readonly skipped: readonly SkippedFile[];
}

interface SkippedFile {
  readonly phase: HookPhase;
  readonly file: string;
  readonly cause: string;
}

/**
 * Finds the hooks of one repository in each of `ownDirs`, then those of all repositories in `commonDir`, as Gitaly does: `ownDir/<phase>`,
 * `ownDir/<phase>.d/*`, `commonDir/<phase>.d/*`. Files that are not executable, or whose name ends in `~`, do not run. Errors:
 * `failed_precondition` if a directory cannot be read, so that no push bypasses its hooks.
 */
export async function findScripts(ownDirs: readonly string[], commonDir: string | undefined): Promise<ScriptFiles> {
  const own = await Promise.all(ownDirs.map(async (dir) => ({ dir, names: await list(dir) })));
  const skipped: SkippedFile[] = [];
  const find = async (phase: HookPhase) => {
    const folder = `${phase}.d`;
    const candidates: string[] = [];
    for (const { dir, names } of own) {
      if (names.includes(phase)) candidates.push(join(dir, phase));
      if (names.includes(folder)) candidates.push(...(await filesIn(join(dir, folder))));
    }
    if (commonDir !== undefined) candidates.push(...(await filesIn(join(commonDir, folder))));
    const states = await Promise.all(candidates.map(stateOf));
    for (const [i, file] of candidates.entries()) {
      const state = states[i];
      // Such as `.gitkeep`.
      if (typeof state === "object" && !basename(file).startsWith(".")) skipped.push({ phase, file, ...state });
    }
    return candidates.filter((_, i) => states[i] === "hook");
  };
  const [preReceive, update, postReceive] = await Promise.all([find("pre-receive"), find("update"), find("post-receive")]);
  return { "pre-receive": preReceive, update, "post-receive": postReceive, skipped };
}

/** The hooks that git would run from `dir`, but a node does not. Never rejects. */
export async function findMisplacedScripts(dir: string): Promise<readonly string[]> {
  const files = ["pre-receive", "update", "post-receive"].map((phase) => join(dir, phase));
  const states = await Promise.all(files.map(stateOf));
  return files.filter((_, i) => states[i] === "hook");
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

async function stateOf(file: string): Promise<"hook" | "no hook" | Pick<SkippedFile, "cause">> {
  if (file.endsWith("~")) return "no hook";
  try {
    if ((await stat(file)).isDirectory()) return "no hook";
    await access(file, constants.X_OK);
    return "hook";
  } catch (error) {
    if (errnoOf(error) !== "EACCES") return { cause: "it is a dangling symbolic link" };
    return { cause: "it is not executable for the node's user, or is on a noexec mount" };
  }
}
