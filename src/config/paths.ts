import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expandPath, type PathContext, socketPathOf } from "../base/index.ts";
import { type KeyName, keys } from "./keys.ts";

/** Keys whose URL may be given as the path of a directory. */
const storeKeys: readonly KeyName[] = ["object_storage.url", "backup.go_cloud_url"];

/** Expands the paths in a key's raw value. Values of a wrong type are left for the key's schema. */
export function withPathsExpanded(
  key: KeyName,
  raw: unknown,
  context: PathContext,
): { readonly raw: unknown; readonly problems: string[] } {
  const problems: string[] = [];
  const expand = <T>(value: T): T | string => {
    if (typeof value !== "string") return value;
    const result = expandPath(value, context);
    if ("path" in result) return result.path;
    problems.push(result.problem);
    return value;
  };
  const expanded = (): unknown => {
    if (Array.isArray(raw) && key === "git.rotated_signing_keys") return raw.map(expand);
    if (Array.isArray(raw) && key === "storage") return raw.map((table) => (table?.path ? { ...table, path: expand(table.path) } : table));
    if (typeof raw !== "string") return raw;
    if (key === "socket_path") return expand(socketPathOf(raw) ?? raw);
    // A bare `name/prefix` could also be a bucket.
    if (storeKeys.includes(key) && /^([/~$]|\.\.?(\/|$))/.test(raw)) return pathToFileURL(resolve(context.cwd, expand(raw))).href;
    return keys[key].kind === "path" ? expand(raw) : raw;
  };
  return { raw: expanded(), problems };
}

/** The data directory if none is configured: `$XDG_DATA_HOME/gitaly` or `~/.local/share/gitaly`. */
export function defaultDataDir(env: NodeJS.ProcessEnv): string {
  return join(env["XDG_DATA_HOME"] || join(homedir(), ".local", "share"), "gitaly");
}
