import { constants } from "node:fs";
import { access, lstat, readdir, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { CodedError, compareUtf8, errnoOf } from "../base/index.ts";
import type { HookPhase } from "./hooked-push.ts";

/** The server hooks of a repository: absolute paths in the order in which they run. */
export interface ScriptFiles extends Readonly<Record<HookPhase, readonly string[]>> {
  /** Files that are named like hooks but do not run. */
  readonly skipped: readonly FaultyFile[];
  /** Those of the hooks that cannot be read. They count as hooks that cannot start. */
  readonly unreadable: readonly FaultyFile[];
}

interface FaultyFile {
  readonly phase: HookPhase;
  readonly file: string;
  readonly cause: string;
}

/** A directory and the names in it. */
export interface Listing {
  readonly dir: string;
  readonly names: readonly string[];
}

type FileState = { readonly kind: "hook" | "no hook" } | { readonly kind: "skipped" | "unreadable"; readonly cause: string };

const danglingLink = "it is a dangling symbolic link";

/**
 * Finds the hooks of one repository in each of `ownDirs`, then those of all repositories in `common`, as Gitaly does: `ownDir/<phase>`,
 * `ownDir/<phase>.d/*`, `common/<phase>.d/*`. Files that are not executable, or whose name ends in `~`, do not run. Errors:
 * `failed_precondition` if a directory cannot be read, so that no push bypasses its hooks.
 */
export async function findScripts(ownDirs: readonly string[], common: Listing | undefined): Promise<ScriptFiles> {
  const own = await Promise.all(ownDirs.map(async (dir) => ({ dir, names: (await listIfPresent(dir)) ?? [] })));
  const faulty = { skipped: [] as FaultyFile[], unreadable: [] as FaultyFile[] };
  const find = async (phase: HookPhase) => {
    const folder = `${phase}.d`;
    const candidates: string[] = [];
    for (const { dir, names } of own) {
      if (names.includes(phase)) candidates.push(join(dir, phase));
      if (names.includes(folder)) candidates.push(...(await filesIn(join(dir, folder))));
    }
    if (common?.names.includes(folder)) candidates.push(...(await filesIn(join(common.dir, folder))));
    const found = await Promise.all(candidates.map(async (file) => ({ file, state: await stateOf(file) })));
    for (const { file, state } of found) if ("cause" in state) faulty[state.kind].push({ phase, file, cause: state.cause });
    return found.filter(({ state }) => state.kind === "hook" || state.kind === "unreadable").map(({ file }) => file);
  };
  const [preReceive, update, postReceive] = await Promise.all([find("pre-receive"), find("update"), find("post-receive")]);
  return { "pre-receive": preReceive, update, "post-receive": postReceive, ...faulty };
}

/** The hooks that git would run from `dir`, but a node does not. Never rejects. */
export async function findMisplacedScripts(dir: string): Promise<readonly string[]> {
  const files = ["pre-receive", "update", "post-receive"].map((phase) => join(dir, phase));
  const states = await Promise.all(files.map(stateOf));
  return files.filter((_, i) => states[i]?.kind === "hook");
}

/** The names in a directory; undefined if nothing is at its path. Errors: `failed_precondition`, also for a file or a dangling link on the path. */
export async function listIfPresent(dir: string): Promise<readonly string[] | undefined> {
  try {
    return await readdir(dir);
  } catch (error) {
    const errno = errnoOf(error);
    // A repository's name may be too long for a directory.
    if (errno === "ENAMETOOLONG") return undefined;
    if (errno !== "ENOENT") throw unreadableHooks(dir, causeOf(error), error);
    const link = await danglingLinkOn(dir);
    if (link !== undefined) throw unreadableHooks(link, danglingLink, error);
    return undefined;
  }
}

/** The error for hooks that cannot be listed. Its message names a path, so it is for operators only. */
export function unreadableHooks(path: string, reason: string, cause?: unknown): CodedError {
  return new CodedError("failed_precondition", `${path} cannot be read: ${reason}`, {}, { cause });
}

/** The link that makes `path` lead nowhere; undefined if a name on it is merely absent. */
async function danglingLinkOn(path: string): Promise<string | undefined> {
  const found = await lstat(path).catch(() => undefined);
  if (!found) return dirname(path) === path ? undefined : await danglingLinkOn(dirname(path));
  return found.isSymbolicLink() && !(await stat(path).catch(() => undefined)) ? path : undefined;
}

/** For a directory that its parent has just listed. */
async function filesIn(dir: string): Promise<string[]> {
  const names = await listIfPresent(dir);
  if (!names) throw unreadableHooks(dir, "it has vanished");
  return names.toSorted(compareUtf8).map((name) => join(dir, name));
}

async function stateOf(file: string): Promise<FileState> {
  if (file.endsWith("~")) return { kind: "no hook" };
  let isFound = false;
  try {
    if ((await stat(file)).isDirectory()) return { kind: "no hook" };
    isFound = true;
    await access(file, constants.X_OK);
    return { kind: "hook" };
  } catch (error) {
    const errno = errnoOf(error);
    const lacksPermission = isFound && errno === "EACCES";
    // Such as `.gitkeep`, or an editor's lock, which is a dangling link.
    if (basename(file).startsWith(".") && (lacksPermission || errno === "ENOENT")) return { kind: "no hook" };
    if (lacksPermission) return { kind: "skipped", cause: "it is not executable for the node's user, or is on a noexec mount" };
    return { kind: "unreadable", cause: errno === "ENOENT" ? danglingLink : causeOf(error) };
  }
}

function causeOf(error: unknown): string {
  const errno = errnoOf(error);
  if (errno === "ENOTDIR") return "a file is in the place of a directory";
  return errno === "EACCES" ? "the node's user has no permission" : `the system reports ${errno}`;
}
