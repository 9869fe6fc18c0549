import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";

/** What a path that a user wrote refers to. */
export interface PathContext {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

const home = /^(?:~|\$HOME|\$\{HOME\})(?=\/|$)/;
const otherExpansion = /^(?:~[a-z_][\w-]*|\$\w+|\$\{\w+\})(?=\/|$)/i;
const quoted = /^(["']).*\1$/;

/**
 * Replaces a leading `~` or `$HOME` by the home directory, which no shell does in a file or in `--flag=~/x`. Other relative paths stay
 * relative. So does one that exists literally, because it may hold a node's data.
 */
export function expandPath(path: string, { cwd, env }: PathContext): { readonly path: string } | { readonly problem: string } {
  const [prefix] = home.exec(path) ?? otherExpansion.exec(path) ?? quoted.exec(path) ?? [];
  if (prefix === undefined || existsSync(resolve(cwd, path))) return { path };
  if (quoted.test(prefix)) return { problem: "the quotes are part of the path, as an env file passes them on; remove them" };
  if (home.test(prefix)) return { path: join(env["HOME"] || homedir(), path.slice(prefix.length)) };
  return { problem: `${prefix} is not expanded; write the full path, or ./${prefix} for a directory of that name` };
}
