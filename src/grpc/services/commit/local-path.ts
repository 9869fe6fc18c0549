import { posix } from "node:path";
import { type ByteString, CodedError } from "../../../base/index.ts";

/** Git gets the path as an argument, and Linux allows no longer one. */
const maxPathBytes = 128 * 1024;

/** The path without `.`, `..` and slashes at its end, from the root of the repository. Undefined if it leads out of the repository. Errors: `invalid_argument`. */
export function localPath(path: ByteString): ByteString | undefined {
  if (path.length > maxPathBytes) throw new CodedError("invalid_argument", `a path may have at most ${maxPathBytes} bytes`);
  const clean = posix.normalize(path).replace(/\/+$/, "");
  if (path.startsWith("/") || clean === ".." || clean.startsWith("../")) return undefined;
  return clean === "." ? "" : clean;
}
