import { readFile } from "node:fs/promises";
import { type ByteString, CodedError, forEachInSlices } from "../../../base/index.ts";
import {
  applyUpdates,
  checkTableSize,
  emptyRefTable,
  formatRef,
  type ObjectFormat,
  type PackedRefTable,
  parseRefTable,
  type RefView,
} from "../../../refs/index.ts";
import { type FileScan, StampedFile, toPath } from "../file-stamp.ts";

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

/** Parses `packed-refs` of any version of git. Errors: `corrupt`. */
function parsePackedRefs(bytes: Uint8Array, format: ObjectFormat): PackedRefs {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (text.length === 0 || text.toString("latin1", 0, currentHeader.length) === currentHeader) {
    return { table: parseRefTable(text, format, maxFileBytes), fullyPeeled: true };
  }
  const updates: { ref: ByteString; oldOid: string; newOid: string; peeledOid?: string }[] = [];
  let traits = "";
  for (const line of text.toString("latin1").split("\n")) {
    const [, oid, ref] = /^([0-9a-f]+) (refs\/.+)$/.exec(line) ?? [];
    const last = updates.at(-1);
    if (oid !== undefined && ref !== undefined) updates.push({ ref, oldOid: "", newOid: oid });
    else if (line.startsWith("^") && last) last.peeledOid = line.slice(1);
    else if (line.startsWith("#")) traits += line;
    else if (line !== "") throw new CodedError("corrupt", "packed-refs is damaged", { line: line.slice(0, 200) });
  }
  // Apply the same strict checks as to a current file.
  const table = parseRefTable(applyUpdates(emptyRefTable(format), updates, format).toPackedRefs(), format);
  return { table, fullyPeeled: traits.includes(" fully-peeled ") };
}
