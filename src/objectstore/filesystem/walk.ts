import type { Dirent } from "node:fs";
import { opendir } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf } from "../../base/index.ts";
import { continueAfter } from "../common/listing.ts";
import { isStoreKey } from "../common/object-store.ts";
import { type DirEntry, readDirEntry } from "./layout.ts";

/** Which keys a walk yields. */
export interface WalkRange {
  readonly prefix: string;
  readonly after: string;
  /** Yield a directory below `prefix` as one entry, like an S3 common prefix. */
  readonly fold: boolean;
  /** A directory is read again after this many entries, so that memory does not grow with the number of repositories. Default 2000. */
  readonly maxHeld?: number;
}

/** An object with its file, or a folded directory, without a file, that has at least one key in the range. */
export interface WalkItem {
  readonly key: string;
  readonly file: string | undefined;
}

/** Yields the keys of a filesystem store in byte order. Starts in the directory that the prefix names, however many siblings it has. */
export async function* walkStore(root: string, range: WalkRange): AsyncGenerator<WalkItem> {
  const dir = range.prefix.slice(0, range.prefix.lastIndexOf("/") + 1);
  if (dir === "") yield* walk(root, "", range);
  else if (isStoreKey(dir.slice(0, -1))) yield* walk(join(root, dir), dir, range);
}

/** Reads only directories that can hold a key of the range. */
async function* walk(dir: string, keyPrefix: string, range: WalkRange): AsyncGenerator<WalkItem> {
  const { entries, next } = await readEntries(dir, keyPrefix, range);
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i] as DirEntry;
    const overlapping: DirEntry[] = [];
    // The keys of a fan-out directory may interleave with siblings that share its prefix.
    while (entry.kind === "fanOut" && entries[i + 1]?.keyPart.startsWith(entry.keyPart)) overlapping.push(entries[++i] as DirEntry);
    if (overlapping.length === 0) {
      yield* walkEntry(dir, keyPrefix, entry, range);
      continue;
    }
    const items: WalkItem[] = [];
    for (const sibling of [entry, ...overlapping]) for await (const item of walkEntry(dir, keyPrefix, sibling, range)) items.push(item);
    yield* items.sort((a, b) => (a.key < b.key ? -1 : 1));
  }
  if (next !== undefined) yield* walk(dir, keyPrefix, { ...range, after: next });
}

async function* walkEntry(dir: string, keyPrefix: string, entry: DirEntry, range: WalkRange): AsyncGenerator<WalkItem> {
  const key = keyPrefix + entry.keyPart;
  const path = join(dir, entry.name);
  if (entry.kind === "object") {
    yield { key, file: path };
  } else if (entry.kind === "directory" && range.fold && key.length > range.prefix.length) {
    for await (const _ of walk(path, key, { ...range, fold: false })) {
      yield { key, file: undefined };
      break;
    }
  } else {
    yield* walk(path, key, range);
  }
}

interface Entries {
  readonly entries: readonly DirEntry[];
  /** Where to continue if these are only the first entries of the range. */
  readonly next: string | undefined;
}

async function readEntries(dir: string, keyPrefix: string, range: WalkRange): Promise<Entries> {
  const { maxHeld = 2000 } = range;
  let entries: DirEntry[] = [];
  let next: string | undefined;
  let hasFanOut = false;
  for await (const dirent of readDirents(dir, keyPrefix !== "")) {
    const entry = readDirEntry(dirent.name, dirent.isDirectory(), keyPrefix === "");
    if (!entry || !mayMatch(keyPrefix + entry.keyPart, entry.kind === "object", range)) continue;
    entries.push(entry);
    // Fan-out directories have few entries, whose keys may interleave with those of their siblings.
    hasFanOut ||= entry.kind === "fanOut";
    if (hasFanOut || entries.length < 4 * maxHeld) continue;
    entries = entries.sort(byKey).slice(0, maxHeld);
    const last = entries.at(-1) as DirEntry;
    const key = keyPrefix + last.keyPart;
    next = last.kind === "object" ? key : continueAfter(undefined, key);
  }
  if (hasFanOut && next !== undefined) return await readEntries(dir, keyPrefix, { ...range, maxHeld: Number.POSITIVE_INFINITY });
  entries.sort(byKey);
  // Entries added since the last truncation may sort after it.
  const end = next;
  return { entries: end === undefined ? entries : entries.filter((entry) => keyPrefix + entry.keyPart <= end), next };
}

async function* readDirents(dir: string, mayBeMissing: boolean): AsyncGenerator<Dirent> {
  try {
    yield* await opendir(dir, { bufferSize: 8192 });
  } catch (error) {
    // The directory does not exist, was removed after its parent was read, or is an object.
    if (!mayBeMissing || !["ENOENT", "ENOTDIR"].includes(errnoOf(error) ?? "")) throw error;
  }
}

function byKey(a: DirEntry, b: DirEntry): number {
  return a.keyPart < b.keyPart ? -1 : a.keyPart > b.keyPart ? 1 : 0;
}

function mayMatch(key: string, isObject: boolean, { prefix, after }: WalkRange): boolean {
  if (isObject) return key.startsWith(prefix) && key > after;
  return (key.startsWith(prefix) || prefix.startsWith(key)) && (key > after || after.startsWith(key));
}
