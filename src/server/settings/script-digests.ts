import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { relative } from "node:path";
import { findOwnDirs, ScriptFinder } from "../../hooks/index.ts";

/** Which hook scripts a push would run: their phases, their order and their contents. Files that do not run do not count. */
export interface ScriptDigests {
  /** Those for all repositories. */
  readonly common: string;
  /** Those for single repositories. Undefined if there are too many directories to look at. */
  readonly ofRepositories: string | undefined;
}

const phases = ["pre-receive", "update", "post-receive"] as const;
const unreadable = "unreadable";

/** Reads the scripts in `hooks.custom_hooks_dir`. Errors: the signal's reason. */
export async function digestScripts(dir: string | undefined, signal: AbortSignal): Promise<ScriptDigests> {
  const common = await digestPhases([], dir, signal);
  if (dir === undefined) return { common, ofRepositories: "" };
  const { dirs, isComplete } = await findOwnDirs(dir);
  const entries: string[] = [];
  for (const own of isComplete ? dirs.toSorted() : []) {
    signal.throwIfAborted();
    const digest = await digestPhases([own], undefined, signal);
    if (digest !== "") entries.push(JSON.stringify([relative(dir, own), digest]));
  }
  signal.throwIfAborted();
  return { common, ofRepositories: isComplete ? entries.join() : undefined };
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
