import { type ByteString, forEachInSlices } from "../base/index.ts";
import type { ObjectFormat } from "./object-format.ts";

export interface RefEntry {
  readonly name: ByteString;
  readonly oid: string;
  /** What an annotated tag peels to. */
  readonly peeled?: string;
}

/** An immutable snapshot of all refs of a repository except HEAD, sorted bytewise by name. */
export interface RefView {
  get(name: ByteString): RefEntry | undefined;
  /** Entries whose name starts with `prefix`, in order. With `from`, which starts with `prefix`, seeks to that name first. */
  withPrefix(prefix: ByteString, from?: ByteString): Iterable<RefEntry>;
}

/** Maps each symbolic ref except HEAD to its target. The target need not exist, and is not symbolic itself. */
export type SymbolicRefs = ReadonlyMap<ByteString, ByteString>;

/** The state against which revisions are resolved. */
export interface RefSnapshot {
  readonly objectFormat: ObjectFormat;
  /** The full name of HEAD's target, which may be unborn; "HEAD" if it is detached, and `refs.get` then returns its object. */
  readonly head: ByteString;
  /** Includes symbolic refs, with the values of their targets. */
  readonly refs: RefView;
  readonly symbolicRefs: SymbolicRefs;
}

/** Whether there is any ref whose name starts with `prefix`. */
export function hasRefs(refs: RefView, prefix: ByteString = ""): boolean {
  const [first] = refs.withPrefix(prefix);
  return first !== undefined;
}

/** The objects that the refs point at. */
export async function distinctTips(refs: RefView): Promise<ReadonlySet<string>> {
  const tips = new Set<string>();
  await forEachInSlices(refs.withPrefix(""), ({ oid }) => void tips.add(oid));
  return tips;
}

/** The refs that start with each of the prefixes. Lets the event loop run between slices. */
export async function listRefs(refs: RefView, prefixes: readonly ByteString[]): Promise<readonly RefEntry[]> {
  const entries: RefEntry[] = [];
  for (const prefix of prefixes) await forEachInSlices(refs.withPrefix(prefix), (entry) => void entries.push(entry));
  return entries;
}

/** The object ids of all refs by name. Lets the event loop run between slices. */
export async function oidsByName(refs: RefView): Promise<Map<ByteString, string>> {
  const oids = new Map<ByteString, string>();
  await forEachInSlices(refs.withPrefix("refs/"), ({ name, oid }) => void oids.set(name, oid));
  return oids;
}
