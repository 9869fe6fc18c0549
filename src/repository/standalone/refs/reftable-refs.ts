import { toByteString } from "../../../base/index.ts";
import type { Git, VersionView } from "../../../git/index.ts";
import type { ObjectFormat, PackedRefTable } from "../../../refs/index.ts";
import type { FileScan, FileStamp } from "../file-stamp.ts";
import { LayeredRefs } from "./layered-refs.ts";
import { storedRefTable } from "./packed-refs-file.ts";
import type { RefStore, StoredRefs } from "./ref-store.ts";

/** Refs in git's reftable format, which git lists once for each change. */
export class ReftableRefs implements RefStore {
  readonly #gitDir: string;
  readonly #format: ObjectFormat;
  readonly #git: Git;
  #known: { readonly stamp: FileStamp | undefined; readonly stored: StoredRefs } | undefined;

  constructor(gitDir: string, format: ObjectFormat, git: Git) {
    this.#gitDir = gitDir;
    this.#format = format;
    this.#git = git;
  }

  async read(objects: VersionView, scan: FileScan, signal: AbortSignal): Promise<StoredRefs> {
    // Git replaces this file whenever a ref or HEAD changes.
    const stamp = await scan.stamp(`${toByteString(this.#gitDir)}/reftable/tables.list`);
    const known = this.#known;
    if (known && stamp?.isUnchangedSince(known.stamp)) return known.stored;
    const { head: namedByHead, detachedHead, refs, symbolicRefs } = await this.#git.listRefs(await objects.snapshot(signal), signal);
    const table = storedRefTable(refs, this.#format);
    const head = symbolicRefs.get(namedByHead) ?? namedByHead;
    const isUnchanged = known?.stored.namedByHead === namedByHead && isSame(known.stored, { symbolicRefs, table, detachedHead });
    const stored = isUnchanged ? known.stored : { head, namedByHead, symbolicRefs, refs: new ListedRefs(table, detachedHead) };
    this.#known = { stamp, stored };
    return stored;
  }
}

class ListedRefs extends LayeredRefs {
  readonly table: PackedRefTable;

  constructor(table: PackedRefTable, detachedHead: string | undefined) {
    super(table, new Map(), detachedHead);
    this.table = table;
  }
}

function isSame(
  { refs, symbolicRefs }: StoredRefs,
  now: Pick<StoredRefs, "symbolicRefs"> & { readonly table: PackedRefTable; readonly detachedHead: string | undefined },
): boolean {
  const { table, detachedHead } = now;
  if (!(refs instanceof ListedRefs) || refs.get("HEAD")?.oid !== detachedHead) return false;
  if ([...symbolicRefs].join() !== [...now.symbolicRefs].join()) return false;
  return Buffer.compare(refs.table.toPackedRefs(), table.toPackedRefs()) === 0;
}
