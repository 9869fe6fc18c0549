import { type ByteString, CodedError } from "../../../base/index.ts";
import { quoted } from "../quoted.ts";

/** Checks the `exclude_patterns` of a request for the refs below `prefix`. Errors: `invalid_argument`. */
export function checkExcluded(patterns: readonly ByteString[], prefix: "refs/" | "refs/heads/"): void {
  for (const pattern of patterns) {
    if (pattern === "") throw new CodedError("invalid_argument", "empty exclude pattern");
    if (!pattern.startsWith(prefix)) {
      throw new CodedError("invalid_argument", `exclude pattern must start with "${prefix}": ${quoted(pattern)}`);
    }
    if (pattern.includes("\0")) throw new CodedError("invalid_argument", `exclude pattern contains null byte: ${quoted(pattern)}`);
  }
}
