import { type ByteString, CodedError } from "../../base/index.ts";
import { type LocalPack, missingObjects, type RefUpdate, type Rejection } from "../../refs/index.ts";
import type { VersionDirs, VersionView } from "../directories/version-view.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { type GitInvocation, gitFailed } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { Connectivity } from "./connectivity.ts";
import { examineObjects } from "./examine-objects.ts";
import type { FsckFlags, Strictness } from "./fsck-flags.ts";
import { PackIndexer } from "./index-pack.ts";
import { checkObjectLimits, checkTreeTips, type ObjectLimitsDeps } from "./object-limits.ts";
import type { PushBody } from "./push-body.ts";
import { type MessageQueue, progressFilter } from "./push-progress.ts";
import { BadPack, unpackProblem } from "./unpack-problem.ts";

export interface PackLimits {
  /** The pack of a push may have this many bytes. Default: 32 GiB. */
  readonly maxPackBytes: number;
  /** The objects of a push may have this many bytes each, unpacked. Default: any number. */
  readonly maxNewObjectBytes?: number | undefined;
}

export interface QuarantineDeps extends ObjectLimitsDeps, PackLimits {
  readonly fsckFlags: Readonly<Record<Strictness, FsckFlags>>;
}

export interface QuarantineOptions {
  /** A private directory on the same disk as the repository's objects. The caller removes it. */
  readonly dir: string;
  /** Default: strict. */
  readonly checks?: Strictness;
  /** Whether its git directory has the refs. Default false. */
  readonly withRefs?: boolean;
}

interface ReceiveOptions {
  readonly maxPackBytes: number;
  /** Whether all objects that the pack references are known to exist. Otherwise git checks that. */
  readonly linksExist: boolean;
  readonly progress: MessageQueue | undefined;
}

interface ExamineOptions {
  readonly pack: LocalPack | undefined;
  /** Whether nothing can be missing from the history of an object that exists. */
  readonly isConnected: boolean;
  /** The commits at which the client's history ends. */
  readonly shallowOids: readonly string[] | undefined;
}

interface Findings {
  readonly refusals: ReadonlyMap<RefUpdate, Rejection>;
  /** The peeled object of each annotated tag. */
  readonly peeled: ReadonlyMap<string, string>;
  readonly lacksObjects: boolean;
}

/** Holds the new objects of one write until its refs move. Only its checks and hooks can read them. */
export class Quarantine {
  readonly directories: GitDirectories;
  readonly #view: VersionView;
  readonly #checks: Strictness;
  readonly #indexer: PackIndexer;
  readonly #deps: QuarantineDeps;

  private constructor(view: VersionView, snapshot: VersionDirs, options: QuarantineOptions, deps: QuarantineDeps) {
    this.#view = view;
    this.#checks = options.checks ?? "strict";
    this.#indexer = new PackIndexer(options.dir, snapshot, deps.gate, deps.fsckFlags[this.#checks]);
    this.#deps = deps;
    this.directories = this.#indexer.directories;
  }

  static async open(view: VersionView, options: QuarantineOptions, deps: QuarantineDeps, signal: AbortSignal): Promise<Quarantine> {
    const quarantine = new Quarantine(view, await view.snapshot(signal, { withRefs: options.withRefs === true }), options, deps);
    await quarantine.#indexer.prepare();
    return quarantine;
  }

  /** Indexes and checks the pack of a push, and reads the body to its end. Undefined if it has no objects. Errors: see `unpackProblem`. */
  async receive(
    body: PushBody,
    { maxPackBytes, linksExist, progress }: ReceiveOptions,
    signal: AbortSignal,
  ): Promise<LocalPack | undefined> {
    const objectCount = await body.packObjectCount();
    if (objectCount === undefined) throw new BadPack("the push has no pack");
    if (objectCount === 0) {
      if (await body.takeEmptyPack(this.#view.objectFormat)) return undefined;
      throw new BadPack("pack is corrupted");
    }
    const pack = await this.#indexer.indexPack(body, { maxPackBytes, linksExist, onStderr: progress && progressFilter(progress), signal });
    await body.drain(maxPackBytes);
    await checkObjectLimits(this.#view, { directories: this.directories, pack, checks: this.#checks }, this.#deps, signal);
    return pack;
  }

  /** Indexes and checks a pack for no ref. Errors: `git_failed`; with lenient checks, `failed_precondition`. */
  async take(pack: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<LocalPack> {
    const { maxPackBytes } = this.#deps;
    try {
      return await this.#indexer.indexPack(pack[Symbol.asyncIterator](), { maxPackBytes, onStderr: undefined, signal });
    } catch (cause) {
      const problem = this.#checks === "lenient" ? unpackProblem(cause, this.directories) : undefined;
      if (!problem) throw cause;
      throw new CodedError("failed_precondition", `the repository refuses the objects of the source: ${problem.reason}`, {}, { cause });
    }
  }

  /** Finds the updates whose objects are missing or of the wrong type. None of them may be a deletion. */
  async examine(updates: readonly RefUpdate[], { pack, isConnected, shallowOids }: ExamineOptions, signal: AbortSignal): Promise<Findings> {
    const { directories } = this;
    await using connectivity = new Connectivity(this.#deps.gate, directories);
    const pushed = { directories, pack, connectivity: isConnected ? undefined : connectivity };
    const { unfit, lacking, peeled, trees } = await examineObjects(this.#view, pushed, updates, this.#deps, signal);
    if (this.#checks === "strict") await checkTreeTips(this.#view, directories, trees, this.#deps, signal);
    const refusals = new Map(unfit);
    const isShallow = lacking.length > 0 && shallowOids?.length && !(await this.#hasAll(shallowOids, signal));
    for (const update of lacking) refusals.set(update, { ...missingObjects, ...(isShallow && { reason: "shallow update not allowed" }) });
    return { refusals, peeled, lacksObjects: lacking.length > 0 };
  }

  /** The refs among `commands` whose new value needs objects that neither the repository nor the quarantine has. */
  async disconnected(commands: readonly RefUpdate[], signal: AbortSignal): Promise<readonly ByteString[]> {
    await using connectivity = new Connectivity(this.#deps.gate, this.directories);
    return await connectivity.disconnected(this.#view, commands, signal);
  }

  /** Whether an update's new commit has its old one in its history. Errors: `git_failed`. */
  async isFastForward({ oldOid, newOid }: RefUpdate, signal: AbortSignal): Promise<boolean> {
    const operands = { revisions: [oldOid, newOid] };
    const invocation: GitInvocation = { command: "merge-base", flags: ["--is-ancestor"], operands, directories: this.directories };
    const { exit } = await readOutput(this.#deps.gate, invocation, "", signal);
    // A client can name any old value, also one that is no commit of the repository.
    if (exit.code === 1 || /^fatal: Not a valid commit name/m.test(exit.stderr)) return false;
    if (exit.code !== 0) throw gitFailed("merge-base", exit);
    return true;
  }

  #hasAll(oids: readonly string[], signal: AbortSignal): Promise<boolean> {
    return this.#deps.pool.with(this.#view, signal, async (catfile) => {
      for (const oid of oids) if (!(await catfile.info(oid, signal))) return false;
      return true;
    });
  }
}
