import { type ByteString, CodedError } from "../../base/index.ts";

/** Checks the `exclude_patterns` of a request for the refs below `prefix`. Errors: `invalid_argument`. */
export function checkExcluded(patterns: readonly ByteString[], prefix: "refs/" | "refs/heads/"): void {
  for (const pattern of patterns) {
    if (!pattern.startsWith(prefix)) throw new CodedError("invalid_argument", `exclude_patterns must start with ${prefix}`);
    if (pattern.includes("\0")) throw new CodedError("invalid_argument", "exclude_patterns cannot have a NUL byte");
  }
}
