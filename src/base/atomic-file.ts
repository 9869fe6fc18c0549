import { readFileSync, renameSync, writeFileSync } from "node:fs";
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
