import { stat } from "node:fs/promises";
import { type ByteString, isNotFound } from "../../base/index.ts";
import { toPath } from "./file-stamp.ts";

/** What every repository has. */
const parts = ["HEAD", "objects", "refs"];

/** Lists the parts of a repository that are missing in `dir`: all of them if `dir` is no repository or does not exist. */
export async function missingParts(dir: ByteString): Promise<readonly string[]> {
  const missing: string[] = [];
  for (const part of parts) {
    try {
      await stat(toPath(`${dir}/${part}`));
    } catch (error) {
      if (!isNotFound(error)) throw error;
      missing.push(part);
    }
  }
  return missing;
}
