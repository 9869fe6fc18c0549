import type { ByteString, CodedError, MemoryBudget } from "../base/index.ts";
import type { LocalPack, ObjectFormat } from "../refs/index.ts";
import type { HistoryFilter } from "./filter-history.ts";
import type { CommitGraph } from "./graph/commit-graph.ts";
import type { ObjectDraft } from "./objects/object-draft.ts";
import type { GcOptions } from "./packing/gc.ts";
import type { Packer } from "./packing/packer.ts";
import type { GitCommand } from "./processes/command-table.ts";
import type { HookRun } from "./processes/run-hook.ts";
import type { ProgramOutput } from "./processes/run-interactive.ts";
import type { ChildExit } from "./processes/spawner.ts";
import type { CheckedTogether, CheckRequest } from "./push/check-together.ts";
import type { FsckTolerance } from "./push/fsck-flags.ts";
import type { Quarantine, QuarantineOptions } from "./push/quarantine.ts";
import type { ReceivePack } from "./push/receive-pack.ts";
import type { ListedRefs } from "./refs/list-refs.ts";
import type { RefTransaction } from "./refs/ref-transaction.ts";
import type { Remote } from "./remote/remote-address.ts";
import type { RemoteSession } from "./remote/remote-session.ts";
import type { RefScope, RepositorySnapshot, RepositoryView } from "./repository-view.ts";
import type { ScratchBase, ScratchRepository } from "./scratch-repository.ts";
import type { ConfigChange } from "./set-config.ts";
import type { Signer } from "./signing/signer.ts";

/** Sends text to the pushing client. `stream` is where a hook wrote it. Default: stdout. */
export type WriteToClient = (text: Uint8Array, stream?: "stdout" | "stderr") => void;

/** One value of a git configuration. The first and last part of the name are in lower case. */
export interface ConfigEntry {
  readonly name: ByteString;
  /** Undefined if the file has only the name, which means "true". */
  readonly value: ByteString | undefined;
}

/**
 * What is known about objects that the server created itself. "links": the repository has the objects that they reference directly.
 * "history": it has everything reachable from them.
 */
export type KnownObjects = "links" | "history";

export interface UploadPackOptions {
  /** "", "version=1" or "version=2". Any other value is treated as "". */
  readonly gitProtocol: string;
  readonly signal: AbortSignal;
  /** Acquires a permit to generate a pack for this client. Errors: `limit_exceeded`, the signal's reason. Default: no limit. */
  readonly startPacking?: (signal: AbortSignal) => Promise<Disposable | undefined>;
  /** Refs that are not listed, as values of `transfer.hideRefs`. Their objects can be fetched by id all the same, unless `onlyListed` forbids it. */
  readonly hideRefs?: readonly ByteString[] | undefined;
  /** Whether clients get only objects that the listed refs reach. As in git, those of protocol version 2 get any object. Default false. */
  readonly onlyListed?: boolean | undefined;
  /** The refs that the response depends on, if the caller has parsed the request. Default: all. */
  readonly withRefs?: RefScope;
  /** Called with `git_failed` if git fails, even if the response reports the failure to the client. */
  readonly onFailure?: ((error: CodedError) => void) | undefined;
}

export interface AdvertiseOptions {
  /** Further features of `fetch` in protocol version 2, which the caller serves itself. */
  readonly fetchFeatures?: readonly string[];
  /** The client continues on the same connection, as over SSH. Default: this is the body of `info/refs`, with its `# service=` line. */
  readonly staysOpen?: boolean;
  /** Refs that are not listed, as values of `transfer.hideRefs`. */
  readonly hideRefs?: readonly ByteString[] | undefined;
}

/** An object without its content. */
export interface ObjectInfo {
  readonly oid: string;
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly sizeBytes: number;
}

export interface GitObject extends ObjectInfo {
  readonly content: Uint8Array;
}

/** Selects the object that a revision resolves to. */
export interface ReadObjectOptions {
  /** What the revision is peeled to. Default: nothing is peeled. */
  readonly as?: "any" | "commit" | "tree";
  /** A path below the tree of the revision, without a slash at its ends. Default: the revision's own object. */
  readonly path?: ByteString;
}

