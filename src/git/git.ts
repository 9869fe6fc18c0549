import type { ByteString, MemoryBudget } from "../base/index.ts";
import type { LocalPack, ObjectFormat } from "../refs/index.ts";
import type { ConfigChange, ConfigEntry } from "./directories/config.ts";
import type { ScratchBase, ScratchRepository } from "./directories/scratch-repository.ts";
import type { VersionDirs, VersionView } from "./directories/version-view.ts";
import type { UploadPackOptions } from "./fetch/upload-pack.ts";
import type { HistoryFilter } from "./filter-history.ts";
import type { CommitGraph } from "./graph/commit-graph.ts";
import type { GraphRequest } from "./graph/graph-reader.ts";
import type { GitObject, ObjectInfo } from "./objects/catfile.ts";
import type { ObjectDraft } from "./objects/object-draft.ts";
import type { ReadObjectOptions } from "./objects/object-reader.ts";
import type { ReadCommand } from "./objects/read-command.ts";
import type { GcOptions } from "./packing/gc.ts";
import type { Packer } from "./packing/packer.ts";
import type { Cgroups } from "./processes/cgroups.ts";
import type { HookRun } from "./processes/run-hook.ts";
import type { ProgramOutput } from "./processes/run-interactive.ts";
import type { ChildExit } from "./processes/spawner.ts";
import type { AdvertiseOptions, GitService } from "./protocol/ref-advertisement.ts";
import type { CheckedTogether, CheckRequest } from "./push/check-together.ts";
import type { FsckTolerance } from "./push/fsck-flags.ts";
import type { Quarantine, QuarantineOptions } from "./push/quarantine.ts";
import type { ReceivePack } from "./push/receive-pack.ts";
import type { ListedRefs } from "./refs/list-refs.ts";
import type { RefTransaction } from "./refs/ref-transaction.ts";
import type { Remote } from "./remote/remote-address.ts";
import type { RemoteSession } from "./remote/remote-session.ts";
import type { Signer } from "./signing/signer.ts";

/** Sends text to the pushing client. `stream` is where a hook wrote it. Default: stdout. */
export type WriteToClient = (text: Uint8Array, stream?: "stdout" | "stderr") => void;

/**
 * What is known about objects that the server created itself. "links": the repository has the objects that they reference directly.
 * "history": it has everything reachable from them.
 */
export type KnownObjects = "links" | "history";

/** See `Git.quarantine`. */
export type OpenQuarantine = Pick<Quarantine, keyof Quarantine>;

/** Everything that a node does with git. The caller holds the pin behind a view until it has consumed the result. */
export interface Git extends AsyncDisposable {
  /** For example "2.39.5". */
  readonly version: string;
  /**
   * The version of the git program as it is installed now. Runs it only if its file has changed, or with `mustRun`. Errors: `bad_config`
   * if it is gone, does not run, or is older than at the start.
   */
  checkProgram(signal: AbortSignal, mustRun: boolean): Promise<string>;
  /** The number of children currently serving calls. */
  readonly running: number;
  /** Undefined unless `[cgroups]` is enabled. */
  readonly cgroups?: Pick<Cgroups, "problem" | "task"> | undefined;
  readonly signer: Signer;
  readonly packer: Pick<Packer, keyof Packer>;
  /** What buffered requests draw on. */
  readonly memory: MemoryBudget;
  /** The limit for the pack of a push. */
  readonly maxPackBytes: number;

  /** The ref and capability advertisement. Built from the view's refs without a child. */
  advertise(view: VersionView, service: GitService, gitProtocol: string, options?: AdvertiseOptions): Iterable<Uint8Array>;

