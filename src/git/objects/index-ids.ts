import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { forEachInSlices } from "../../base/index.ts";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { readCommitGraphInfo } from "./commit-graph-info.ts";
import { RandomAccessFile } from "./random-access-file.ts";

const headerBytes = 8;
const fanoutBytes = 1024;

/** The object ids of a pack index or a commit-graph, read in 256 sorted buckets by their first byte. */
export class IndexIds implements AsyncDisposable {
  readonly #file: RandomAccessFile;
  readonly #fanout: Buffer;
  readonly #idsOffset: number;
  readonly #width: number;

  private constructor(file: RandomAccessFile, fanout: Buffer, idsOffset: number, width: number) {
    this.#file = file;
    this.#fanout = fanout;
    this.#idsOffset = idsOffset;
    this.#width = width;
  }

  /** The default offsets are those of a pack index. */
  static async open(
    indexFile: string,
    format: ObjectFormat,
    { fanoutOffset, idsOffset } = { fanoutOffset: headerBytes, idsOffset: headerBytes + fanoutBytes },
  ): Promise<IndexIds> {
    const file = await RandomAccessFile.open(indexFile);
    try {
      return new IndexIds(file, await file.read(fanoutOffset, fanoutBytes), idsOffset, oidLength(format) / 2);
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
    return this.#file.read(this.#idsOffset + from * this.#width, (to - from) * this.#width);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#file[Symbol.asyncDispose]();
  }
}

/** Whether the sorted ids of `bucket` contain the one at `from` of `other`. */
function hasId(bucket: Buffer, other: Buffer, from: number, width: number): boolean {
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

/** Whether each of `ids` is in one of the pack indexes, which are searched in their order. */
export async function areAllIndexed(ids: IndexIds, indexFiles: readonly string[], format: ObjectFormat): Promise<boolean> {
  const width = oidLength(format) / 2;
  const indexes: IndexIds[] = [];
  try {
    for (const file of indexFiles) indexes.push(await IndexIds.open(file, format));
    for (let first = 0; first < 256; first++) {
      const own = await ids.bucket(first);
      const buckets = own.length === 0 ? [] : await Promise.all(indexes.map((index) => index.bucket(first)));
      for (let from = 0; from < own.length; from += width) if (!buckets.some((bucket) => hasId(bucket, own, from, width))) return false;
    }
    return true;
  } finally {
    await Promise.all(indexes.map((index) => index[Symbol.asyncDispose]()));
  }
}

/** Whether each commit of a commit-graph is in one of the pack indexes. False if the file is no commit-graph. */
export async function areCommitsIndexed(graphFile: string, indexFiles: readonly string[], format: ObjectFormat): Promise<boolean> {
  const info = await readCommitGraphInfo(graphFile);
  if (!info) return false;
  await using ids = await IndexIds.open(graphFile, format, info);
  return await areAllIndexed(ids, indexFiles, format);
}

/** All ids of a pack index. */
export function allIds(indexFile: string, format: ObjectFormat): Promise<ReadonlySet<string>> {
  return commonIds(indexFile, [indexFile], format);
}

/** Those of `oids` that a pack index lists, ordered by their first byte. Ids of another object format are not found. */
export async function idsInIndex(indexFile: string, oids: Iterable<string>, format: ObjectFormat): Promise<readonly string[]> {
  await using index = await IndexIds.open(indexFile, format);
  const byFirstByte = Array.from({ length: 256 }, (): string[] => []);
  await forEachInSlices(oids, (oid) => {
    if (oid.length === oidLength(format)) byFirstByte[Number.parseInt(oid.slice(0, 2), 16)]?.push(oid);
  });
  const found: string[] = [];
  for (const [first, wanted] of byFirstByte.entries()) {
    if (wanted.length === 0) continue;
    const bucket = await index.bucket(first);
    await forEachInSlices(wanted, (oid) => {
      const id = Buffer.from(oid, "hex");
      if (hasId(bucket, id, 0, id.length)) found.push(oid);
    });
  }
  return found;
}

/** Counts the distinct objects in the packs of a directory. An object may be in several packs, but only once in each. */
export async function countPackedObjects(packDir: string, format: ObjectFormat): Promise<number> {
  const files = (await readdir(packDir)).filter((name) => name.endsWith(".idx"));
  const packs = await Promise.all(files.map((name) => IndexIds.open(join(packDir, name), format)));
  try {
    packs.sort((a, b) => b.count - a.count);
    return packs.length === 1 ? (packs[0] as IndexIds).count : await countDistinct(packs, oidLength(format) / 2);
  } finally {
    await Promise.all(packs.map((index) => index[Symbol.asyncDispose]()));
  }
}

/** `packs` has the largest first: each id of the others is looked up in the larger ones. */
async function countDistinct(packs: readonly IndexIds[], width: number): Promise<number> {
  let distinct = 0;
  for (let first = 0; first < 256; first++) {
    const buckets = await Promise.all(packs.map((pack) => pack.bucket(first)));
    for (const [at, own] of buckets.entries()) {
      const larger = buckets.slice(0, at);
      for (let from = 0; from < own.length; from += width) {
        const isNew = !larger.some((other) => hasId(other, own, from, width));
        if (isNew) distinct++;
      }
    }
  }
  return distinct;
}
