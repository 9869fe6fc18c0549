import { type ByteString, CodedError } from "../base/index.ts";
import {
  noSymbolicRefs,
  type ObjectFormat,
  type RefEntry,
  type RefSnapshot,
  type RefUpdate,
  type RefView,
  type SymbolicRefs,
  zeroOid,
} from "../refs/index.ts";

/** What a fork starts with. */
export interface ForkedRefs {
  /** Those that have a value of their own. */
  readonly entries: readonly RefEntry[];
  readonly symbolicRefs: SymbolicRefs;
  readonly oids: ReadonlySet<string>;
  /** Whether these are all refs of the source. */
  readonly isAll: boolean;
}

/** A fork gets the branches and tags of its source, or a single branch, with its value if it is symbolic. Errors: `not_found`. */
export function forkedRefs({ refs, symbolicRefs }: Omit<RefSnapshot, "head">, branch: ByteString | undefined): ForkedRefs {
  const single = branch === undefined ? undefined : refs.get(branch);
  if (branch !== undefined && !single) throw new CodedError("not_found", "the repository to fork has no such branch", { ref: branch });
  const found = single ? [single] : [...refs.withPrefix("refs/heads/"), ...refs.withPrefix("refs/tags/")];
  // A symbolic ref that leads to any other ref becomes an ordinary one.
  const isForked = (ref: ByteString) => ref.startsWith("refs/heads/") || ref.startsWith("refs/tags/");
  const forked = single ? noSymbolicRefs : new Map([...symbolicRefs].filter((names) => names.every(isForked)));
  const entries = found.filter(({ name }) => !forked.has(name));
  return { entries, symbolicRefs: forked, oids: new Set(entries.map(({ oid }) => oid)), isAll: !hasMoreThan(refs, found.length) };
}

function hasMoreThan(refs: RefView, limit: number): boolean {
  let count = 0;
  for (const _ref of refs.withPrefix("")) if (++count > limit) return true;
  return false;
}

/** The updates that create these refs. */
export function creationsOf(entries: readonly RefEntry[], format: ObjectFormat): readonly RefUpdate[] {
  const oldOid = zeroOid(format);
  return entries.map(({ name, oid, peeled }) => ({
    ref: name,
    oldOid,
    newOid: oid,
    ...(peeled === undefined ? {} : { peeledOid: peeled }),
  }));
}