/** A git command that reads a repository. */
export interface ReadCommand {
  readonly command: GitCommand;
  readonly flags: readonly ByteString[];
  /** Object ids, each with its suffixes, and prefixed with `^` to exclude its history. */
  readonly revisions?: readonly string[];
  /** Pathspecs, or one path, as the command takes them after `--`. */
  readonly paths?: readonly ByteString[];
  /** Its standard input. Default: nothing. */
  readonly input?: string | Uint8Array | AsyncIterable<Uint8Array>;
  /** Whether the command looks up refs. Default: only objects. */
  readonly withRefs?: boolean;
  /** The content of trees that only this command sees, beside the repository's objects. `treeOid` names them. */
  readonly trees?: readonly Uint8Array[];
  /** Objects that the command sees besides the repository's, and where it writes new ones. Default: it writes none. */
  readonly draft?: Pick<ObjectDraft, "objectDir">;
  /** The path of an attributes file that applies instead of the default branch's `.gitattributes`. */
  readonly attributesFile?: string | undefined;
  /** Exit codes that mean success. Default: 0. */
  readonly goodExits?: readonly number[];
}

/** Which history a commit graph must have. */
export interface GraphRequest {
  /** Full ids of commits that the repository has. */
  readonly tips: readonly string[];
  /** How many commits that are in no commit-graph file are worth reading, at a few microseconds each. */
  readonly maxNewer: number;
}

/** See `Git.quarantine`. */
export type OpenQuarantine = Pick<Quarantine, keyof Quarantine>;

export type GitService = "git-upload-pack" | "git-receive-pack";

/** Everything that a node does with git. The caller holds the pin behind a view until it has consumed the result. */
export interface Git extends AsyncDisposable {
  /** For example "2.39.5". */
  readonly version: string;
  /** The number of children currently serving calls. */
  readonly running: number;
  readonly signer: Signer;
  readonly packer: Pick<Packer, keyof Packer>;
  /** What buffered requests draw on. */
  readonly memory: MemoryBudget;
  /** The limit for the pack of a push. */
  readonly maxPackBytes: number;

  /** The ref and capability advertisement. Built from the view's refs without a child. */
  advertise(view: RepositoryView, service: GitService, gitProtocol: string, options?: AdvertiseOptions): Iterable<Uint8Array>;

