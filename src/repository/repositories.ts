import type { ByteString, Caller, QuarantineName, RepositoryName } from "../base/index.ts";
import type { CatalogCaller, CatalogQuery, CatalogToken } from "../catalog/index.ts";
import type { PushReport } from "../git/index.ts";
import type { ObjectFormat, ProtectionChange, RefResult } from "../refs/index.ts";
import type { CustomHooks, HookFile } from "./custom-hooks/custom-hooks.ts";
import type { Generations } from "./generations.ts";
import type { ObjectPools } from "./object-pools.ts";
import type { RepositoryInfo, RepositoryVersion } from "./repository-version.ts";
import type { Origin, WriteRequest } from "./write/write-request.ts";

/** Selects repositories of one storage. */
export interface RepositoryQuery extends CatalogQuery {
  readonly storageName: string;
}

export interface ReceivePackOptions {
  /** The client waits for the response without ending the stream, as over SSH. Default false. */
  readonly staysOpen?: boolean | undefined;
  /** Refs that the client may not change, as values of `transfer.hideRefs`. Default: what the repository's configuration says. */
  readonly hideRefs?: readonly ByteString[] | undefined;
  /** Called once with the result of the push, even if the client has disconnected. Not called for an empty request. */
  readonly onReport?: (report: PushReport) => void;
}

/**
 * A write in progress. New objects wait in a quarantine until `commit` moves the refs. Disposing removes what was not
 * committed.
 */
export interface RepositoryWrite extends AsyncDisposable {
  /** The version that the write builds on. */
  readonly base: RepositoryVersion;

  /** The repository's id. Undefined on a plain disk, and in a draft until it is committed. */
  readonly repoId?: string | undefined;

  /** A private directory on the same disk as the repository's objects. It is made when it is first needed, and is empty then. */
  quarantineDir(): Promise<string>;

  /** Serves one push of `git-receive-pack`: takes the objects into the quarantine, checks them, commits, and reports on each ref. */
  receivePack(body: AsyncIterable<Uint8Array>, signal: AbortSignal, options?: ReceivePackOptions): AsyncIterable<Uint8Array>;

  /** The same for a push that the server makes itself. The results are in the order of its updates. Errors: those of `commit`. */
  push(request: WriteRequest<AsyncIterable<Uint8Array>>, signal: AbortSignal): Promise<readonly RefResult[]>;

  /**
   * Makes the objects of a pack durable although no ref reaches them. They stay until the repository is pruned. Errors: `git_failed`, those of
   * `commit`; in an import, `failed_precondition` if the pack is refused. Default origin: internal.
   */
  keep(pack: AsyncIterable<Uint8Array>, signal: AbortSignal, origin?: Origin): Promise<void>;

  /**
   * Makes checked objects durable and moves the refs. Each ref moves only if it has the old value that its update
   * names. The results are in the order of the updates. Errors: `repository_not_found`, `store_refuses_writes`,
   * `limit_exceeded`, `conflict`.
   */
  commit(request: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]>;
}

export interface CreateOptions {
  readonly objectFormat: ObjectFormat;
  /** The full name of the ref that HEAD names. */
  readonly head: ByteString;
  /** True if a user chose `head`. Otherwise the first push that brings branches sets HEAD. */
  readonly headChosen: boolean;
  /** When the repository is to be removed, in milliseconds since 1970. Default: never. Only in a cluster. */
  readonly expiresAtMs?: number;
}

export interface DraftOptions extends CreateOptions {
  /** The repository's custom hooks. They do not run for its creation. Default: none. */
  readonly hooks?: readonly HookFile[];
}

export interface ForkOptions {
  /** The full name of the only branch to fork. Default: all branches and tags. */
  readonly branch?: ByteString;
  /** When the fork is to be removed, in milliseconds since 1970. Default: never. */
  readonly expiresAtMs?: number;
}

/** The status of a storage, as operators see it. */
export interface StorageStatus {
  readonly name: string;
  readonly readable: boolean;
  readonly writeable: boolean;
  readonly fsType: string;
  readonly filesystemId: string;
  /** The local directory on whose disk the repositories or their cached copies are. */
  readonly directory: string;
}

/** A health check of a dependency of the repositories. */
export interface RepositoryCheck {
  readonly name: string;
  readonly ok: boolean;
  /** The problem and its remedy; if the check is ok, empty or what it found. */
  readonly message: string;
  /** The check is ok, but its message needs an operator's attention. */
  readonly note?: boolean;
}

/** How a version of a repository is opened. */
export interface OpenOptions {
  /** Whether a write will follow. Default false. */
  readonly toWrite?: boolean;
  /** With `toWrite`: whether the version is only advertised to a client, and decides nothing about the write. Default false. */
  readonly toAdvertise?: boolean;
  /** The greatest `staleMs` of the version that the caller accepts. Default: any. */
  readonly maxStaleMs?: number | undefined;
  /** A running push whose objects the version has besides its own, or alone. `failed_precondition` if no such push runs here. */
  readonly quarantine?: QuarantineName | undefined;
}

