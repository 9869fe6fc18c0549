import { type ByteString, CodedError } from "../../../base/index.ts";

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
