import { createHash } from "node:crypto";
import type { ByteString } from "../../base/index.ts";
import type { CommittedEntry, ObjectFormat, ProtectedBranches, SymbolicRefs } from "../../refs/index.ts";

/** An immutable object of a pool. Its name holds repository, epoch, transaction and digest. */
export interface Artifact {
  /** `<repoId>.<gcEpoch>.<txid>.<sha256>.<ext>` */
  readonly name: string;
  readonly sizeBytes: number;
}

/** A packfile with its auxiliary files. */
export interface Pack {
  readonly pack: Artifact;
  readonly index: Artifact;
  readonly reverseIndex?: Artifact;
  readonly bitmap?: Artifact;
  readonly objectCount: number;
}

/** Fields of a record that a newer version wrote and this version does not know. */
export interface UnknownFields {
  /** Whole fields, as encoded. The next generation holds them unchanged. */
  readonly bytes: Uint8Array;
  /**
   * False if some are nested in a pack, an artifact or the settings. This version cannot re-encode those, so it does not write to the
   * repository.
   */
  readonly copyable: boolean;
}

/** What a generation's transaction did. */
export interface Change {
  /** For example "push", "create" or "compact". Other versions may write further kinds. */
  readonly kind: string;
  /** The requesting user, if the node knew; "" otherwise. */
  readonly actor: string;
  /** The entries of the hooks' outbox that a push or a creation commits. Undefined for other kinds, and below `formatOf.outbox`. */
  readonly outbox?: readonly CommittedEntry[];
}

/** The read lease of one node process. */
export interface Lease {
  /** 32 hex digits. */
  readonly id: string;
  readonly termMs: number;
}

/** One generation of a repository, as its record describes it. Immutable. */
export interface Generation {
  /** The lowest format that a reader of the record must support. */
  readonly format: number;
  readonly n: number;
  /** SHA-256 over the stored bytes of generation n-1, hex; "" for n = 1. */
  readonly parentDigest: string;
  readonly txid: string;
  readonly writer: string;
  readonly writtenAtMs: number;
  readonly state: "live" | "deleted";
  readonly repoId: string;
  readonly poolId: string;
  readonly path: string;
  readonly objectFormat: ObjectFormat;
  readonly createdAtMs: number;
  /** The full name of the ref that HEAD points to. */
  readonly head: ByteString;
  /** Whether HEAD was set explicitly. If not, the first push that creates branches sets it. */
  readonly headChosen: boolean;
  /** Sorted by name. They are in no ref table. */
  readonly symbolicRefs: SymbolicRefs;
  /** A removal keeps them, for a restore. */
  readonly protectedBranches: ProtectedBranches;
  /** Oldest first; a newer table's entry wins. */
  readonly refTables: readonly Artifact[];
  /** The newest ref table, if it fits into the record. */
  readonly inlineRefTable: Uint8Array;
  /** The results of the last full repack, which end with the first pack that has a bitmap, then newer packs. See `packRoles`. */
  readonly packs: readonly Pack[];
  /** `replicas` 0 means the cluster's default. */
  readonly settings: { readonly replicas: number; readonly placement: string };
  readonly pruneEpoch: number;
  readonly gcEpoch: number;
  readonly bumpGen: number;
  readonly trash: Readonly<Record<string, number>>;
  /** Undefined in records of older versions. */
  readonly change: Change | undefined;
  /**
   * The newest generation, up to this one, that dropped an artifact of its predecessor or removed the repository; 0 if none of this
   * incarnation did. Undefined in records of older versions, which may have dropped something.
   */
  readonly lastDrop: number | undefined;
  /** When the repository expires; 0 means never. */
  readonly expiresAtMs: number;
  /** Git's commit-graph file for commits in `packs`. */
  readonly commitGraph: Artifact | undefined;
  /** The ids of the repositories that this one was forked from, nearest first. */
  readonly ancestors: readonly string[];
  /** The leases whose holders may serve this generation without a request to the store. */
  readonly holders: readonly Lease[];
  /** Set in a lease record, which changes only the holders: the digest of the last generation that changed anything else. */
  readonly sameAs?: string | undefined;
  readonly later?: UnknownFields;
  /** SHA-256 over the stored bytes of this record, hex; not part of the record. */
  readonly digest: string;
}

/** Equal for generations that differ only in their holders. Caches are keyed by it. */
export function contentDigest({ sameAs, digest }: Pick<Generation, "sameAs" | "digest">): string {
  return sameAs ?? digest;
}

/** SHA-256 in hex, as the names of artifacts contain it. */
export function digestOfBytes(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}

/** The names of the packfiles in a list of packs. */
export function artifactNames(packs: readonly Pack[]): ReadonlySet<string> {
  return new Set(packs.map(({ pack }) => pack.name));
}

/** Everything in the pool that a generation needs. */
export function artifactsOf({ packs, refTables, commitGraph }: Pick<Generation, "packs" | "refTables" | "commitGraph">): Artifact[] {
  const files = packs.flatMap(({ pack, index, reverseIndex, bitmap }) => [pack, index, reverseIndex, bitmap]);
  return [...files, ...refTables, commitGraph].filter((artifact) => artifact !== undefined);
}
