import type { ByteString } from "../../../base/index.ts";
import type { VersionView } from "../../../git/index.ts";
import type { RefSnapshot, RefView } from "../../../refs/index.ts";
import type { FileScan } from "../file-stamp.ts";

/** HEAD and refs at one moment. */
export interface StoredRefs extends Omit<RefSnapshot, "objectFormat"> {
  /** The same object until a ref changes. */
  readonly refs: RefView;
  /** What HEAD itself names: `head`, or a symbolic ref that leads there. */
  readonly namedByHead: ByteString;
}

/** Reads refs in one of git's formats. `objects` gives access to the objects, for peeling tags. */
export interface RefStore {
  read(objects: VersionView, scan: FileScan, signal: AbortSignal): Promise<StoredRefs>;
}

/** Refs of a view that is only used to read objects. */
export const noRefs: RefView = { get: () => undefined, withPrefix: () => [] };
