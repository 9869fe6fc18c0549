import type { ByteString } from "../base/index.ts";

/** Git sets no limit. File systems limit a path to 4,096 bytes. */
export const maxRefNameBytes = 4096;
/** Of a new ref. Each level costs a lookup when the ref is created, and a directory where refs are files. */
const maxRefNameLevels = 64;
// biome-ignore lint/suspicious/noControlCharactersInRegex: git forbids control characters
const forbidden = /[\x00-\x20\x7f~^:?*[\\]|\.\.|@\{|\/\/|\/\.|\.lock(?:\/|$)|[./]$/;

/**
 * Checks the full name of a ref by git's rules. `oneLevel` allows names such as `refs/stash`, which a push may delete
 * but not create.
 */
export function isRefName(name: ByteString, oneLevel = false): boolean {
  if (!name.startsWith("refs/") || name.length > maxRefNameBytes || forbidden.test(name)) return false;
  return oneLevel || name.includes("/", "refs/".length);
}

/** Names the limit that the name of a new ref exceeds. Undefined if it exceeds none. */
export function refNameExcess(name: ByteString): string | undefined {
  if (name.length > maxRefNameBytes) return `a ref name may have at most ${maxRefNameBytes} bytes`;
  const levels = name.length < 2 * maxRefNameLevels ? 0 : name.split("/", maxRefNameLevels + 1).length;
  return levels > maxRefNameLevels ? `a ref name may have at most ${maxRefNameLevels} components` : undefined;
}
