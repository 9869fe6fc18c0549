import { errnoOf, expandPath, type PathContext } from "../base/index.ts";
import type { CliIo } from "./context.ts";
import { UsageError } from "./errors.ts";

/** Expands `~` in a path that a flag, an argument or a variable gives. Errors: {@link UsageError}. */
export function userPath(path: string, context: PathContext): string {
  const result = expandPath(path, context);
  if ("problem" in result) throw new UsageError(result.problem);
  return result.path;
}

/** Reads the file at such a path. `role` names it in the error. Errors: {@link UsageError}. */
export function readUserFile(path: string, role: string, io: Pick<CliIo, "cwd" | "env" | "readFile">): string {
  const expanded = userPath(path, io);
  try {
    return io.readFile(expanded);
  } catch (error) {
    throw new UsageError(`cannot read the ${role} ${expanded}: ${errnoOf(error) ?? "unreadable"}`);
  }
}
