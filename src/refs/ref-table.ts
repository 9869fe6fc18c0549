import type { ByteString } from "../base/index.ts";
import type { ObjectFormat } from "./object-format.ts";

export interface RefEntry {
  readonly name: ByteString;
  readonly oid: string;
  /** What an annotated tag peels to. */
  readonly peeled?: string;
}

/** An immutable snapshot of all refs of a repository except HEAD, sorted bytewise by name. */
export interface RefView {
  readonly size: number;
  get(name: ByteString): RefEntry | undefined;
  /** Entries whose name starts with `prefix`, in order. */
  withPrefix(prefix: ByteString): Iterable<RefEntry>;
}

/** A ref view backed by packed-refs text. */
export interface RefTable extends RefView {
  /** Memory that the table takes. */
  readonly byteSize: number;
  /** The parts of git's packed-refs file for this table, with header and peeled lines. */
  packedRefs(): readonly Uint8Array[];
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
