import type { ByteString, Code } from "../base/index.ts";
import type { LocalPack, ObjectFormat, PackedRefTable, RefResult, RefTable, RefUpdate } from "../refs/index.ts";
import type { Collected } from "./collect/collected.ts";
import type { ForkRequest } from "./fork.ts";
import type { Artifact, Generation, Pack } from "./generation.ts";
import type { HistoryEntry, HistoryRequest, UnreadableEntry } from "./history.ts";
import type { PoolLife } from "./large-files/large-file-keys.ts";
import type { StorePurge } from "./purge/store-purge.ts";
import type { StoreRepair } from "./repair/store-repair.ts";
import type { PackReplacement } from "./replace-packs.ts";
import type { RestoreRequest } from "./restore.ts";

export interface PublishRequest {
  readonly path: string;
  /** The generation the caller checked its objects against. */
  readonly base: Generation;
  /** Without any, the objects stay although no ref reaches them, until the repository is pruned. */
  readonly updates: readonly RefUpdate[];
  /** All or none. */
  readonly atomic: boolean;
  readonly packs: readonly LocalPack[];
  /** The user who pushes, as far as the node knows. */
  readonly actor?: string;
  /** Whether HEAD stays even if this brings the first branch. Default false. */
  readonly keepsHead?: boolean;
  /** Whether it fails with `conflict` if a symbolic ref redirects an update in another way than in `base`. Default false. */
  readonly keepsTargets?: boolean;
  /** How many pushes of clients the updates come from. Default 1. */
  readonly pushes?: number;
  /**
   * Returns the refs whose new value is not connected in `base`. Called before a commit after another generation than the request's
   * `base`, if that one lost packs or was pruned since.
   */
  readonly disconnected: (base: Generation, updates: readonly RefUpdate[], signal: AbortSignal) => Promise<readonly ByteString[]>;
}

export interface PublishResult {
  /** The generation that the push was committed in, or else the newest one that was seen. */
  readonly generation: Generation;
  /** In the order of the request's updates. */
  readonly results: readonly RefResult[];
  /** The request's packs as the store has them. */
  readonly packs: readonly Pack[];
}

/** What the probe of the store found, see `probeStore`. */
export interface StoreHealth {
  readonly state: "unproven" | "proven" | "read_only" | "broken";
  /** Empty when proven. */
  readonly message: string;
  readonly code?: Code;
  /** Why the last request since then failed; "" if it was answered. For people: no decision depends on it. */
  readonly trouble?: string;
}

/** What a new repository starts with. */
export interface CreateOptions {
  readonly objectFormat: ObjectFormat;
  /** A full ref name. */
  readonly head: ByteString;
  /**
   * Whether the user chose `head`. Where not, the first push that brings branches sets HEAD: to `main`, else `master`, else the first branch
   * in byte order. Default false.
   */
  readonly headChosen?: boolean;
  /** When the repository is to be removed, in milliseconds since 1970. Default: 0, which means never. */
  readonly expiresAtMs?: number;
  /** The user who creates it, as far as the node knows. */
  readonly actor?: string;
  /** Default: the repository is empty. */
  readonly content?: InitialContent;
}

/** The content of a repository's first generation. */
interface InitialContent {
  readonly refs: PackedRefTable;
  /** They hold the whole history of the refs. */
  readonly packs: readonly LocalPack[];
  /** Stores what belongs to the new life outside its generations. Called before the commit, and again after a lost race. */
  readonly attach: (life: PoolLife, signal: AbortSignal) => Promise<void>;
}

/**
 * The repositories of an object store. Every answer is linearizable: it rests on a request that was sent after the call. All methods
 * reject with `store_unavailable` if the store cannot answer, and with `failed_precondition` if a newer version of the node wrote
 * something that this one cannot read or, for writes, not keep.
 */
export interface RepositoryStorage extends AsyncDisposable {
  readonly health: StoreHealth;

  /** The newest generation; undefined if there is none or if it is in state `deleted`. */
  newest(path: string, signal: AbortSignal): Promise<Generation | undefined>;

  /**
   * The newest generation that this node knows, without a look at the store, and how long ago it was last seen to be the newest, in
   * milliseconds. Undefined if the node knows none, or if it is in state `deleted`.
   */
  lastKnown(path: string): { readonly generation: Generation; readonly ageMs: number } | undefined;

