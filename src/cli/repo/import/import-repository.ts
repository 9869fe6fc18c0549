import { type ByteString, CodedError } from "../../../base/index.ts";
import { forbiddenUpdates, type RefUpdate } from "../../../refs/index.ts";
import type { ImportRecord } from "./import-record.ts";
import { findPointers } from "./lfs-pointers.ts";
import { transferLfsObjects, upgradeProblems } from "./lfs-transfer.ts";
import type { Outcome, Problem, Tally } from "./outcome.ts";
import { compareRefs, refsDigest, type SymbolicRefChange } from "./plan.ts";
import { Push } from "./push.ts";
import type { GitDeps } from "./run-git.ts";
import type { Scratch } from "./scratch.ts";
import type { ImportSource, OpenSource } from "./source.ts";
import { SourceObjects } from "./source-objects.ts";
import type { SourceRefs } from "./source-refs.ts";
import type { Target, TargetRefs } from "./target.ts";

/** One repository to import. */
export interface ImportJob {
  readonly relativePath: string;
  readonly source: ImportSource;
}

export interface ImportOptions {
  /** Change nothing. */
  readonly dryRun: boolean;
  /** Replace what others have written to the repository. */
  readonly force: boolean;
}

export interface ImportDeps {
  readonly target: Target;
  readonly record: ImportRecord;
  readonly scratch: Scratch;
  readonly git: GitDeps;
  readonly onSent: (bytes: number) => void;
  readonly tally: Tally;
}

/**
 * Imports one repository, or its changes since the last import. The cluster's copy mirrors the source as long as nobody else writes to it,
 * or with `force`; otherwise refs are only created and fast-forwarded, and the rest is reported as problems.
 */
export async function importRepository(job: ImportJob, options: ImportOptions, deps: ImportDeps, signal: AbortSignal): Promise<Outcome> {
  const { source, relativePath } = job;
  const refs = await source.readRefs(signal);
  const target = await deps.target.read(relativePath, signal);
  if (target && target.objectFormat !== refs.objectFormat) {
    throw new CodedError("failed_precondition", "the repository exists with another object format", { objectFormat: target.objectFormat });
  }
  const diff = compareRefs(refs, target);
  const hasSameRefs = target !== undefined && diff.count === 0 && (refs.head ?? target.head) === target.head;
  const outcome = { changedRefs: diff.count, keptRefs: 0, copiedLfsObjects: 0, problems: refs.leftOut };
  if (hasSameRefs && deps.record.hasLfsObjects(job, refsDigest(target))) {
    if (!options.dryRun) await deps.record.save(job, refsDigest(refs));
    return { ...outcome, result: "unchanged" };
  }
  if (options.dryRun && source.isRemote && !hasSameRefs) return { ...outcome, result: target ? "updated" : "created" };
  await using opened = await source.open(refs, signal);
  return await new Update(job, options, deps).run(opened, target, signal);
}

/** What an import changes in one repository. */
interface UpdatePlan {
  readonly updates: readonly RefUpdate[];
  /**
   * Deferred until HEAD has moved: the deletion of its previous branch, which nodes reject before that, and updates whose names conflict
   * with that branch.
   */
  readonly afterHead: readonly RefUpdate[];
  /** Undefined where HEAD stays as it is. */
  readonly newHead: ByteString | undefined;
  /** Symbolic refs to remove first, since others may take their names. */
  readonly notSymbolic: readonly SymbolicRefChange[];
  /** Symbolic refs to create last, when their targets exist. */
  readonly symbolic: readonly SymbolicRefChange[];
  readonly keptRefs: number;
  readonly problems: readonly Problem[];
}

const emptyPlan: UpdatePlan = { updates: [], afterHead: [], newHead: undefined, notSymbolic: [], symbolic: [], keptRefs: 0, problems: [] };

/** The import of a repository that differs from its source, or may lack LFS objects. */
class Update {
  readonly #job: ImportJob;
  readonly #options: ImportOptions;
  readonly #deps: ImportDeps;

  constructor(job: ImportJob, options: ImportOptions, deps: ImportDeps) {
    this.#job = job;
    this.#options = options;
    this.#deps = deps;
  }

