import { RandomAccessFile } from "./random-access-file.ts";

const headerBytes = 8;
const chunkEntryBytes = 12;

/** What the table of contents of a commit-graph file says. */
export interface CommitGraphInfo {
  /** Where the fanout table and the sorted ids of the commits begin. */
  readonly fanoutOffset: number;
  readonly idsOffset: number;
  /** The hash version of its changed-path Bloom filters; undefined if it has none. */
  readonly filterVersion: number | undefined;
}

/** Where each chunk begins, by its id. `bytes` are the beginning of a commit-graph file. */
export function chunkOffsets(bytes: Buffer): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  for (let at = headerBytes; at < headerBytes + bytes.readUInt8(6) * chunkEntryBytes; at += chunkEntryBytes) {
    offsets.set(bytes.toString("latin1", at, at + 4), Number(bytes.readBigUInt64BE(at + 4)));
  }
  return offsets;
}

/** Undefined if the file is no commit-graph. Errors: those of the platform. */
export async function readCommitGraphInfo(path: string): Promise<CommitGraphInfo | undefined> {
  await using file = await RandomAccessFile.open(path);
  const header = await file.read(0, headerBytes);
  if (header.toString("latin1", 0, 5) !== "CGPH\x01") return undefined;
  const offsets = chunkOffsets(await file.read(0, headerBytes + header.readUInt8(6) * chunkEntryBytes));
  const [fanoutOffset, idsOffset, filtersOffset] = ["OIDF", "OIDL", "BDAT"].map((chunk) => offsets.get(chunk));
  if (fanoutOffset === undefined || idsOffset === undefined) return undefined;
  const filterVersion = filtersOffset === undefined ? undefined : (await file.read(filtersOffset, 4)).readUInt32BE(0);
  return { fanoutOffset, idsOffset, filterVersion };
}
