import type { ByteString } from "../base/index.ts";
import type { ObjectFormat } from "../refs/index.ts";

/** How a repository's objects and refs are stored. The objects of a pool or a quarantine do not count. */
export interface RepositoryLayout {
  /** Everything that the repository stores. */
  readonly sizeBytes: number;
  /** Packs, their indexes, loose objects and other files of the object directory. */
  readonly objectDirBytes: number;
  readonly packs: readonly PackLayout[];
  readonly loose: { readonly count: number; readonly bytes: number; readonly staleCount: number; readonly staleBytes: number };
  readonly refs: { readonly storage: "files" | "reftable"; readonly looseCount: number; readonly packedBytes: number };
  /** The object directories from which it borrows, as its `alternates` file names them. */
  readonly alternates: readonly string[];
}

interface PackLayout {
  readonly sizeBytes: number;
  /** Whether it holds the objects that were unreachable at the last full repack. */
  readonly isCruft: boolean;
  readonly isKept: boolean;
  readonly hasReverseIndex: boolean;
}

/** The `config` file of a new bare repository. */
export function bareConfig(objectFormat: ObjectFormat): ByteString {
  const [version, extensions] = objectFormat === "sha256" ? [1, "[extensions]\n\tobjectformat = sha256\n"] : [0, ""];
  return `[core]\n\trepositoryformatversion = ${version}\n\tfilemode = true\n\tbare = true\n${extensions}`;
}
