import type { ByteString } from "../../../base/index.ts";
import { digestOfRefs, noSymbolicRefs, type RefUpdate, zeroOid } from "../../../refs/index.ts";
import type { SourceRefs } from "./source-refs.ts";
import type { TargetRefs } from "./target.ts";

/** What differs between a repository and its source. */
export interface RefDiff {
  /** Refs that the repository lacks. */
  readonly created: readonly RefUpdate[];
  /** Refs with another value. */
  readonly moved: readonly RefUpdate[];
  /** Refs that the source lacks. */
  readonly deleted: readonly RefUpdate[];
  /** Symbolic refs that the repository lacks, or that have a different target there. */
  readonly symbolic: readonly SymbolicRefChange[];
  /** Symbolic refs that are not symbolic in the source. */
  readonly notSymbolic: readonly SymbolicRefChange[];
  readonly count: number;
}

/** Without a target, the symbolic ref is to be removed. */
export interface SymbolicRefChange {
  readonly ref: ByteString;
  readonly target: ByteString | undefined;
}

/** Compares the refs of both sides; without a target all are to be created. */
export function compareRefs(source: SourceRefs, target: TargetRefs | undefined): RefDiff {
  const none = zeroOid(source.objectFormat);
  const created: RefUpdate[] = [];
  const moved: RefUpdate[] = [];
  for (const [ref, newOid] of source.refs) {
    const oldOid = target?.refs.get(ref);
    if (oldOid === undefined) created.push({ ref, oldOid: none, newOid });
    else if (oldOid !== newOid) moved.push({ ref, oldOid, newOid });
  }
  const untouchable = new Set(source.leftOut.map(({ ref }) => ref));
  const deleted: RefUpdate[] = [];
  for (const [ref, oldOid] of target?.refs ?? []) {
    if (!source.refs.has(ref) && !untouchable.has(ref)) deleted.push({ ref, oldOid, newOid: none });
  }
  const before = target?.symbolicRefs ?? noSymbolicRefs;
  const symbolic = Array.from(source.symbolicRefs, ([ref, to]) => ({ ref, target: to })).filter(
    (change) => before.get(change.ref) !== change.target,
  );
  const notSymbolic = [...before.keys()].filter((ref) => !source.symbolicRefs.has(ref)).map((ref) => ({ ref, target: undefined }));
  const diff = { created, moved, deleted, symbolic, notSymbolic };
  return { ...diff, count: Object.values(diff).reduce((count, { length }) => count + length, 0) };
}

/** A digest that is equal for equal refs. */
export function refsDigest({ refs, symbolicRefs }: Pick<TargetRefs, "refs" | "symbolicRefs">): string {
  return digestOfRefs(refs, symbolicRefs).slice(0, 32);
}

const maxBatchUpdates = 50_000;
const maxBatchNameBytes = 8 * 1024 * 1024;

/** Splits updates into batches that a node accepts in one push. Branches and tags come first, so that the first pack can stay the base pack. */
export function* updateBatches(updates: readonly RefUpdate[]): Generator<readonly RefUpdate[]> {
  let batch: RefUpdate[] = [];
  let nameBytes = 0;
  const isInternal = ({ ref }: RefUpdate) => !ref.startsWith("refs/heads/") && !ref.startsWith("refs/tags/");
  for (const update of [...updates.filter((one) => !isInternal(one)), ...updates.filter(isInternal)]) {
    if (batch.length === maxBatchUpdates || nameBytes + update.ref.length > maxBatchNameBytes) {
      yield batch;
      batch = [];
      nameBytes = 0;
    }
    batch.push(update);
    nameBytes += update.ref.length;
  }
  if (batch.length > 0) yield batch;
}