  async run(source: OpenSource, target: TargetRefs | undefined, signal: AbortSignal): Promise<Outcome> {
    const { refs, gitDir } = source;
    const { scratch, git, record, tally } = this.#deps;
    const { relativePath } = this.#job;
    const { dryRun } = this.#options;
    const objects = new SourceObjects({ gitDir, emptyGitDir: scratch.emptyGitDir(refs.objectFormat) }, git);
    const shared = await sharedTips(refs, target, objects, signal);
    const plan = await this.#plan(refs, target, { shared, objects }, signal);
    // This walk also finds missing objects, before anything is created.
    const complete = target && record.hasLfsObjects(this.#job, refsDigest(target)) ? shared : [];
    const found = await findPointers(objects, [...new Set(refs.refs.values())], complete, signal);
    const pointers = await this.#deps.target.missingLfsObjects(relativePath, found, signal);
    if (!target && !dryRun) {
      await this.#deps.target.create(relativePath, refs, signal);
      tally.createdFrom = refs;
    }
    // As in a push, LFS objects arrive before the refs that need them.
    const lfsProblems = pointers
      ? await transferLfsObjects({ relativePath, source, pointers, dryRun }, this.#deps, signal)
      : upgradeProblems(found);
    const push = new Push({ relativePath, source: refs, target, shared }, { ...this.#deps, objects });
    if (!dryRun) {
      await this.#apply(plan, push, signal);
      const digest = refsDigest(push);
      const mirrored = digest === refsDigest(refs) ? digest : undefined;
      await record.save(this.#job, this.#isOurs(target) ? digest : mirrored);
      await record.saveLfsObjects(this.#job, lfsProblems.length === 0 ? mirrored : undefined);
    }
    const { updates, afterHead, notSymbolic, symbolic, newHead, keptRefs } = plan;
    const planned = updates.length + afterHead.length + notSymbolic.length + symbolic.length;
    const changedRefs = dryRun ? planned + (newHead === undefined ? 0 : 1) : tally.changedRefs;
    const problems = [...refs.leftOut, ...plan.problems, ...push.problems, ...lfsProblems];
    const counts = { changedRefs, keptRefs, copiedLfsObjects: tally.copiedLfsObjects, problems };
    const isNew = !target || tally.createdFrom !== undefined;
    // A source without a valid ref is not an empty one.
    const isRefused = push.problems.length > 0 || (isNew && refs.leftOut.length > 0);
    if (changedRefs === 0 && isRefused) return { ...counts, result: "failed" };
    return { ...counts, result: isNew ? "created" : changedRefs + tally.copiedLfsObjects > 0 ? "updated" : "unchanged" };
  }

  /** Whether nobody but imports from this source has written to the repository. */
  #isOurs(target: TargetRefs | undefined): boolean {
    return !target || target.refs.size === 0 || this.#deps.record.isOurs(this.#job, refsDigest(target));
  }

  async #apply({ updates, afterHead, newHead, notSymbolic, symbolic }: UpdatePlan, push: Push, signal: AbortSignal): Promise<void> {
    await push.updateSymbolicRefs(notSymbolic, signal);
    await push.update(updates, signal);
    if (newHead !== undefined) {
      await this.#deps.target.setHead(this.#job.relativePath, newHead, signal);
      this.#deps.tally.changedRefs++;
    }
    await push.update(afterHead, signal);
    await push.updateSymbolicRefs(symbolic, signal);
  }

  async #plan(
    refs: SourceRefs,
    target: TargetRefs | undefined,
    { shared, objects }: { shared: ReadonlySet<string>; objects: SourceObjects },
    signal: AbortSignal,
  ): Promise<UpdatePlan> {
    const { created, moved, deleted, symbolic, notSymbolic } = compareRefs(refs, target);
    if (!target) return { ...emptyPlan, updates: created, symbolic };
    if (this.#isOurs(target) || this.#options.force) {
      // Deletions first, because a branch `a` conflicts with `a/b`.
      const wanted = [...deleted, ...created, ...moved];
      const forbidden = await forbiddenUpdates(wanted, { ...target, restrictions: undefined }, (update) =>
        isFastForward(update, shared, objects, signal),
      );
      const all = wanted.filter(({ ref }) => !forbidden.has(ref));
      const losesHead = deleted.some(({ ref }) => ref === target.head);
      const isDeferred = ({ ref }: RefUpdate) =>
        losesHead && (`${ref}/`.startsWith(`${target.head}/`) || `${target.head}/`.startsWith(`${ref}/`));
      return {
        ...emptyPlan,
        updates: all.filter((update) => !isDeferred(update)),
        afterHead: all.filter(isDeferred),
        newHead: refs.head === target.head ? undefined : refs.head,
        notSymbolic,
        symbolic,
        problems: Array.from(forbidden, ([ref, { reason }]) => ({ ref, reason: `${reason}; gitaly repo set --unprotect lifts that` })),
      };
    }
    if (shared.size === 0) {
      throw new CodedError("failed_precondition", "the repository exists with another history; --force replaces it");
    }
    const { safe, problems } = await fastForwards(moved, shared, objects, signal);
    const missing = symbolic.filter(({ ref }) => !target.symbolicRefs.has(ref));
    const keptRefs = deleted.length + notSymbolic.length + symbolic.length - missing.length;
    return { ...emptyPlan, updates: [...created, ...safe], symbolic: missing, keptRefs, problems };
  }
}

/** The tips of the cluster's refs that the source also has. */
async function sharedTips(
  { refs }: SourceRefs,
  target: TargetRefs | undefined,
  objects: SourceObjects,
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  const sourceTips = new Set(refs.values());
  const targetTips = [...new Set(target?.refs.values())];
  const inSource = await objects.known(
    targetTips.filter((oid) => !sourceTips.has(oid)),
    signal,
  );
  return new Set(targetTips.filter((oid) => sourceTips.has(oid) || inSource.has(oid)));
}

async function isFastForward(
  { oldOid, newOid }: RefUpdate,
  shared: ReadonlySet<string>,
  objects: SourceObjects,
  signal: AbortSignal,
): Promise<boolean> {
  return shared.has(oldOid) && (await objects.isFastForward(oldOid, newOid, signal));
}

/** Splits `moved` into fast-forwards and, for the others, problems. */
async function fastForwards(moved: readonly RefUpdate[], shared: ReadonlySet<string>, objects: SourceObjects, signal: AbortSignal) {
  const safe: RefUpdate[] = [];
  const problems: Problem[] = [];
  for (const update of moved) {
    if (await isFastForward(update, shared, objects, signal)) safe.push(update);
    else {
      const reason =
        "the cluster's value is not part of the source's history, and others have written to the repository; --force replaces it";
      problems.push({ ref: update.ref, reason });
    }
  }
  return { safe, problems };
}