  /**
   * An empty generation that is not stored, against which the content of a new repository can be checked. Its number is that of the path's
   * newest record. Errors: `repository_exists`, `store_refuses_writes`.
   */
  draft(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation>;

  /** Errors: `repository_exists`, `store_refuses_writes`, `outcome_unknown`. */
  create(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation>;

  /**
   * Points HEAD to a branch, which need not exist; from then on HEAD counts as chosen. `head` is a full ref name.
   * Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setHead(path: string, head: ByteString, signal: AbortSignal): Promise<Generation>;

  /**
   * Lets the symbolic ref `ref` lead to `target`, which need not exist; without a target, removes it. Errors: those of `planSymbolicRef`,
   * `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setSymbolicRef(path: string, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<Generation>;

  /** Changes when the repository is removed; 0 means never. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  setExpiry(path: string, expiresAtMs: number, signal: AbortSignal): Promise<Generation>;

  /** Changes the operator's settings; what is absent stays. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  changeSettings(path: string, settings: Partial<Generation["settings"]>, signal: AbortSignal): Promise<Generation>;

  /** Works even if the newest record is damaged. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  remove(path: string, signal: AbortSignal, actor?: string): Promise<Generation>;

  /**
   * Removes the repository if its time is up on the store's clock: a node whose clock is ahead must not remove anything early. Returns undefined
   * if it is not. Errors: those of `remove`.
   */
  removeExpired(path: string, signal: AbortSignal): Promise<Generation | undefined>;

  /**
   * Creates a repository that starts with the content of another one. Errors: `repository_exists`; `conflict` if the source replaced its packs
   * meanwhile: read it again and fork that; `limit_exceeded`, `store_refuses_writes`, `outcome_unknown`.
   */
  fork(request: ForkRequest, signal: AbortSignal): Promise<Generation>;

  /**
   * Gives a repository the refs and HEAD of an earlier generation, in a new generation. Creates it anew if it was removed. Errors:
   * `artifact_missing` if the earlier generation was collected; `store_refuses_writes`, `outcome_unknown`.
   */
  restore(request: RestoreRequest, signal: AbortSignal): Promise<Generation>;

  /** The generations of a path, newest first, also of removed repositories. Errors: `corrupt` if one of them is damaged or lost. */
  history(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly HistoryEntry[]>;

  /** Like `history`, but lists damaged and lost generations instead of failing. */
  historyPastDamage(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly (HistoryEntry | UnreadableEntry)[]>;

  /** Commits a push. Errors: `repository_not_found` (also if it was removed and created again during the push), `store_refuses_writes`. */
  publish(request: PublishRequest, signal: AbortSignal): Promise<PublishResult>;

  /** The merged ref table of a generation, in which each symbolic ref has the value of its target. */
  refTable(generation: Generation, signal: AbortSignal): Promise<RefTable>;

  /**
   * Streams an artifact into a new file at `file` and checks its length and SHA-256. On any failure the file is removed.
   * Errors: `artifact_missing`, `corrupt` (after retries), `store_unavailable`.
   */
  fetchArtifact(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal): Promise<void>;

  /** The paths of all repositories that exist, in no order. */
  paths(signal: AbortSignal): AsyncIterable<string>;
}

/** What keeps repositories small and the store free of garbage. Any node may do it at any time, also several at once. */
export interface StorageUpkeep {
  readonly repair: StoreRepair;
  readonly purge: StorePurge;

  /**
   * Writes a generation in which new packs take the place of others. Undefined if another change got in the way; then look again at what the
   * repository needs. Errors: `repository_not_found`, `conflict`, `store_refuses_writes`, `outcome_unknown`.
   */
  replacePacks(replacement: PackReplacement, signal: AbortSignal): Promise<Generation | undefined>;

  /** Merges ref tables if the repository has too many. Returns whether it did. Errors: those of `replacePacks`. */
  mergeRefTables(path: string, signal: AbortSignal): Promise<boolean>;

  /**
   * Gives a checksum to the live repositories of a pool whose newest record has none, once every node reads that format. Returns their
   * number. Errors: `store_refuses_writes`, `store_unavailable`, `outcome_unknown`.
   */
  addChecksums(poolId: string, signal: AbortSignal): Promise<number>;

  /** Those of a pool's artifacts that the store has not had for `ageMs` yet, by its own clock. Errors: `store_unavailable`. */
  recentArtifacts(poolId: string, artifacts: readonly Artifact[], ageMs: number, signal: AbortSignal): Promise<readonly Artifact[]>;

  /** The ids of all pools, in pages of up to 1,000. */
  pools(signal: AbortSignal): AsyncIterable<readonly string[]>;

  /**
   * Deletes what no repository of a pool needs. `atOnce` does not wait between the steps after which a running push can no longer use what it
   * uploaded, so such a push may have to be repeated. Errors: `store_refuses_writes`, `store_unavailable`, `failed_precondition`, `corrupt`.
   */
  collect(poolId: string, request: CollectRequest, signal: AbortSignal): Promise<Collected>;
}

export interface CollectRequest {
  /** Does not wait for running pushes. */
  readonly atOnce: boolean;
  /** The lives of this path have no retention: only a live newest generation is kept. */
  readonly purgedPath?: string | undefined;
}
