import type { ByteString, Placement } from "../base/index.ts";
import type { TokenStickingStore } from "../db/index.ts";
import type { HotRepository } from "./placement-rows.ts";
import type { PlacementChanges } from "./placements.ts";
import type { RecentRepository } from "./recent-use.ts";

/** Metadata of one repository. The catalog is an index; the object store holds the truth. */
export interface CatalogEntry {
  readonly path: string;
  readonly repoId: string;
  readonly objectFormat: "sha1" | "sha256";
  /** Full name of the ref that HEAD points to. */
  readonly head: ByteString;
  readonly generation: number;
  readonly sizeBytes: number;
  readonly refCount: number;
  readonly packCount: number;
  /** Number of nodes that serve the repository; 0 means the cluster's default. */
  readonly replicas: number;
  /** The zone to serve it in, as `zoneText` writes it. */
  readonly placement: string;
  readonly createdAtMs: number;
  readonly updatedAtMs: number;
  /** When the repository is to be removed; 0 means never. */
  readonly expiresAtMs: number;
}

/** One page of the list. */
export interface CatalogQuery {
  readonly prefix: string;
  readonly after: string;
  readonly limit: number;
}

/** Position token that a caller carries from call to call, so that it reads its own writes. */
export type CatalogToken = TokenStickingStore;

/** The consistency that one caller asks for. */
export interface CatalogCaller {
  /** Reads see all writes that this token names. */
  readonly token?: CatalogToken | undefined;
  /** Reads may use a lagging replica whose lag is at most this. */
  readonly maxStalenessMs?: number | undefined;
}

/** Repository metadata in PostgreSQL. Writes run in the background, after a commit, and are retried until they succeed. */
export interface Catalog extends AsyncDisposable {
  /** Whether the database responds. If it does not, `message` says why. */
  readonly health: { readonly ok: boolean; readonly message: string };
  /** The id that is stored in the database: 16 hexadecimal digits. Undefined until the database has responded once. */
  readonly databaseId: string | undefined;
  /** Resolves when `health` is known, or after a time limit: a node is ready before its database is. Errors: the signal's reason. */
  whenStarted?(signal: AbortSignal): Promise<void>;
  /** Queues the metadata of a generation and returns at once. The newest generation of a repository id wins. */
  record(entry: CatalogEntry): void;
  /** Queues the removal of a repository and returns at once. */
  recordRemoved(path: string, repoId: string, generation: number): void;
  /** Errors: `database_unavailable`. */
  find(path: string, signal: AbortSignal, caller?: CatalogCaller): Promise<CatalogEntry | undefined>;
  /**
   * Lists repositories whose path is greater than `after`, in byte order of the paths. `limit` is at most 1000. Errors:
   * `database_unavailable`.
   */
  list(query: CatalogQuery, signal: AbortSignal, caller?: CatalogCaller): Promise<readonly CatalogEntry[]>;
  /** The paths of up to 1,000 repositories that had expired by `nowMs`. Errors: `database_unavailable`. */
  expired(nowMs: number, signal: AbortSignal): Promise<readonly string[]>;
  /** At most `limit` repositories that were used since `sinceMs`, most recently used first. Errors: `database_unavailable`. */
  recentlyUsed(sinceMs: number, limit: number, signal: AbortSignal): Promise<readonly RecentRepository[]>;
  /** Records that repositories are in use now. Skips those with a recorded use in the last hour. Errors: `database_unavailable`. */
  noteUses(paths: readonly string[], signal: AbortSignal): Promise<void>;
  /** Opens a caller's position tokens, which may be arbitrary text. Undefined if this node issues no tokens. */
  openToken(given: readonly string[]): CatalogToken | undefined;
  /**
   * Waits until the queued change of `path` is written, then stores the write's position in `token`. If `signal` aborts
   * first or the database is unavailable, the token sends the caller's reads to the primary. Never rejects.
   */
  awaitCatalogWrite(path: string, token: CatalogToken, signal: AbortSignal): Promise<void>;
  /** Where the repository is served, as far as this node knows without a query. */
  placementOf(path: string): Placement;
  /** Calls `listener` when `placementOf` has changed for some repositories, until disposed. */
  onPlacementChanges(listener: (changes: PlacementChanges) => void): Disposable;
  /** Replaces the hot repositories that `node` has reported. Valid for `validMs`. Errors: those of the database. */
  noteHeat(node: string, hot: readonly HotRepository[], validMs: number, signal: AbortSignal): Promise<void>;
  /** Resolves when all queued changes are written. Rejects when `signal` aborts. */
  flush(signal: AbortSignal): Promise<void>;
}
