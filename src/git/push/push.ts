import { access } from "node:fs/promises";
import { type Clock, CodedError, displayText, type MemoryBudget, mapInSlices } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type LocalPack, missingObjects, otherRejection, type RefResult, type RefUpdate, type Rejection } from "../../refs/index.ts";
import type { CheckedPush, ReceivePackOptions } from "../git.ts";
import type { CatfilePool } from "../objects/catfile-pool.ts";
import type { TreeDepths } from "../objects/tree-depths.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import type { RepositoryView } from "../repository-view.ts";
import { Connectivity } from "./connectivity.ts";
import { examineObjects } from "./examine-objects.ts";
import type { FsckFlags } from "./fsck-flags.ts";
import { parseWholePack } from "./join-packs.ts";
import type { MessageQueue } from "./message-queue.ts";
import { checkObjectLimits, checkTreeTips } from "./object-limits.ts";
import type { PushBody } from "./push-body.ts";
import { type PlannedChange, spreadRefusals } from "./push-plan.ts";
import { progressFilter } from "./push-progress.ts";
import { type PushOutcome, unknownOutcome } from "./push-report.ts";
import type { PushRequest } from "./push-request.ts";
import { Quarantine } from "./quarantine.ts";
import { BadPack, unpackProblem } from "./unpack-problem.ts";

export interface PushLimits {
  /** The pack of a push may have this many bytes. Default: 32 GiB. */
  readonly maxPackBytes: number;
  /** The objects of a push may have this many bytes each, unpacked. Default: any number. */
  readonly maxNewObjectBytes?: number | undefined;
  /** While the server works, the client gets a packet at least this often. Default: 5 s. */
  readonly keepAliveMs: number;
}

export interface PushDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly gate: ProcessGate;
  readonly pool: CatfilePool;
  readonly memory: MemoryBudget;
  readonly treeDepths: TreeDepths;
  readonly fsckFlags: FsckFlags;
  readonly importFsckFlags: FsckFlags;
}

/** The results of checking the objects that a push's commands need. */
interface Findings {
  readonly refusals: ReadonlyMap<PlannedChange, Rejection>;
  /** The peeled object of each annotated tag. */
  readonly peeled: ReadonlyMap<string, string>;
  readonly lacksObjects: boolean;
}

/** A push with more bytes or commands is served alone: batching would save little. */
const maxBatchedBytes = 128 * 1024;
export const maxBatchedCommands = 100;

/** The rest of a refused pack is read up to this size, because most clients read the reason only after they have sent everything. */
const maxRefusedBytes = 32 * 1024 ** 3;

/** Serves one push after its commands were read. */
export class Push {
  readonly #limits: PushLimits;
  readonly #deps: PushDeps;
  readonly #view: RepositoryView;
  readonly #request: PushRequest;
  readonly #changes: PlannedChange[];
  readonly #messages: MessageQueue;
  readonly #options: ReceivePackOptions;
  /** The directories of the last quarantine. */
  #directories: GitDirectories | undefined;

  constructor(
    limits: PushLimits,
    deps: PushDeps,
    push: { view: RepositoryView; request: PushRequest; changes: PlannedChange[]; outbox: MessageQueue; options: ReceivePackOptions },
  ) {
    const { maxPackBytes = limits.maxPackBytes } = push.options;
    this.#limits = { ...limits, maxPackBytes: Math.min(maxPackBytes, limits.maxPackBytes) };
    this.#deps = push.options.isImport ? { ...deps, fsckFlags: deps.importFsckFlags } : deps;
    this.#view = push.view;
    this.#request = push.request;
    this.#messages = push.outbox;
    this.#options = push.options;
    this.#changes = push.changes;
  }

  /** Reads the body to its end and moves the refs. Errors: those of the body, the signal's reason, `git_failed`. */
  async run(body: PushBody): Promise<PushOutcome> {
    const outcome = await this.#serve(body);
    const failed = await this.#awaitPublish(this.#options.beforeReport?.() ?? Promise.resolve(), this.#changes);
    return failed ? { ...outcome, results: failed } : outcome;
  }

