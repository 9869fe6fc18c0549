import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { ScriptFinder } from "../../hooks/index.ts";

/** Which hook scripts a push would run: their phases, their order and their contents. Files that do not run do not count. */
export interface ScriptDigests {
  /** Those for all repositories. */
  readonly common: string;
  /** Those for single repositories. Undefined if there are too many directories to look at. */
  readonly ofRepositories: string | undefined;
}

const phases = ["pre-receive", "update", "post-receive"] as const;
const maxDirectories = 500;
const unreadable = "unreadable";

/** Reads the scripts in `hooks.custom_hooks_dir`. Errors: the signal's reason. */
export async function digestScripts(dir: string | undefined, signal: AbortSignal): Promise<ScriptDigests> {
  const common = await digestPhases([], dir, signal);
  const root = dir === undefined ? undefined : join(dir, "repositories");
  const paths = root === undefined ? [] : await repositoriesIn(root, signal);
  const entries: string[] = [];
  for (const path of paths?.sort() ?? []) {
    const digest = await digestPhases([join(root ?? "", path, "custom_hooks")], undefined, signal);
    if (digest !== "") entries.push(JSON.stringify([path, digest]));
  }
  signal.throwIfAborted();
  return { common, ofRepositories: paths && entries.join() };
}

/** "" if no script would run. */
async function digestPhases(ownDirs: readonly string[], commonDir: string | undefined, signal: AbortSignal): Promise<string> {
  const files = await new ScriptFinder({ customHooksDir: commonDir, customHooksDirIsDefault: true }).find(ownDirs).catch(() => undefined);
  if (!files) return unreadable;
  const entries: string[] = [];
  for (const phase of phases) {
    for (const file of files[phase]) entries.push(`${phase} ${await digestFile(file, signal).catch(() => unreadable)}`);
  }
  return entries.join();
}

async function digestFile(file: string, signal: AbortSignal): Promise<string> {
  // Reading a pipe or a device might never end.
  if (!(await stat(file)).isFile()) return unreadable;
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { signal })) hash.update(chunk as Buffer);
  return hash.digest("hex");
}

/** The relative paths below `root` that have a `custom_hooks`. Undefined if there are too many directories. */
async function repositoriesIn(root: string, signal: AbortSignal): Promise<string[] | undefined> {
  const found: string[] = [];
  const visited = [""];
  for (const path of visited) {
    signal.throwIfAborted();
    for (const entry of await readdir(join(root, path), { withFileTypes: true }).catch(() => [])) {
      if (entry.name === "custom_hooks") found.push(path);
      else if (entry.isDirectory() || entry.isSymbolicLink()) visited.push(join(path, entry.name));
    }
    if (visited.length > maxDirectories) return undefined;
  }
  return found;
}
