import { type ByteString, CodedError, runInSlices, type Steps } from "../base/index.ts";
import {
  listRefs,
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
export async function forkedRefs({ refs, symbolicRefs }: Omit<RefSnapshot, "head">, branch: ByteString | undefined): Promise<ForkedRefs> {
  const single = branch === undefined ? undefined : refs.get(branch);
  if (branch !== undefined && !single) throw new CodedError("not_found", "the repository to fork has no such branch", { ref: branch });
  const found = single ? [single] : await listRefs(refs, ["refs/heads/", "refs/tags/"]);
  // A symbolic ref that leads to any other ref becomes an ordinary one.
  const isForked = (ref: ByteString) => ref.startsWith("refs/heads/") || ref.startsWith("refs/tags/");
  const forked = single ? noSymbolicRefs : new Map([...symbolicRefs].filter((names) => names.every(isForked)));
  const entries = found.filter(({ name }) => !forked.has(name));
  return {
    entries,
    symbolicRefs: forked,
    oids: new Set(entries.map(({ oid }) => oid)),
    isAll: !(await runInSlices(hasMoreThan(refs, found.length))),
  };
}

function* hasMoreThan(refs: RefView, limit: number): Steps<boolean> {
  let count = 0;
  for (const _ref of refs.withPrefix("")) {
    if (++count > limit) return true;
    yield 1;
  }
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
