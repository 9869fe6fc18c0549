import type { ByteString } from "../../../base/index.ts";
import { FileRefused } from "./file-refused.ts";

/** Linux's PATH_MAX. */
const maxPathBytes = 4096;

/**
 * Normalizes a path: resolves `.` and `..` and drops empty components. "" is the root. Errors: `FileRefused`, also for components that git
 * does not check out because they could be taken for `.git`.
 */
export function cleanPath(path: ByteString): ByteString {
  if (path === "") throw new FileRefused("empty path", path);
  if (path.includes("//") || path.includes("\0") || path.length > maxPathBytes) throw new FileRefused("invalid path", path);
  const parts: ByteString[] = [];
  for (const part of path.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") parts.push(part);
    else if (parts.pop() === undefined) throw new FileRefused("outside the repository", path);
  }
  if (parts.some((part) => part.toLowerCase() === ".git")) throw new FileRefused("reserved path", parts.join("/"));
  return parts.join("/");
}
