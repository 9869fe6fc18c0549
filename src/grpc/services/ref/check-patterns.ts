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

const maxPatterns = 4096;
/** Each byte of a glob becomes a step of its matcher. */
const maxGlobBytes = 64 * 1024;

/** Checks the ref patterns in `field` of a request, before they are compiled. Errors: `invalid_argument`. */
export function checkPatternSizes(patterns: readonly ByteString[], field: string): void {
  if (patterns.length > maxPatterns) throw new CodedError("invalid_argument", `too many ${field}: the limit is ${maxPatterns}`);
  const globBytes = patterns.reduce((sum, pattern) => sum + (/[*?[\\]/.test(pattern) ? pattern.length : 0), 0);
  if (globBytes > maxGlobBytes)
    throw new CodedError("invalid_argument", `the globs in ${field} may have at most ${maxGlobBytes} bytes together`);
}