  async #serve(body: PushBody): Promise<PushOutcome> {
    const { objectFormat } = this.#request;
    if (objectFormat !== undefined && objectFormat !== this.#view.objectFormat) {
      await body.drain(this.#limits.maxPackBytes);
      return this.#allRefused(otherRejection(`the push has ${objectFormat} ids, but the repository has ${this.#view.objectFormat} ids`));
    }
    this.#warnOfNoops();
    const batched = await this.#serveBatched(body);
    if (batched) return batched;
    let pack: LocalPack | undefined;
    let peeled: ReadonlyMap<string, string>;
    try {
      pack = await this.#indexPack(body);
      peeled = await this.#checkObjects(pack);
    } catch (error) {
      return await this.#refusePack(error, body);
    }
    spreadRefusals(this.#changes, this.#request.atomic);
    await this.#inspect(pack, peeled);
    return this.#outcome(await this.#publish(pack, peeled));
  }

  /** `published` are the results of the commands that are still live. */
  #outcome(published: readonly RefResult[]): PushOutcome {
    let next = 0;
    const results = this.#changes.map(({ ref, refusal, isNoop }): RefResult => {
      if (refusal) return { ref, status: "rejected", ...refusal };
      if (isNoop) return { ref, status: "ok" };
      const result = published[next++];
      return result?.ref === ref && result.status !== "unknown" ? result : { ref, status: "unknown", reason: unknownOutcome };
    });
    return { unpackError: undefined, results };
  }

  get #pending(): PlannedChange[] {
    return this.#changes.filter((change) => change.refusal === undefined && !change.isNoop);
  }

  /** Serves a small push in a batch. Undefined if it must be served alone: then the body is unconsumed. */
  async #serveBatched(body: PushBody): Promise<PushOutcome | undefined> {
    const { join, signal, isPush = true, isRestricted = false } = this.#options;
    const pending = this.#pending;
    // Everything else needs further checks, and is rare.
    const isPlain = pending.length === this.#changes.length && this.#request.shallowOids.length === 0 && !this.#options.isImport;
    if (!join || !isPlain || pending.length > maxBatchedCommands || pending.every(({ isDelete }) => isDelete)) return undefined;
    // Either all pushes of a batch may change HEAD or none, and the first push to a repository should.
    if (!isPush && (!this.#view.refs.get(this.#view.head) || pending.some(({ isDelete }) => isDelete))) return undefined;
    const bytes = await body.readAhead(Math.min(maxBatchedBytes, this.#limits.maxPackBytes), this.#view.objectFormat);
    const pack = bytes && parseWholePack(bytes, this.#view.objectFormat);
    if (!pack) return undefined;
    const commands = pending.map(({ ref, oldOid, newOid }): RefUpdate => ({ ref, oldOid, newOid }));
    const { atomic, pushOptions } = this.#request;
    const results = await this.#awaitPublish(join({ commands, atomic, pack, pushOptions, isPush, isRestricted }, signal), commands);
    return results && this.#outcome(results);
  }

  #warnOfNoops(): void {
    const text = this.#changes.filter((change) => change.isNoop).map(() => "warning: deleting a non-existent ref\n");
    if (text.length > 0) this.#messages.put(Buffer.from(text.slice(0, 100).join(""), "latin1"));
  }

  /** Refuses all refs with the reason, because some clients show only per-ref results. */
  #allRefused(rejection: Rejection): PushOutcome {
    for (const change of this.#changes) change.refusal ??= rejection;
    return { ...this.#outcome([]), unpackError: rejection.reason };
  }

  /** Refuses a push whose objects could not be accepted. Errors: `error` itself, if it gives no reason for a client. */
  async #refusePack(error: unknown, body: PushBody): Promise<PushOutcome> {
    const problem = unpackProblem(error, this.#directories);
    if (!problem) throw error;
    await body.drain(maxRefusedBytes);
    if (problem.cause === "node" || problem.cause === "lost")
      this.#deps.logger.warn("this node could not take the objects of a push", { error });
    // A thin pack needs objects of the repository, which may be damaged. The pack was read already, so the client must push again.
    if ((problem.cause === "lost" || problem.cause === "unknown") && (await this.#repair())) {
      return this.#allRefused(otherRejection("a damaged copy of the repository was removed; push again"));
    }
    if (problem.errorOutput !== "") this.#messages.put(Buffer.from(problem.errorOutput, "latin1"));
    const excess = CodedError.is(error, "limit_exceeded") ? { error } : {};
    return this.#allRefused({ problem: problem.isBadObject ? "bad object" : "other", reason: problem.reason, ...excess });
  }

  /** Undefined if the push brings no objects, or if no ref needs them. */
  async #indexPack(body: PushBody): Promise<LocalPack | undefined> {
    const { maxPackBytes, maxNewObjectBytes } = this.#limits;
    if (!this.#pending.some((change) => !change.isDelete)) {
      await body.drain(maxPackBytes);
      return undefined;
    }
    const objectCount = await body.packObjectCount();
    if (objectCount === undefined) throw new BadPack("the push has no pack");
    if (objectCount === 0) {
      if (await body.takeEmptyPack(this.#view.objectFormat)) return undefined;
      throw new BadPack("pack is corrupted");
    }
    const quarantine = await this.#quarantine();
    const pack = await quarantine.indexPack(body, {
      maxPackBytes,
      linksExist: this.#options.known !== undefined,
      onStderr: this.#request.showsProgress ? progressFilter(this.#messages) : undefined,
      signal: this.#options.signal,
    });
    await body.drain(maxPackBytes);
    const pushed = { directories: quarantine.directories, pack, isImport: this.#options.isImport === true, maxNewObjectBytes };
    await checkObjectLimits(this.#view, pushed, this.#deps, this.#options.signal);
    return pack;
  }

  async #quarantine(options?: { readonly withRefs: boolean }): Promise<Quarantine> {
    const snapshot = await this.#view.snapshot(this.#options.signal, options);
    const quarantine = new Quarantine(await this.#options.quarantineDir(), snapshot, this.#deps);
    this.#directories = quarantine.directories;
    return quarantine;
  }

  /**
   * Refuses the commands whose objects are missing or of the wrong type. Returns the peeled objects of new annotated
   * tags. Errors: `ENOENT` if the objects are missing because the pack was removed from the quarantine.
   */
  async #checkObjects(pack: LocalPack | undefined): Promise<ReadonlyMap<string, string>> {
    const wanted = this.#pending.filter((change) => !change.isDelete);
    if (wanted.length === 0) return new Map();
    let findings = await this.#examine(wanted, pack);
    if (findings.lacksObjects && (await this.#repair())) findings = await this.#examine(wanted, pack);
    if (findings.lacksObjects && pack) await access(pack.packFile);
    for (const [change, refusal] of findings.refusals) change.refusal = refusal;
    return findings.peeled;
  }

  async #repair(): Promise<boolean> {
    return (await this.#options.repair?.(this.#options.signal)) === true;
  }

  async #examine(wanted: readonly PlannedChange[], pack: LocalPack | undefined): Promise<Findings> {
    const { signal } = this.#options;
    const quarantine = await this.#quarantine();
    await quarantine.prepare();
    const { directories } = quarantine;
    await using connectivity = new Connectivity(this.#deps.gate, directories);
    const pushed = { directories, pack, connectivity: this.#isConnected(pack) ? undefined : connectivity };
    const { unfit, lacking, peeled, trees } = await examineObjects(this.#view, pushed, wanted, this.#deps, signal);
    if (!this.#options.isImport) await checkTreeTips(this.#view, directories, trees, this.#deps, signal);
    const refusals = new Map(unfit);
    const missing = lacking.length > 0 ? await this.#missingReason() : missingObjects;
    for (const change of lacking) refusals.set(change, missing);
    return { refusals, peeled, lacksObjects: lacking.length > 0 };
  }

  /** Whether nothing can be missing from the history of an object that exists. */
  #isConnected(pack: LocalPack | undefined): boolean {
    const { known, isComplete } = this.#options;
    return known === "history" || ((!pack || pack.linksExist === true) && isComplete?.() === true);
  }

  /** Why objects are missing: perhaps because the client has a shallow history that ends at an unknown commit. */
  async #missingReason(): Promise<Rejection> {
    const { signal } = this.#options;
    const { shallowOids } = this.#request;
    if (shallowOids.length === 0) return missingObjects;
    const known = await this.#deps.pool.with(this.#view, signal, async (catfile) => {
      for (const oid of shallowOids) if (!(await catfile.info(oid, signal))) return false;
      return true;
    });
    return known ? missingObjects : { ...missingObjects, reason: "shallow update not allowed" };
  }

  /** Lets hooks refuse commands. They see the objects of the push in the quarantine. */
  async #inspect(pack: LocalPack | undefined, peeled: ReadonlyMap<string, string>): Promise<void> {
    const { inspection, signal } = this.#options;
    const pending = this.#pending;
    if (!inspection || pending.length === 0) return;
    const open = async (options: { readonly withRefs: boolean }) => {
      const quarantine = await this.#quarantine(options);
      await quarantine.prepare();
      return quarantine.directories;
    };
    const push = { ...(await this.#checked(pending, pack, peeled)), open };
    const refusals = await inspection.inspect(push, signal);
    for (const [index, change] of pending.entries()) change.refusal = refusals[index];
    spreadRefusals(this.#changes, push.atomic);
  }

  async #publish(pack: LocalPack | undefined, peeled: ReadonlyMap<string, string>): Promise<readonly RefResult[]> {
    const { signal, publish } = this.#options;
    const pending = this.#pending;
    if (pending.length === 0) return [];
    signal.throwIfAborted();
    const push = await this.#checked(pending, pack, peeled);
    return await this.#awaitPublish(publish(push, signal), push.commands);
  }

  async #checked(
    pending: readonly PlannedChange[],
    pack: LocalPack | undefined,
    peeled: ReadonlyMap<string, string>,
  ): Promise<CheckedPush> {
    const { pushOptions, atomic } = this.#request;
    const commands = await mapInSlices(pending, ({ ref, oldOid, newOid }): RefUpdate => {
      const peeledOid = peeled.get(newOid);
      return { ref, oldOid, newOid, ...(peeledOid === undefined ? {} : { peeledOid }) };
    });
    return {
      commands,
      atomic,
      pack: pending.some(({ isDelete }) => !isDelete) ? pack : undefined,
      ...(this.#options.inspection ? { isInspected: true } : {}),
      ...(pushOptions.length > 0 ? { pushOptions } : {}),
      ...(this.#options.isPush === false ? { isPush: false } : {}),
      ...(this.#options.isRestricted ? { isRestricted: true } : {}),
    };
  }

  /** The results of publishing. A failure becomes a result for each ref, because the client still waits for its report. */
  async #awaitPublish<T>(publishing: Promise<T>, commands: readonly RefUpdate[]): Promise<T | readonly RefResult[]> {
    try {
      return await publishing;
    } catch (error) {
      if (this.#options.signal.aborted || this.#options.isPush === false) throw error;
      this.#deps.logger.warn("push was not published", { error, refs: commands.slice(0, 10).map(({ ref }) => displayText(ref)) });
      const isKnown = CodedError.is(error) && error.code !== "outcome_unknown" && error.code !== "internal";
      return commands.map(({ ref }) =>
        isKnown ? { ref, status: "rejected", ...otherRejection(error.message), error } : { ref, status: "unknown", reason: unknownOutcome },
      );
    }
  }
}
