import { constants } from "node:fs";
import { access, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { CodedError, errnoOf } from "../../base/index.ts";
import { joinProblems } from "../../cluster/index.ts";
import type { ScriptFinder } from "../../hooks/index.ts";
import type { Finding } from "./run-check.ts";

const maxListedFiles = 10;

/** Checks the server hooks. Errors: `failed_precondition` if any cannot be read, or if their directory is missing. */
export async function checkHooks(scripts: ScriptFinder): Promise<Finding> {
  const { problems, ignored } = await scripts.survey();
  const all = [...problems, ...ignored];
  const more = all.length > maxListedFiles ? [`and ${all.length - maxListedFiles} more`] : [];
  const message = joinProblems([...all.slice(0, maxListedFiles), ...more]);
  if (problems.length > 0) throw new CodedError("failed_precondition", message);
  return { message, note: ignored.length > 0 };
}

/** Checks that the audit log can be opened for writing, without creating it. Errors: `bad_config`. */
export async function checkAuditFile(path: string): Promise<string> {
  const unwritable = (errno: unknown) => new CodedError("bad_config", "the audit log cannot be written", { path, errno });
  const found = await stat(path).catch((error: unknown) => {
    if (errnoOf(error) !== "ENOENT") throw unwritable(errnoOf(error));
  });
  if (found?.isDirectory()) throw unwritable("EISDIR");
  await access(found ? path : dirname(path), constants.W_OK).catch((error: unknown) => {
    throw unwritable(errnoOf(error));
  });
  return path;
}
