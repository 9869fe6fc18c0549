import type { ByteString } from "../base/index.ts";
import { type ObjectFormat, oidLength } from "./object-format.ts";
import type { RefSnapshot } from "./ref-table.ts";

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

/** The name of a branch or tag without `refs/heads/` or `refs/tags/`. */
export function shortRefName(fullName: ByteString): ByteString {
  return fullName.replace(/^refs\/(?:heads|tags)\//, "");
}

/** Git resolves these in a clone before it looks at branches and tags. */
const rootRefs = /^(?:@|AUTO_MERGE|(?:(?:FETCH|ORIG|MERGE|REBASE|REVERT|CHERRY_PICK|BISECT)_)?HEAD)$/;

/** What git takes the short name of a new branch or tag for instead. Undefined if it would mean that ref. */
export function otherMeaningOf(name: ByteString, { refs, objectFormat }: Pick<RefSnapshot, "refs" | "objectFormat">): string | undefined {
  if (name.startsWith("-")) return "an option";
  if (rootRefs.test(name)) return "one of its own refs";
  if (isFullOid(name, objectFormat)) return "an object id";
  if (name.startsWith("refs/")) return "the full name of another ref";
  return refs.get(`refs/${name}`) ? "the name of another ref" : undefined;
}

/** Whether git takes a name for a full object id, even if a ref has that name. */
export function isFullOid(name: ByteString, format: ObjectFormat): boolean {
  return name.length === oidLength(format) && /^[0-9a-f]+$/i.test(name);
}
