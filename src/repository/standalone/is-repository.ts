import { stat } from "node:fs/promises";
import { type ByteString, undefinedIfNotFound } from "../../base/index.ts";
import { toPath } from "./file-stamp.ts";

/** What every repository has. */
const parts = ["HEAD", "objects", "refs"];

/** Lists the parts of a repository that are missing in `dir`: all of them if `dir` is no repository or does not exist. */
export async function missingParts(dir: ByteString): Promise<readonly string[]> {
  const missing: string[] = [];
  for (const part of parts) {
    if (!(await stat(toPath(`${dir}/${part}`)).catch(undefinedIfNotFound))) missing.push(part);
  }
  return missing;
}
