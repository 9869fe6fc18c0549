import { errnoOf } from "../base/index.ts";
import { secretInFile } from "../policy/auth/index.ts";
import type { CliIo } from "./context.ts";
import { UsageError } from "./errors.ts";

/**
 * The cluster's token, from the file or else from `GITALY_AUTH_TOKEN`, as for a node. Undefined if there is none. Errors:
 * {@link UsageError} if the file cannot be read or is empty.
 */
export function readToken(file: string | undefined, { env, readFile }: Pick<CliIo, "env" | "readFile">): string | undefined {
  if (file === undefined) return env["GITALY_AUTH_TOKEN"] || undefined;
  let text: string;
  try {
    text = readFile(file);
  } catch (error) {
    throw new UsageError(`cannot read the token file ${file}: ${errnoOf(error) ?? "unreadable"}`);
  }
  const token = secretInFile(text);
  if (token === "") throw new UsageError(`the token file ${file} is empty`);
  return token;
}