  /**
   * Serves one stateless request of `git-upload-pack`. This process serves `ls-refs`; `git upload-pack` serves `fetch` and protocol
   * versions 0 and 1. If git rejects a request, the response ends with git's reason as a protocol error message. Errors: `git_failed`; see
   * `isReportedToClient`.
   */
  uploadPack(view: RepositoryView, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array>;

  /**
   * Serves a fetch of protocol version 0 or 1 over a connection that stays open, after `advertise`. Errors: `git_failed`, `protocol_error`,
   * `limit_exceeded`.
   */
  negotiatedFetch(view: RepositoryView, stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput>;

  /** Serves `git archive --remote`. Errors: `git_failed`. */
  uploadArchive(view: RepositoryView, request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput>;

  /** Begins one request of `git-receive-pack`. With `staysOpen`, the client waits for the response without ending the stream, as over SSH. */
  receivePack(body: AsyncIterable<Uint8Array>, options: { readonly staysOpen: boolean }, signal: AbortSignal): ReceivePack;

  /** Prepares a directory for the new objects of a write, and keeps those that it has. */
  quarantine(view: RepositoryView, options: QuarantineOptions, signal: AbortSignal): Promise<OpenQuarantine>;

  /**
   * Checks the objects of a batch of pushes to different refs. Errors: `git_failed` if git rejects the whole batch because of one push, or
   * is too old to check a batch.
   */
  checkTogether(view: RepositoryView, check: CheckRequest, signal: AbortSignal): Promise<CheckedTogether>;

  /**
   * Reads the object that a revision names: an object id, a full or short ref name, HEAD, or one of these with `^`, `~n`, `^{}` suffixes.
   * Undefined if nothing has that name. Errors: `invalid_argument` for a revision that could be an option, `limit_exceeded` if the object is
   * larger than 64 MiB, `corrupt`, `git_failed`.
   */
  readObject(view: RepositoryView, revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined>;

  /**
   * Reads many commits, trees or tags at once. Undefined for a revision that names none, and for very large objects: use `readObject` for those.
   */
  readMany(
    view: RepositoryView,
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]>;

  /** Like `readObject`, but without the content or a size limit. */
  describeObject(
    view: RepositoryView,
    revision: ByteString,
    options: ReadObjectOptions,
    signal: AbortSignal,
  ): Promise<ObjectInfo | undefined>;

  /** The history of some commits in memory. Undefined if only git can walk it. Errors: `git_failed`. */
  commitGraph(view: RepositoryView, request: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined>;

  /** Creates a temporary directory for new objects in the given format. */
  createDraft(format: ObjectFormat): Promise<ObjectDraft>;

  /** Runs a command and yields its output. The command ends when the caller stops reading. Errors: `git_failed`, `limit_exceeded`. */
  output(view: RepositoryView, command: ReadCommand, signal: AbortSignal): AsyncIterable<Uint8Array>;

  /**
   * Whether the repository's packs hold the history of `tips` and nothing else. Costs little if they have a bitmap. Errors: `git_failed`,
   * also if an object of that history is missing.
   */
  holdsExactly(view: RepositoryView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<boolean>;

  /** How many bytes the history of `tips` takes in the repository's packs. Costs little if they have a bitmap. Errors: `git_failed`. */
  historyBytes(view: RepositoryView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<number>;

  /** Writes a pack with the history of `tips`, and nothing else, into `dir`. Undefined without tips. Errors: `git_failed`. */
  packHistory(view: RepositoryView, tips: ReadonlySet<string>, dir: string, signal: AbortSignal): Promise<LocalPack | undefined>;

  /** Writes the index of a complete pack beside it, and returns the index's path. `packFile` ends in ".pack". */
  indexPackFile(packFile: string, objectFormat: ObjectFormat, signal: AbortSignal): Promise<string>;

  /** Runs `git fsck`. Returns its findings, one per line; "" if there are none. Default tolerance: `harmless`. */
  fsck(view: RepositoryView, signal: AbortSignal, tolerance?: FsckTolerance): Promise<string>;

  /** Maps each annotated tag among `oids` to its peeled object. */
  peel(view: RepositoryView, oids: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>>;

  /** Prepares to contact another git server. Errors: those of `RemoteSession.open`. */
  openRemote(remote: Remote, base: ScratchBase, signal: AbortSignal): Promise<RemoteSession>;

  /** Writes a filtered copy of the history of all refs into a scratch repository. Errors: those of `filterHistory`. */
  filterHistory(view: RepositoryView, filter: HistoryFilter, signal: AbortSignal): Promise<ScratchRepository>;

  /** Runs `git gc` in a standalone repository, and updates its commit-graph. Errors: `git_failed`. */
  gc(directories: RepositorySnapshot, options: GcOptions, signal: AbortSignal): Promise<void>;

  /** Changes the configuration file of a standalone repository. Errors: `git_failed`. */
  setConfig(directories: RepositorySnapshot, change: ConfigChange, signal: AbortSignal): Promise<void>;

  /** Runs a hook until it ends, or until `signal` has ended it. Errors, if it does not start: `git_failed`, `limit_exceeded`, the signal's reason. */
  runHook(hook: HookRun, signal: AbortSignal): Promise<ChildExit>;

  /** Parses the text of a git configuration file, without following includes. Errors: `git_failed` if git cannot parse it. */
  parseConfig(text: Uint8Array, signal: AbortSignal): Promise<readonly ConfigEntry[]>;

  /** Lists HEAD and all refs of a standalone repository, in any ref format. Needs git 2.45. Errors: `git_failed`. */
  listRefs(directories: RepositorySnapshot, signal: AbortSignal): Promise<ListedRefs>;

  /** Points HEAD or another symbolic ref of a standalone repository to a ref. Both names are UTF-8. Errors: `git_failed`. */
  writeSymbolicRef(
    directories: RepositorySnapshot,
    symbolicRef: { readonly ref: string; readonly target: string },
    signal: AbortSignal,
  ): Promise<void>;

  /** Starts a process that updates refs in a standalone repository. `mark` is a value in its environment. Errors: `git_failed`. */
  startRefTransaction(directories: RepositorySnapshot, mark: string, signal: AbortSignal): Promise<RefTransaction>;
}
