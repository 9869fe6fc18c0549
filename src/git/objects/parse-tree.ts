import type { ByteString } from "../../base/index.ts";

/** One entry of a tree object. */
export interface TreeEntry {
  /** For example 0o100644. */
  readonly mode: number;
  readonly name: ByteString;
  readonly oid: string;
}

/** What the mode of a tree entry says about its object. A submodule's commit is in another repository. */
export function typeOfMode(mode: number): "tree" | "commit" | "blob" {
  const kind = mode & 0o170000;
  if (kind === 0o040000) return "tree";
  return kind === 0o160000 ? "commit" : "blob";
}

/** Whether the mode of a tree entry is that of a symbolic link. */
export function isSymbolicLink(mode: number): boolean {
  return (mode & 0o170000) === 0o120000;
}

/** Finds the entry with this name. Looks at the others without decoding them. */
export function findTreeEntry(content: Uint8Array, oidLength: number, name: ByteString): TreeEntry | undefined {
  const wanted = Buffer.from(name, "latin1");
  // A loop over bytes takes a fraction of the time of a call to `indexOf` for each entry.
  for (let at = 0; at < content.length; ) {
    let nameStart = at;
    while (nameStart < content.length && content[nameStart++] !== 0x20);
    let nameEnd = nameStart;
    let sameBytes = 0;
    for (; nameEnd < content.length && content[nameEnd] !== 0; nameEnd++) if (content[nameEnd] === wanted[nameEnd - nameStart]) sameBytes++;
    const end = nameEnd + 1 + oidLength / 2;
    if (sameBytes === wanted.length && nameEnd - nameStart === wanted.length) {
      const [entry] = parseTree(content.subarray(at, end), oidLength);
      return entry;
    }
    at = end;
  }
  return undefined;
}

/** Reads the entries of a tree object, in git's order. A malformed end is left out. */
export function* parseTree(content: Uint8Array, oidLength: number): Generator<TreeEntry> {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.byteLength);
  // Slicing two strings is much faster than decoding each piece.
  const text = bytes.toString("latin1");
  const hex = bytes.toString("hex");
  for (let at = 0; at < bytes.length; ) {
    const space = indexOf(bytes, 0x20, at);
    const end = indexOf(bytes, 0, space);
    const next = end + 1 + oidLength / 2;
    if (next > bytes.length) return;
    yield { mode: Number.parseInt(text.slice(at, space), 8), name: text.slice(space + 1, end), oid: hex.slice(2 * (end + 1), 2 * next) };
    at = next;
  }
}

/** The length if there is no such byte. For short distances much faster than the method of `Buffer`. */
function indexOf(bytes: Uint8Array, byte: number, from: number): number {
  let at = from;
  while (at < bytes.length && bytes[at] !== byte) at++;
  return at;
}
