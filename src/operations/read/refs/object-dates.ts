import { LRUCache } from "lru-cache";
import { CodedError, forEachInSlices } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { objectHeaders } from "../commits/object-headers.ts";
import { parsePerson } from "../commits/parse-person.ts";
import { readObjects } from "../read-objects.ts";
import { parseBatch } from "./parse-batch.ts";

/** `creator` is the tagger of an annotated tag and the committer of a commit. */
export type DateKind = "creator" | "author" | "committer";

/** For more objects than this, a dedicated git process costs less than the pooled one. */
const maxPooledReads = 256;
/** The headers with the dates are in this part of an object. */
const maxHeaderBytes = 64 * 1024;

/** Every page of a sorted list needs the dates of all its refs, and an object's date never changes. */
const cachedDates = new LRUCache<string, number>({ max: 50_000 });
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
