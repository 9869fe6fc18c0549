import { LRUCache } from "lru-cache";
import { CodedError, entryLimit, forEachInSlices } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { objectHeaders, parsePerson } from "../commits/object-headers.ts";
import { readObjects } from "../read-objects.ts";

/** An object in the output of `git cat-file --batch`. */
interface BatchObject {
  /** The id of the object, or the name under which git found none. */
  readonly name: string;
  readonly object: { readonly type: string; readonly sizeBytes: number; readonly content: Buffer } | undefined;
}

const maxBatchLineBytes = 1024;

/** `creator` is the tagger of an annotated tag and the committer of a commit. */
export type DateKind = "creator" | "author" | "committer";

/** For more objects than this, a dedicated git process costs less than the pooled one. */
const maxPooledReads = 256;
/** The headers with the dates are in this part of an object. */
const maxHeaderBytes = 64 * 1024;

/** Every page of a sorted list needs the dates of all its refs, and an object's date never changes. */
const cachedDates = new LRUCache<string, number>(entryLimit(50_000));
/** A longer list would evict all others. */
const maxCachedPerList = 10_000;

/** Reads a date of each object, as Unix time in seconds; 0 if an object has no such date. Errors: `corrupt` if an object is missing. */
export async function objectDates(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  oids: ReadonlySet<string>,
  kind: DateKind,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  // The pooled process has a cache of its own.
  if (oids.size <= maxPooledReads || oids.size > maxCachedPerList) return await readDates(version, oids, kind, signal);
  const dates = new Map<string, number>();
  const unread = new Set<string>();
  await forEachInSlices(oids, (oid) => {
    const date = cachedDates.get(`${kind} ${oid}`);
    if (date === undefined) unread.add(oid);
    else dates.set(oid, date);
  });
  await forEachInSlices(await readDates(version, unread, kind, signal), ([oid, date]) => {
    cachedDates.set(`${kind} ${oid}`, date);
    dates.set(oid, date);
  });
  return dates;
}

async function readDates(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  oids: ReadonlySet<string>,
  kind: DateKind,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const dates = new Map<string, number>();
  const addDate = (oid: string, object: { readonly type: string; readonly content: Uint8Array } | undefined) => {
    if (!object) throw new CodedError("corrupt", "git does not find an object that a ref names", { oid });
    dates.set(oid, dateOf(object, kind));
  };
  if (oids.size <= maxPooledReads) {
    for await (const { revision, object } of readObjects(version, oids, {}, signal)) addDate(revision, object);
    return dates;
  }
  const input = `${[...oids].join("\n")}\n`;
  const output = version.output({ command: "cat-file", flags: ["--batch", "--buffer"], input }, signal);
  for await (const { name, object } of parseBatch(output, maxHeaderBytes)) addDate(name, object);
  return dates;
}

function dateOf({ type, content }: { readonly type: string; readonly content: Uint8Array }, kind: DateKind): number {
  let header: string | undefined;
  if (type === "commit") header = kind === "author" ? "author" : "committer";
  else if (type === "tag" && kind === "creator") header = "tagger";
  const line = header && objectHeaders(content).first(header);
  // An invalid date counts as 0.
  return (line !== undefined && parsePerson(line).seconds) || 0;
}

/** Reads the output of `git cat-file --batch`. Keeps only the first `maxBytes` of each object's content. */
export async function* parseBatch(output: AsyncIterable<Uint8Array>, maxBytes: number): AsyncGenerator<BatchObject> {
  let header = "";
  let open: { name: string; type: string; sizeBytes: number; leftBytes: number; parts: Uint8Array[]; keptBytes: number } | undefined;
  for await (const chunk of output) {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    for (let at = 0; at < bytes.length; ) {
      if (!open) {
        const end = bytes.indexOf(0x0a, at);
        header += bytes.toString("latin1", at, end === -1 ? bytes.length : end);
        if (header.length > maxBatchLineBytes) throw new CodedError("git_failed", "cat-file sent a header that is too long");
        if (end === -1) break;
        at = end + 1;
        const [name = "", type = "", size] = header.split(" ");
        header = "";
        if (size === undefined) yield { name, object: undefined };
        // A newline follows the content.
        else open = { name, type, sizeBytes: Number(size), leftBytes: Number(size) + 1, parts: [], keptBytes: 0 };
        continue;
      }
      const end: number = Math.min(at + open.leftBytes, bytes.length);
      const wantedBytes = Math.min(maxBytes, open.sizeBytes) - open.keptBytes;
      if (wantedBytes > 0) {
        const part = bytes.subarray(at, Math.min(end, at + wantedBytes));
        open.parts.push(part);
        open.keptBytes += part.length;
      }
      open.leftBytes -= end - at;
      at = end;
      if (open.leftBytes > 0) break;
      const { name, type, sizeBytes, parts } = open;
      open = undefined;
      yield { name, object: { type, sizeBytes, content: Buffer.concat(parts) } };
    }
  }
}
