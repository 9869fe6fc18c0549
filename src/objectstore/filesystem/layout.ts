import { join } from "node:path";

/** Holds files that are being written; no key can name it, since segments do not start with a dot. */
export const tempDirName = ".tmp";

export const fanOutSuffix = "+";

/** Whether a key's last segment is 14 hex digits, like a generation's slot. */
export function isSlotLike(key: string): boolean {
  return /(?:^|\/)[0-9a-f]{14}$/.test(key);
}

/** The relative path of a slot-like key's file. */
export function fannedOutKey(key: string): string {
  return `${key.slice(0, -4)}${fanOutSuffix}/${key.slice(-4, -2)}${fanOutSuffix}/${key.slice(-2)}`;
}

/**
 * The file of a key. A last segment of 14 hex digits (a generation's slot) is split into two directory levels of at most 256 entries. So
 * neither creating a slot nor finding the newest one reads a directory of 100,000 names. `+` marks such directories; no key contains it.
 */
export function fileOfKey(root: string, key: string): string {
  return join(root, isSlotLike(key) ? fannedOutKey(key) : key);
}

/** What a directory entry means for keys. */
export interface DirEntry {
  /** What the entry adds to the keys at or below it. A directory of keys ends in `/`. */
  readonly keyPart: string;
  readonly name: string;
  readonly kind: "object" | "directory" | "fanOut";
}

/** Interprets a directory entry; undefined if it does not belong to the store. */
export function readDirEntry(name: string, isDirectory: boolean, atRoot: boolean): DirEntry | undefined {
  // The root of a volume has the file system's own directory, which only root may read.
  if (atRoot && (name === tempDirName || name === "lost+found")) return undefined;
  if (!isDirectory) return { keyPart: name, name, kind: "object" };
  if (name.endsWith(fanOutSuffix)) return { keyPart: name.slice(0, -1), name, kind: "fanOut" };
  return { keyPart: `${name}/`, name, kind: "directory" };
}
