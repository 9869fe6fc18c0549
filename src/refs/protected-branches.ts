import { type ByteString, CodedError, displayText } from "../base/index.ts";
import { isRefName } from "./ref-name.ts";

/** Full branch names, in which `*` matches any text, including slashes. Sorted. */
export type ProtectedBranches = readonly ByteString[];

/** The patterns to add and to remove. */
export interface ProtectionChange {
  readonly protect: readonly ByteString[];
  readonly unprotect: readonly ByteString[];
}

/** Each record of a repository lists its patterns. */
export const maxProtectedBranches = 100;
const maxPatternBytes = 512;

/** Whether `pattern` can be one of `ProtectedBranches`. */
export function isBranchPattern(pattern: ByteString): boolean {
  return pattern.length <= maxPatternBytes && pattern.startsWith("refs/heads/") && isRefName(pattern.replaceAll("*", "x"));
}

/** Whether one of the patterns matches a ref's full name. */
export function isProtected(patterns: ProtectedBranches, ref: ByteString): boolean {
  return patterns.some((pattern) => matches(pattern, ref));
}

/** Undefined if nothing changes. Errors: `invalid_argument`, `limit_exceeded`; `not_found` for a pattern to remove that is not listed. */
export function changedProtection(before: ProtectedBranches, { protect, unprotect }: ProtectionChange): ProtectedBranches | undefined {
  const invalid = protect.find((pattern) => !isBranchPattern(pattern));
  if (invalid !== undefined) {
    const message = `only branches can be protected, by a name that git accepts, of at most ${maxPatternBytes} bytes, with * as the only wildcard`;
    throw new CodedError("invalid_argument", `${message}: ${displayText(invalid.slice(0, maxPatternBytes))}`);
  }
  const unlisted = unprotect.find((pattern) => !before.includes(pattern));
  if (unlisted !== undefined) {
    const pattern = displayText(unlisted.slice(0, maxPatternBytes));
    throw new CodedError("not_found", `${pattern} is not a protected pattern; gitaly repo info lists those of the repository`);
  }
  const after = [...new Set([...before.filter((pattern) => !unprotect.includes(pattern)), ...protect])].sort();
  if (after.length > maxProtectedBranches) {
    throw new CodedError("limit_exceeded", `a repository may have ${maxProtectedBranches} protected patterns; combine some with *`);
  }
  return after.join(" ") === before.join(" ") ? undefined : after;
}

/** Takes the first occurrence of each literal part, so that no pattern causes backtracking. */
function matches(pattern: ByteString, ref: ByteString): boolean {
  if (!pattern.includes("*")) return pattern === ref;
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop() ?? "";
  if (!ref.startsWith(first) || !ref.endsWith(last)) return false;
  let position = first.length;
  for (const part of parts) {
    const found = ref.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return position <= ref.length - last.length;
}
