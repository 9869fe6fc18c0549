import { CodedError, readWholeBody } from "../base/index.ts";

/** A file in a directory of a sink. */
export interface SinkEntry {
  readonly name: string;
  readonly modifiedMs: number;
}

/** An open file. Its opener disposes it, read or unread. */
export interface SinkFile extends AsyncDisposable {
  readonly body: AsyncIterable<Uint8Array>;
}

/** Where backups are kept: a directory or a bucket that Gitaly can use too. Errors: those of `checkKey`, `store_unavailable`. */
export interface Sink extends AsyncDisposable {
  /** Undefined if there is no such file. */
  open(key: string, signal: AbortSignal): Promise<SinkFile | undefined>;
  /** Replaces a file, durably. Readers never see a part of it. */
  write(key: string, content: Uint8Array | AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void>;
  /** The files directly in a directory; none if it is missing. */
  list(dir: string, signal: AbortSignal): Promise<readonly SinkEntry[]>;
}

/** S3's limit. */
const maxKeyBytes = 1024;

/** Checks that a key stays inside the sink, and has no part that Gitaly would escape in every bucket. Returns it. Errors: `invalid_argument`. */
export function checkKey(key: string): string {
  const isBad = (segment: string) => segment === "" || segment === "." || segment.endsWith("..") || Buffer.byteLength(segment) > 255;
  if (Buffer.byteLength(key) <= maxKeyBytes && key.isWellFormed() && !/\p{Cc}/u.test(key) && !key.split("/").some(isBad)) return key;
  throw new CodedError("invalid_argument", "a backup path must be a clean relative path", { path: key.slice(0, 200) });
}

/** Joins the parts that are not empty. Errors: those of `checkKey`. */
export function keyOf(...parts: readonly string[]): string {
  return checkKey(parts.filter((part) => part !== "").join("/"));
}

/** Reads a whole file. Undefined if there is none. Errors: `limit_exceeded`. */
export async function readWhole(sink: Sink, key: string, maxBytes: number, signal: AbortSignal): Promise<Buffer | undefined> {
  await using file = await sink.open(key, signal);
  const tooLarge = () => new CodedError("limit_exceeded", "a file of the backup is too large", { key, maxBytes });
  return file && (await readWholeBody(file.body, maxBytes, tooLarge));
}

/** The name of the entry that was written last. On a tie, the last by name wins, as in Gitaly. */
export function newest(entries: Iterable<SinkEntry>): string | undefined {
  let found: SinkEntry | undefined;
  for (const entry of entries) {
    if (!found || entry.modifiedMs > found.modifiedMs || (entry.modifiedMs === found.modifiedMs && entry.name > found.name)) found = entry;
  }
  return found?.name;
}