/** The only way to the repositories of a node, clustered or standalone. A change is made for its `caller`, whom the audit log names. */
export interface Repositories {
  readonly storages: readonly StorageStatus[];

  /** The last known condition of the store, the disk and the database. Reading it probes nothing. */
  readonly checks: readonly RepositoryCheck[];

  /**
   * Opens the newest version at the time of the call. With `toWrite`, it also fails if the storage takes no writes.
   * Errors: `repository_not_found`, `store_refuses_writes`.
   */
  open(name: RepositoryName, signal: AbortSignal, options?: OpenOptions): Promise<RepositoryVersion>;

  /** Earlier generations of the repositories. Undefined in standalone mode, which keeps none. */
  readonly generations: Generations | undefined;

  readonly customHooks: CustomHooks;

  readonly objectPools: ObjectPools;

  /** Begins a write on the newest version. Throws the errors of `open`. */
  write(name: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<RepositoryWrite>;

  /** With `toWrite`, the result does not rely on a read lease. */
  exists(name: RepositoryName, signal: AbortSignal, options?: Pick<OpenOptions, "toWrite">): Promise<boolean>;

  /** Errors: `repository_exists`, `store_refuses_writes`, `outcome_unknown`. */
  create(name: RepositoryName, options: CreateOptions, signal: AbortSignal, caller?: Caller): Promise<void>;

  /**
   * Begins a write whose commit creates the repository, with all its content at once and any number of refs. Until then nobody sees it, and
   * a crash leaves none. Errors, also of the commit: those of `create`.
   */
  draft(name: RepositoryName, options: DraftOptions, signal: AbortSignal, caller?: Caller): Promise<RepositoryWrite>;

  /**
   * Creates a repository with the content of another one, and no later change of one shows in the other. Errors: `repository_exists`,
   * `repository_not_found`, `not_found` if there is no such branch, `store_refuses_writes`, `outcome_unknown`.
   */
  fork(source: RepositoryName, target: RepositoryName, options: ForkOptions, signal: AbortSignal, caller?: Caller): Promise<void>;

  /**
   * Changes the ref that HEAD names. The ref need not exist. Errors: `repository_not_found`, `invalid_argument`,
   * `store_refuses_writes`, `outcome_unknown`.
   */
  setHead(name: RepositoryName, head: ByteString, signal: AbortSignal, caller?: Caller): Promise<void>;

  /**
   * Lets the symbolic ref `ref` lead to `target`, which need not exist; without a target, removes it and leaves its target alone. Errors:
   * `repository_not_found`, `not_found` if there is none to remove, `invalid_argument`, `failed_precondition` if the name belongs to a ref with
   * another value, `limit_exceeded` in a cluster, `store_refuses_writes`, `outcome_unknown`.
   */
  setSymbolicRef(
    name: RepositoryName,
    ref: ByteString,
    target: ByteString | undefined,
    signal: AbortSignal,
    caller?: Caller,
  ): Promise<void>;

  /**
   * Changes which branches no write may rewind or delete. Errors: those of `changedProtection`, `repository_not_found`,
   * `store_refuses_writes`, `outcome_unknown`.
   */
  setProtection(name: RepositoryName, change: ProtectionChange, signal: AbortSignal, caller?: Caller): Promise<void>;

  /**
   * Runs housekeeping: with `all` a full repack, else only what is worthwhile, which may happen later. Errors: `repository_not_found`,
   * `store_refuses_writes`, `git_failed`, `limit_exceeded`.
   */
  optimize(name: RepositoryName, options: { readonly all: boolean }, signal: AbortSignal): Promise<void>;

  /** Drops the objects that no ref reaches, except those of the last 30 minutes. Errors: those of `optimize`. */
  prune(name: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<void>;

  /**
   * Removes a repository. Its name can be used again at once. With `refsDigest`, only if `checkRefsDigest` passes, atomically with
   * the removal. Errors: `repository_not_found`, `failed_precondition`, `store_refuses_writes`, `outcome_unknown`.
   */
  remove(name: RepositoryName, signal: AbortSignal, caller?: Caller, refsDigest?: string): Promise<void>;

  /** Lists at most 1,000 repositories, in byte order of their paths. Errors: `database_unavailable`. */
  list(query: RepositoryQuery, signal: AbortSignal, caller?: CatalogCaller): Promise<readonly RepositoryInfo[]>;

  /** Reads a caller's consistency tokens. Returns undefined if this node makes none. */
  openToken(given: readonly string[]): CatalogToken | undefined;

  /** Adds to `token` what its caller must see after a change to the repository. Never rejects. */
  awaitCatalogWrite(name: RepositoryName, token: CatalogToken, signal: AbortSignal): Promise<void>;
}
