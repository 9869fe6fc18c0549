import { CodedError } from "./errors.ts";

const maxBytes = 1024;

/**
 * Checks the name of a repository, the same way for every interface. A name is well-formed UTF-8 without U+FFFD, has no
 * empty, `.` or `..` segment, no leading or trailing `/`, no NUL, and at most 1024 bytes. Names are compared as given.
 *
 * @returns `path` itself. Errors: `invalid_path`.
 */
export function checkRelativePath(path: string): string {
  const problem = problemWith(path);
  if (problem) throw new CodedError("invalid_path", problem, { relativePath: path.slice(0, 200) });
  return path;
}

function problemWith(path: string): string | undefined {
  // One test passes the usual names, which each request checks at least twice.
  if (path.length <= maxBytes && /^[\w@][\w.-]*(?:\/\w[\w.-]*)*$/.test(path)) return undefined;
  if (path === "") return "repository path not set";
  if (!path.isWellFormed() || path.includes("\ufffd")) return "relative path is not valid UTF-8";
  if (Buffer.byteLength(path) > maxBytes) return "relative path is longer than 1024 bytes";
  if (path.includes("\0")) return "relative path contains a NUL byte";
  for (const segment of path.split("/")) {
    if (segment === "") return "relative path has an empty segment";
    if (segment === "." || segment === "..") return "relative path escapes root directory";
  }
  return undefined;
}
