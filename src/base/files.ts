import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { errnoOf } from "./errors.ts";

/** Replaces a file: readers see either the whole old content or the whole new content. */
export function writeFileAtomic(file: string, content: string, mode = 0o600): void {
  const temporary = `${file}.${process.pid}.tmp`;
  writeFileSync(temporary, content, { mode, flush: true });
  renameSync(temporary, file);
}

/** The file's text; undefined if there is no such file. */
export function readFileIfExists(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw error;
  }
}

/** Creates a directory and its parents, unless they exist. Errors: those of the platform. */
export async function makeDir(path: string, mode = 0o777): Promise<void> {
  try {
    await mkdir(path, { recursive: true, mode });
  } catch (error) {
    const parent = dirname(path);
    if (errnoOf(error) !== "ENOENT" || parent === path) throw error;
    // A recursive mkdir also reports a full or read-only disk as ENOENT. A plain one in an existing directory reports the true reason.
    await makeDir(parent, mode);
    await mkdir(path, { mode }).catch(async (reason: unknown) => {
      if (errnoOf(reason) !== "EEXIST") throw reason;
      await mkdir(path, { recursive: true, mode });
    });
  }
}

/** Whether an error means that a path does not exist. */
export function isNotFound(error: unknown): boolean {
  const errno = errnoOf(error);
  return errno === "ENOENT" || errno === "ENOTDIR";
}

/** A `catch` handler that turns the error for a missing path into undefined. */
export function undefinedIfNotFound(error: unknown): undefined {
  if (!isNotFound(error)) throw error;
}
