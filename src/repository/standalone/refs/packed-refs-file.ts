import { readFile } from "node:fs/promises";
import { type ByteString, CodedError, forEachInSlices } from "../../../base/index.ts";
import {
  checkTableSize,
  emptyRefTable,
  formatRef,
  isZeroOid,
  type ObjectFormat,
  type PackedRefTable,
  parseRefTable,
  type RefEntry,
  type RefUpdate,
  type RefView,
} from "../../../refs/index.ts";
import { type FileScan, StampedFile, toPath } from "../file-stamp.ts";
import { LayeredRefs } from "./layered-refs.ts";

/** The header that current versions of git write. */
const currentHeader = "# pack-refs with: peeled fully-peeled sorted \n";
/** The bound of reads. Stock git, and `git gc` under releases up to 0.2.0, write a file of any size. */
const maxFileBytes = 1024 ** 3;

export interface PackedRefs {
  readonly table: PackedRefTable;
  /** False if an old version of git wrote the file, which omits the peeled object of some tags. */
  readonly fullyPeeled: boolean;
}

/** A repository's `packed-refs`, parsed once for each change. */
export class PackedRefsFile {
  readonly #file: StampedFile<PackedRefs>;
  readonly #none: PackedRefs;
  #last: PackedRefs | undefined;

  constructor(path: ByteString, format: ObjectFormat) {
    this.#none = { table: emptyRefTable(format), fullyPeeled: true };
    this.#file = new StampedFile(path, async () => {
      const bytes = await readFile(toPath(path));
      // If a recently changed file is read again and has the same text, it is not parsed again.
      if (!this.#last || bytes.length === 0 || Buffer.compare(this.#last.table.toPackedRefs(), bytes) !== 0) {
        this.#last = parsePackedRefs(bytes, format);
      }
      return this.#last;
    });
  }

  /** Returns the same object until the file changes. Errors: `corrupt`. */
  async read(scan: FileScan): Promise<PackedRefs> {
    return (await this.#file.value(scan)) ?? this.#none;
  }
}

/** Call this before git packs `refs`. Errors: `limit_exceeded` if not every release could read the file. */
export async function checkPackable(refs: Pick<RefView, "withPrefix">): Promise<void> {
  let sizeBytes = currentHeader.length;
  await forEachInSlices(refs.withPrefix("refs/"), (entry) => {
    sizeBytes += formatRef(entry).length;
  });
  checkTableSize(sizeBytes);
}

/**
 * Call this before git makes `updates`. Refs that are over the limit already can still be moved and deleted. Loose refs do not count, since
 * they are read one by one. Errors: `limit_exceeded`.
 */
export async function checkGrowth(refs: RefView, updates: readonly RefUpdate[]): Promise<void> {
  let growthBytes = 0;
  await forEachInSlices(updates, ({ ref: name, oldOid, newOid }) => {
    if (!isZeroOid(newOid)) growthBytes += formatRef({ name, oid: newOid }).length;
    if (!isZeroOid(oldOid)) growthBytes -= formatRef({ name, oid: oldOid }).length;
  });
  if (growthBytes > 0 && refs instanceof LayeredRefs) checkTableSize(refs.packedBytes + growthBytes);
}

/** The table of refs that git has stored, with the checks and the bound of a current `packed-refs`. Errors: `corrupt`. */
export function storedRefTable(refs: readonly RefEntry[], format: ObjectFormat): PackedRefTable {
  const sorted = refs.filter(({ oid }) => !isZeroOid(oid)).sort((a, b) => (a.name < b.name ? -1 : 1));
  const text = Buffer.alloc(sorted.reduce((size, entry) => size + formatRef(entry).length, currentHeader.length));
  let at = text.write(currentHeader, "latin1");
  for (const entry of sorted) at += text.write(formatRef(entry), at, "latin1");
  return parseRefTable(text, format, maxFileBytes);
}

/** Parses `packed-refs` of any version of git. Errors: `corrupt`. */
export function parsePackedRefs(bytes: Uint8Array, format: ObjectFormat): PackedRefs {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (text.length === 0 || text.toString("latin1", 0, currentHeader.length) === currentHeader) {
    return { table: parseRefTable(text, format, maxFileBytes), fullyPeeled: true };
  }
  const refs: { name: ByteString; oid: string; peeled?: string }[] = [];
  let traits = "";
  for (const line of linesOf(text)) {
    const [, oid, name] = /^([0-9a-f]+) (refs\/.+)$/.exec(line) ?? [];
    const last = refs.at(-1);
    if (oid !== undefined && name !== undefined) refs.push({ name, oid });
    else if (line.startsWith("^") && last) last.peeled = line.slice(1);
    else if (line.startsWith("#")) traits += line;
    else if (line !== "") throw new CodedError("corrupt", "packed-refs is damaged", { line: line.slice(0, 200) });
  }
  return { table: storedRefTable(refs, format), fullyPeeled: traits.includes(" fully-peeled ") };
}

/** The whole text may be too long for a string. */
function* linesOf(text: Buffer): Generator<ByteString> {
  for (let start = 0; start < text.length; ) {
    const found = text.indexOf(0x0a, start);
    const end = found < 0 ? text.length : found;
    yield text.toString("latin1", start, end);
    start = end + 1;
  }
}
