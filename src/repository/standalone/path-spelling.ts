import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { undefinedIfNotFound } from "./file-stamp.ts";

/** Whether the file system of `dir` ignores case. `name` is a file in it, in lower case. */
export async function ignoresCase(dir: string, name: string): Promise<boolean> {
  return (await stat(join(dir, name.toUpperCase())).catch(undefinedIfNotFound)) !== undefined;
}

/**
 * Checks that `existing`, a path below `root`, is spelled as on the disk. On a case-insensitive file system, `App.git` would otherwise open
 * `app.git`, with the permissions and locks of another name. Errors: `invalid_path`.
 */
export async function checkSpelling(root: string, existing: string, relativePath: string): Promise<void> {
  let dir = root;
  for (const name of existing.split("/")) {
    const entries = await readdir(dir).catch(undefinedIfNotFound);
    dir = join(dir, name);
    // A missing entry may also have been removed in the meantime.
    if (entries?.includes(name) !== false || !(await stat(dir).catch(undefinedIfNotFound))) continue;
    throw new CodedError("invalid_path", "relative path differs only in case or Unicode normalization from one that exists", {
      relativePath,
    });
  }
}
