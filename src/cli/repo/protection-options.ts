import { toByteString } from "../../base/index.ts";
import { isBranchPattern } from "../../refs/index.ts";
import { UsageError } from "../errors.ts";
import { plain } from "../output.ts";

/** The flags of `repo set` that protect branches. */
export interface ProtectionOptions {
  readonly protect?: readonly string[];
  readonly unprotect?: readonly string[];
}

/** The patterns to add and to remove, as full names. */
export interface ProtectionPatterns {
  readonly protect: Buffer[];
  readonly unprotect: Buffer[];
}

/** Undefined if the flags change nothing. Errors: `UsageError`. */
export function protectionChange({ protect = [], unprotect = [] }: ProtectionOptions): ProtectionPatterns | undefined {
  if (protect.length + unprotect.length === 0) return undefined;
  return {
    protect: protect.map((text) => fullPattern("--protect", text)),
    unprotect: unprotect.map((text) => fullPattern("--unprotect", text)),
  };
}

/** A pattern as the flags take it. */
export function formatPattern(pattern: Buffer): string {
  return pattern.toString("utf8").replace(/^refs\/heads\/(?!refs\/)/, "");
}

function fullPattern(flag: string, text: string): Buffer {
  const pattern = text.startsWith("refs/") ? text : `refs/heads/${text}`;
  if (isBranchPattern(toByteString(pattern))) return Buffer.from(pattern, "utf8");
  throw new UsageError(
    `${flag} needs one branch name, with * as the only wildcard: ${plain(text)}`,
    `for example ${flag} main ${flag} 'release/*'`,
  );
}
