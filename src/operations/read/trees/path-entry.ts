import type { ByteString } from "../../../base/index.ts";

/** A tree entry, with its path relative to the root of the listing. */
export interface PathEntry {
  readonly path: ByteString;
  /** For example 0o100644. */
  readonly mode: number;
  /** `commit` is a submodule, whose commit is in another repository. */
  readonly type: "blob" | "tree" | "commit";
  readonly oid: string;
}
