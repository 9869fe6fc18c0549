import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { RandomAccessFile } from "./random-access-file.ts";

const headerBytes = 8;
const fanoutBytes = 1024;

/** The object ids of a pack index, read in 256 sorted buckets by their first byte. */
export class IndexIds implements AsyncDisposable {
  readonly #file: RandomAccessFile;
  readonly #fanout: Buffer;
  readonly #width: number;

  private constructor(file: RandomAccessFile, fanout: Buffer, width: number) {
    this.#file = file;
    this.#fanout = fanout;
    this.#width = width;
  }

  static async open(indexFile: string, format: ObjectFormat): Promise<IndexIds> {
    const file = await RandomAccessFile.open(indexFile);
    try {
      return new IndexIds(file, await file.read(headerBytes, fanoutBytes), oidLength(format) / 2);
    } catch (error) {
      await file[Symbol.asyncDispose]();
      throw error;
    }
  }

  get count(): number {
    return this.#fanout.readUInt32BE(255 * 4);
  }

  /** The binary ids that begin with this byte. */
  bucket(first: number): Promise<Buffer> {
    const [from, to] = [first === 0 ? 0 : this.#fanout.readUInt32BE((first - 1) * 4), this.#fanout.readUInt32BE(first * 4)];
    return this.#file.read(headerBytes + fanoutBytes + from * this.#width, (to - from) * this.#width);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#file[Symbol.asyncDispose]();
  }
}

/** Whether the sorted ids of `bucket` contain the one at `from` of `other`. */
export function hasId(bucket: Buffer, other: Buffer, from: number, width: number): boolean {
  let low = 0;
  let high = bucket.length / width;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const order = bucket.compare(other, from, from + width, middle * width, (middle + 1) * width);
    if (order === 0) return true;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return false;
}

/** The ids that the pack index `indexFile` shares with any of `otherFiles`. */
export async function commonIds(indexFile: string, otherFiles: readonly string[], format: ObjectFormat): Promise<ReadonlySet<string>> {
  const width = oidLength(format) / 2;
  const common = new Set<string>();
  await using index = await IndexIds.open(indexFile, format);
  for (const otherFile of otherFiles) {
    await using other = await IndexIds.open(otherFile, format);
    for (let first = 0; first < 256; first++) {
      const theirs = await other.bucket(first);
      if (theirs.length === 0) continue;
      const own = await index.bucket(first);
      for (let from = 0; from < theirs.length; from += width) {
        if (hasId(own, theirs, from, width)) common.add(theirs.toString("hex", from, from + width));
      }
    }
  }
  return common;
}

/** All ids of a pack index. */
export function allIds(indexFile: string, format: ObjectFormat): Promise<ReadonlySet<string>> {
  return commonIds(indexFile, [indexFile], format);
}

/** Those of `oids` that a pack index lists. Ids of another object format are not found. */
export async function idsInIndex(indexFile: string, oids: Iterable<string>, format: ObjectFormat): Promise<readonly string[]> {
  await using index = await IndexIds.open(indexFile, format);
  const found: string[] = [];
  for (const oid of oids) {
    const id = Buffer.from(oid, "hex");
    if (oid.length === oidLength(format) && hasId(await index.bucket(id.readUInt8(0)), id, 0, id.length)) found.push(oid);
  }
  return found;
}
