import { CodedError, neverAborted, type Random, randomHex, startDeadline } from "../../../base/index.ts";
import type { Git, RefTransaction, VersionDirs } from "../../../git/index.ts";
import type { LocalPack, RefUpdate } from "../../../refs/index.ts";
import type { RepositoryConfig } from "../config-reader.ts";
import { earlyWriteFailure, writeFailure } from "../disk-error.ts";
import type { DiskView } from "../disk-repository.ts";
import { keepFileOf, migratePack, releasePack } from "../migrate-pack.ts";
import { RefJournal } from "./ref-journal.ts";
import { identifyLocks, locksOf, removeStaleLocks, type StaleLocksDeps } from "./stale-locks.ts";

export interface RefMoveDeps extends StaleLocksDeps {
  readonly git: Git;
  readonly random: Random;
}

/** A repository whose refs are about to change. */
export interface RefMoveTarget {
  readonly snapshot: VersionDirs;
  readonly refStorage: RepositoryConfig["refStorage"];
  readonly relativePath: string;
  readonly journalDir: string;
}

/** How long git may take for all transactions of one push. */
const timeoutMs = 600_000;

/** Why git did not move refs. */
export interface RefMoveFailure {
  /** Git's message. Undefined if the git process died. */
  readonly reason: string | undefined;
  /** Whether some of the refs may have moved. */
  readonly partly: boolean;
}

/** Makes a pack durable in a repository, then moves refs by git's own transactions. A killed git process leaves no locks behind. */
export class RefMove implements AsyncDisposable {
  readonly #target: RefMoveTarget;
  readonly #deps: RefMoveDeps;
  readonly #journal: RefJournal;
  readonly #deadline: { readonly signal: AbortSignal } & Disposable;
  #transaction: RefTransaction | undefined;

  private constructor(target: RefMoveTarget, deps: RefMoveDeps, journal: RefJournal) {
    this.#target = target;
    this.#deps = deps;
    this.#journal = journal;
    this.#deadline = startDeadline(deps.clock, timeoutMs);
  }

  /** Errors: `store_unavailable` and those of `writeFailure`, `git_failed`. */
  static async begin(
    target: RefMoveTarget,
    { updates, atomic, pack }: { readonly updates: readonly RefUpdate[]; readonly atomic: boolean; readonly pack?: LocalPack | undefined },
    deps: RefMoveDeps,
  ): Promise<RefMove> {
    const mark = randomHex(deps.random, 16);
    const { objectDir } = target.snapshot;
    const keepFile = pack && keepFileOf(objectDir, pack);
    const note = {
      mark,
      relativePath: target.relativePath,
      locks: locksOf(updates, target.refStorage),
      ...(atomic ? { atomic: updates } : {}),
      ...(keepFile ? { keepFile } : {}),
    };
    const refuse = (error: unknown): never => {
      throw earlyWriteFailure(error, { relativePath: target.relativePath });
    };
    const move = new RefMove(target, deps, await RefJournal.begin(target.journalDir, note).catch(refuse));
    const works = await Promise.allSettled([pack && migratePack(objectDir, pack, mark), move.#start()]);
    const failed = works.find((work) => work.status === "rejected");
    if (!failed) return move;
    await move[Symbol.asyncDispose]();
    return refuse(failed.reason);
  }

  /** Runs one transaction. Returns undefined if all refs have moved. Errors: those of the file system. */
  async move(updates: readonly RefUpdate[]): Promise<RefMoveFailure | undefined> {
    let partly = false;
    if (this.#journal.stored.held) await this.#journal.recordLocks(undefined);
    try {
      const transaction = await this.#start();
      await transaction.prepare(updates);
      const { snapshot, refStorage } = this.#target;
      await this.#journal.recordLocks(await identifyLocks(snapshot.gitDir, locksOf(updates, refStorage)));
      partly = true;
      await transaction.commit();
      return undefined;
    } catch (error) {
      await this.#end();
      const disk = writeFailure(error, {});
      if (CodedError.is(disk) && disk !== error) return { reason: disk.message, partly };
      if (!CodedError.is(error, "git_failed")) throw error;
      const { exitCode, stderr } = error.fields;
      if (exitCode !== undefined) return { reason: formatGitError(String(stderr), this.#target.snapshot.gitDir), partly };
      this.#deps.logger.warn("git died while it moved refs", { relativePath: this.#target.relativePath, error });
      await removeStaleLocks(this.#target.snapshot.gitDir, this.#journal.stored, this.#deps);
      return { reason: undefined, partly };
    }
  }

  /** Never rejects, because the refs may have moved already. The next start of the node removes what is left. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#end();
    this.#deadline[Symbol.dispose]();
    const { keepFile, mark, relativePath } = this.#journal.entry;
    try {
      if (keepFile !== undefined) await releasePack(keepFile, mark);
      await this.#journal[Symbol.asyncDispose]();
    } catch (error) {
      this.#deps.logger.warn("the journal of a ref update cannot be removed", { relativePath, error });
    }
  }

  async #start(): Promise<RefTransaction> {
    const { snapshot } = this.#target;
    this.#transaction ??= await this.#deps.git.startRefTransaction(snapshot, this.#journal.entry.mark, this.#deadline.signal);
    return this.#transaction;
  }

  async #end(): Promise<void> {
    const transaction = this.#transaction;
    this.#transaction = undefined;
    await transaction?.[Symbol.asyncDispose]();
  }
}

/** Git's reason in one line, without the path of the repository. */
function formatGitError(stderr: string, gitDir: string): string {
  const message = /^fatal: (?:(?:prepare|commit): )?(.*)$/m.exec(stderr)?.[1] ?? "git update-ref failed";
  const text = message.replaceAll(`${Buffer.from(gitDir).toString("latin1")}/`, "");
  const lock = /Unable to create '(.+\.lock)': File exists/.exec(text)?.[1];
  if (lock === undefined) return text;
  return `${lock} exists: another git process changes the ref, or died and left the file; then remove it`;
}

/** Describes a repository to the code that moves its refs. */
export async function moveTarget(view: DiskView, relativePath: string, journalDir: string): Promise<RefMoveTarget> {
  return { snapshot: await view.snapshot(neverAborted), refStorage: view.config.refStorage, relativePath, journalDir };
}
