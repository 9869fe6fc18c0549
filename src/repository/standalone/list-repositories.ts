import { readdir } from "node:fs/promises";
import { type ByteString, displayText, toByteString, undefinedIfNotFound } from "../../base/index.ts";
import type { CatalogQuery } from "../../catalog/index.ts";
import { toPath } from "./file-stamp.ts";
import { missingParts } from "./is-repository.ts";

/**
 * Lists the relative paths of the repositories below `root` in byte order. It follows no links, does not look inside repositories, and
 * reads only directories that can contain a match.
 */
export async function* listRepositories(
  root: string,
  { prefix, after }: Pick<CatalogQuery, "prefix" | "after">,
  signal: AbortSignal,
): AsyncGenerator<string> {
  const range = { root: toByteString(root), prefix: toByteString(prefix), after: toByteString(after) };
  for await (const path of walk("", range, signal)) {
    const text = displayText(path);
    // Clients cannot name a path that is not valid UTF-8.
    if (toByteString(text) === path) yield text;
  }
}

interface Range {
  readonly root: ByteString;
  readonly prefix: ByteString;
  readonly after: ByteString;
}

/** `dir` is empty or ends with a slash. */
async function* walk(dir: ByteString, range: Range, signal: AbortSignal): AsyncGenerator<ByteString> {
  signal.throwIfAborted();
  const names = await directoriesIn(`${range.root}/${dir}`);
  // In byte order, the content of directory `a` comes after `a-b` and `a.git`, because a slash is greater than `-` and `.`.
  const directories: ByteString[] = [];
  for (const name of names) {
    const path = dir + name;
    while (directories[0] !== undefined && directories[0] < path) yield* walk(directories.shift() as ByteString, range, signal);
    const mayMatch = path > range.after && path.startsWith(range.prefix);
    const mayHold = overlapsRange(`${path}/`, range);
    if (!mayMatch && !mayHold) continue;
    const missing = await missingParts(`${range.root}/${path}`);
    if (missing.length === 0) {
      if (mayMatch) yield path;
    } else if (mayHold && missing.length === 3) {
      directories.push(`${path}/`);
      directories.sort();
    }
  }
  for (const directory of directories) yield* walk(directory, range, signal);
}

/** Whether a directory can contain paths in the range. */
function overlapsRange(dir: ByteString, { prefix, after }: Range): boolean {
  return (dir > after || after.startsWith(dir)) && (dir.startsWith(prefix) || prefix.startsWith(dir));
}

async function directoriesIn(path: ByteString): Promise<readonly ByteString[]> {
  const entries = (await readdir(toPath(path), { encoding: "latin1", withFileTypes: true }).catch(undefinedIfNotFound)) ?? [];
  const names = entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name as ByteString);
  return names.filter((name) => !name.startsWith("+gitaly")).sort();
}