  /**
   * Serves one stateless request of `git-upload-pack`. This process serves `ls-refs`; `git upload-pack` serves `fetch` and protocol
   * versions 0 and 1. If git rejects a request, the response ends with git's reason as a protocol error message. Errors: `git_failed`; see
   * `isReportedToClient`.
   */
  uploadPack(view: VersionView, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array>;

  /**
   * Serves a fetch of protocol version 0 or 1 over a connection that stays open, after `advertise`. Errors: `git_failed`, `protocol_error`,
   * `limit_exceeded`.
   */
  negotiatedFetch(view: VersionView, stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput>;

  /** Serves `git archive --remote`. Errors: `git_failed`. */
  uploadArchive(view: VersionView, request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput>;

  /** Begins one request of `git-receive-pack`. With `staysOpen`, the client waits for the response without ending the stream, as over SSH. */
  receivePack(body: AsyncIterable<Uint8Array>, options: { readonly staysOpen: boolean }, signal: AbortSignal): ReceivePack;

  /** Prepares a directory for the new objects of a write, and keeps those that it has. */
  quarantine(view: VersionView, options: QuarantineOptions, signal: AbortSignal): Promise<OpenQuarantine>;

  /**
   * Checks the objects of a batch of pushes to different refs. Errors: `git_failed` if git rejects the whole batch because of one push, or
   * is too old to check a batch.
   */
  checkTogether(view: VersionView, check: CheckRequest, signal: AbortSignal): Promise<CheckedTogether>;

  /**
   * Reads the object that a revision names: an object id, a full or short ref name, HEAD, or one of these with `^`, `~n`, `^{}` suffixes.
   * Undefined if nothing has that name. Errors: `invalid_argument` for a revision that could be an option, `limit_exceeded` if the object is
   * larger than 64 MiB, `corrupt`, `git_failed`.
   */
  readObject(view: VersionView, revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined>;

  /**
   * Reads many commits, trees or tags at once. Undefined for a revision that names none, and for very large objects: use `readObject` for those.
   */
  readMany(
    view: VersionView,
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]>;

  /** Like `readObject`, but without the content or a size limit. */
  describeObject(view: VersionView, revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<ObjectInfo | undefined>;

  /** The history of some commits in memory. Undefined if only git can walk it. Errors: `git_failed`. */
  commitGraph(view: VersionView, request: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined>;

  /** Creates a temporary directory for new objects in the given format. */
  createDraft(format: ObjectFormat): Promise<ObjectDraft>;

  /** Runs a command and yields its output. The command ends when the caller stops reading. Errors: `git_failed`, `limit_exceeded`. */
  output(view: VersionView, command: ReadCommand, signal: AbortSignal): AsyncIterable<Uint8Array>;

  /**
   * Whether the repository's packs hold the history of `tips` and nothing else. Costs little if they have a bitmap. Errors: `git_failed`,
   * also if an object of that history is missing.
   */
  holdsExactly(view: VersionView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<boolean>;

  /** How many bytes the history of `tips` takes in the repository's packs. Costs little if they have a bitmap. Errors: `git_failed`. */
  historyBytes(view: VersionView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<number>;

  /** Writes a pack with the history of `tips`, and nothing else, into `dir`. Undefined without tips. Errors: `git_failed`. */
  packHistory(view: VersionView, tips: ReadonlySet<string>, dir: string, signal: AbortSignal): Promise<LocalPack | undefined>;

  /** Writes the index of a complete pack beside it, and returns the index's path. `packFile` ends in ".pack". */
  indexPackFile(packFile: string, objectFormat: ObjectFormat, signal: AbortSignal): Promise<string>;

  /** Runs `git fsck`. Returns its findings, one per line; "" if there are none. Default tolerance: `harmless`. */
  fsck(view: VersionView, signal: AbortSignal, tolerance?: FsckTolerance): Promise<string>;

  /** Maps each annotated tag among `oids` to its peeled object. */
  peel(view: VersionView, oids: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>>;

  /** Prepares to contact another git server. Errors: those of `RemoteSession.open`. */
  openRemote(remote: Remote, base: ScratchBase, signal: AbortSignal): Promise<RemoteSession>;

  /** Writes a filtered copy of the history of all refs into a scratch repository. Errors: those of `filterHistory`. */
  filterHistory(view: VersionView, filter: HistoryFilter, signal: AbortSignal): Promise<ScratchRepository>;

  /** Runs `git gc` in a standalone repository, and updates its commit-graph. Errors: `git_failed`. */
  gc(directories: VersionDirs, options: GcOptions, signal: AbortSignal): Promise<void>;

  /** Changes the configuration file of a standalone repository. Errors: `git_failed`. */
  setConfig(directories: VersionDirs, change: ConfigChange, signal: AbortSignal): Promise<void>;

  /** Runs a hook until it ends, or until `signal` has ended it. Errors, if it does not start: `git_failed`, `limit_exceeded`, the signal's reason. */
  runHook(hook: HookRun, signal: AbortSignal): Promise<ChildExit>;

  /** Parses the text of a git configuration file, without following includes. Errors: `git_failed` if git cannot parse it. */
  parseConfig(text: Uint8Array, signal: AbortSignal): Promise<readonly ConfigEntry[]>;

  /** Lists HEAD and all refs of a standalone repository, in any ref format. Needs git 2.45. Errors: `git_failed`. */
  listRefs(directories: VersionDirs, signal: AbortSignal): Promise<ListedRefs>;

  /** Points HEAD or another symbolic ref of a standalone repository to a ref. Both names are UTF-8. Errors: `git_failed`. */
  writeSymbolicRef(
    directories: VersionDirs,
    symbolicRef: { readonly ref: string; readonly target: string },
    signal: AbortSignal,
  ): Promise<void>;

  /** Starts a process that updates refs in a standalone repository. `mark` is a value in its environment. Errors: `git_failed`. */
  startRefTransaction(directories: VersionDirs, mark: string, signal: AbortSignal): Promise<RefTransaction>;
}
