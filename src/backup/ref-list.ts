import { type ByteString, CodedError, forEachInSlices, mapInSlices } from "../base/index.ts";
import { maxRefTableBytes } from "../refs/index.ts";
import type { RepositoryVersion } from "../repository/index.ts";
import { readWhole, type Sink } from "./sink.ts";

/** Object ids by ref name. HEAD is among the names if its branch exists. */
export type RefList = ReadonlyMap<ByteString, string>;

/** The refs of a version, HEAD first. */
export async function refListOf({ refs, head }: Pick<RepositoryVersion, "refs" | "head">): Promise<RefList> {
  const list = new Map<ByteString, string>();
  const tip = refs.get(head);
  if (tip) list.set("HEAD", tip.oid);
  await forEachInSlices(refs.withPrefix("refs/"), ({ name, oid }) => void list.set(name, oid));
  return list;
}

/** The lines of `git show-ref`, which a step's ref file and a bundle's header have. */
export async function refLines(refs: RefList): Promise<Buffer> {
  return Buffer.from((await mapInSlices(refs, ([name, oid]) => `${oid} ${name}\n`)).join(""), "latin1");
}

/** Reads a step's ref file. Undefined if it is missing. Errors: `corrupt`, those of `readWhole`. */
export async function readRefList(sink: Sink, key: string, signal: AbortSignal): Promise<RefList | undefined> {
  const bytes = await readWhole(sink, key, maxRefTableBytes, signal);
  if (!bytes) return undefined;
  const lines = bytes.toString("latin1").split("\n");
  const malformed = () => new CodedError("corrupt", "the ref list of the backup is malformed", { key });
  if (lines.pop() !== "") throw malformed();
  const list = new Map<ByteString, string>();
  await forEachInSlices(lines, (line) => {
    const [, oid, name] = /^([0-9a-f]{40}|[0-9a-f]{64}) ([^ ]+)$/.exec(line) ?? [];
    if (oid === undefined || name === undefined) throw malformed();
    list.set(name, oid);
  });
  return list;
}
