import { CodedError, randomHex, runInSlices, type Steps, startDeadline } from "../../base/index.ts";
import type { Counter, Histogram, Logger, Metrics } from "../../observability/index.ts";
import {
  type CommittedEntry,
  checkSameTargets,
  initialHead,
  mergeUpdates,
  RefOverlay,
  type RefResult,
  type RefSnapshot,
  type RefStack,
  type RefUpdate,
  type SymbolicRefs,
  type UpdatesToMerge,
  zeroOid,
} from "../../refs/index.ts";
import type { HeldRefs, RefTables } from "../artifacts/ref-tables.ts";
import { storeRefs } from "../artifacts/store-refs.ts";
import type { TableMerge } from "../artifacts/table-merge.ts";
import { damageError } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import { fillSlot, type RecordEncoder, type SlotDeps, type SlotOutcome, type SlotRecord } from "../records/slot.ts";
import { successor, type Transaction } from "../records/successor.ts";
import type { ChangeOptions } from "./change-repository.ts";
import { commitTimeoutError, withCommitTimeout } from "./commit-timeout.ts";
import type { PushMember } from "./push-member.ts";

interface MergedGroup {
  readonly pushes: readonly { readonly results: readonly RefResult[]; readonly changes: boolean }[];
  /** The combined changes of all pushes, with the old values that `refs` has. */
  readonly changes: readonly RefUpdate[];
  /** Those that no push has deleted. */
  readonly symbolicRefs: SymbolicRefs;
  /** Whether the pushes change nothing. */
  readonly isEmpty: boolean;
}

/** The metrics of commits. */
interface StorageMetrics {
  readonly commits: Counter;
  readonly racesLost: Counter;
  readonly groupSize: Histogram;
}

/** Limits of one commit. */
export interface GroupCommitOptions extends ChangeOptions {
  /** Additional time to resolve an unknown outcome, in milliseconds. Default 10,000. */
  readonly poisonTimeoutMs: number;
  /** Largest ref table that is stored inside the record, in bytes. Default 16,384. */
  readonly inlineRefTableBytes: number;
}

export interface GroupCommitDeps extends SlotDeps {
  readonly refTables: RefTables;
  readonly encode: RecordEncoder;
  readonly logger: Logger;
  readonly metrics: StorageMetrics;
}

interface Plan {
  readonly base: Generation;
  readonly members: readonly PushMember[];
  readonly refs: RefStack;
  readonly merged: MergedGroup;
  readonly outbox: readonly CommittedEntry[];
  /** Whether the commit would change nothing. */
  readonly isEmpty: boolean;
}

/** Commits a fixed group of pushes to one repository in one generation. Settles every member; `run` never rejects. */
export class GroupCommit {
  readonly #options: GroupCommitOptions;
  readonly #deps: GroupCommitDeps;
  #members: PushMember[];

  constructor(members: readonly PushMember[], options: GroupCommitOptions, deps: GroupCommitDeps) {
    this.#members = [...members];
    this.#options = options;
    this.#deps = deps;
  }

  async run(signal: AbortSignal): Promise<void> {
    const [{ request }] = this.#members as [PushMember, ...PushMember[]];
    const limit = { clock: this.#deps.clock, path: request.path, timeoutMs: this.#options.commitTimeoutMs };
    try {
      await withCommitTimeout(limit, signal, (limited) => this.#loop(limited, signal));
    } catch (error) {
      // No slot is unresolved here, so no record of these pushes is in the store or still in flight.
      this.#deps.metrics.commits.add(1, { outcome: "failed" });
      for (const member of this.#members) member.fail(error);
    }
  }

  async #loop(signal: AbortSignal, closing: AbortSignal): Promise<void> {
    let base = this.#newestKnown();
    // Whether `base` is at least as new as the newest generation was when these pushes arrived.
    let isLookedUp = false;
    const lookUp = async () => {
      base = await this.#lookUp(signal);
      isLookedUp = true;
    };
    let losses = 0;
    for (;;) {
      this.#failBlocked(base);
      if (this.#members.length === 0) return;
      using refs = await this.#refsOf(base, isLookedUp, signal);
      const plan = refs && (await this.#plan(base, refs.stack, signal));
      // If there is something to write, the slot write shows whether these refs are the newest, and no member gets a result before that. A
      // refusal may also depend on what another member of the group is about to write.
      if (!plan || (!isLookedUp && plan.isEmpty)) {
        await lookUp();
        continue;
      }
      if (plan.isEmpty) return this.#settleMerged(plan, base);
      const { record, stack } = await this.#build(plan, signal);
      const outcome = await this.#fill(base, record, signal, closing);
      if (outcome.outcome === "won") {
        this.#deps.metrics.commits.add(1, { outcome: "won" });
        this.#deps.metrics.groupSize.observe(this.#members.reduce((sum, { request }) => sum + (request.pushes ?? 1), 0));
        this.#deps.refTables.committed(record.generation, stack);
        this.#deps.reader.adopt(record.generation);
        this.#settleMerged(plan, record.generation);
        return;
      }
      if (outcome.outcome === "refused") throw outcome.error;
      if (outcome.outcome === "unresolved") return this.#settleUnknown(base, outcome.error);
      this.#deps.metrics.racesLost.add();
      this.#deps.reader.adopt(outcome.record);
      base = outcome.record;
      // The record in the slot is the next base. A commit that lost twice may be far behind, so it looks up the newest.
      if (++losses > 1) await lookUp();
    }
  }

  #newestKnown(): Generation {
    const [first] = this.#members as [PushMember, ...PushMember[]];
    let newest = this.#deps.reader.known(first.request.path) ?? first.request.base;
    for (const { request } of this.#members) if (request.base.n > newest.n) newest = request.base;
    return newest;
  }

  async #lookUp(signal: AbortSignal): Promise<Generation> {
    const [first] = this.#members as [PushMember, ...PushMember[]];
    const { path, base } = first.request;
    const newest = await this.#deps.reader.newest(path, signal);
    if (newest && newest.n >= base.n) return newest;
    throw damageError("the store lost generations of a repository", {
      relativePath: path,
      known: base.n,
      found: newest?.n ?? 0,
    });
  }

  #failBlocked(base: Generation): void {
    this.#members = this.#members.filter((member) => {
      const blocker = member.blocker(base);
      if (blocker) member.fail(blocker);
      return !blocker;
    });
  }

  /** Undefined if the generation was superseded so long ago that its tables were collected. */
  async #refsOf(base: Generation, isLookedUp: boolean, signal: AbortSignal): Promise<HeldRefs | undefined> {
    try {
      return await this.#deps.refTables.hold(base, signal);
    } catch (error) {
      if (isLookedUp || !CodedError.is(error, "artifact_missing")) throw error;
      return undefined;
    }
  }

  async #plan(base: Generation, refs: RefStack, signal: AbortSignal): Promise<Plan> {
    const checked = await Promise.all(
      this.#members.map(async (member) => {
        try {
          const { keepsTargets, updates, base: seen } = member.request;
          if (keepsTargets) checkSameTargets(updates, seen.symbolicRefs, base.symbolicRefs);
          return { member, disconnected: await member.disconnectedOn(base, signal), forbidden: await member.forbiddenOn(base, signal) };
        } catch (error) {
          signal.throwIfAborted();
          member.fail(error);
          return undefined;
        }
      }),
    );
    const remaining = checked.filter((found) => found !== undefined);
    this.#members = remaining.map(({ member }) => member);
    const merged = await runInSlices(
      mergeGroup(
        { refs, symbolicRefs: base.symbolicRefs, objectFormat: base.objectFormat },
        remaining.map(({ member: { request }, ...findings }) => ({ updates: request.updates, atomic: request.atomic, ...findings })),
      ),
    );
    const outbox = merged.pushes.flatMap(({ results }, i) => this.#members[i]?.request.committedEntries?.(results) ?? []);
    // Pushes that undo each other still need a record, or a crash would lose their notifications.
    const notifies = outbox.length > 0 && merged.pushes.some(({ changes }) => changes);
    const isEmpty = merged.isEmpty && !notifies && !this.#members.some(({ isObjectsOnly }) => isObjectsOnly);
    return { base, members: this.#members, refs, merged, outbox, isEmpty };
  }

  #settleMerged({ members, merged }: Plan, generation: Generation): void {
    members.forEach((member, i) => void member.settle(generation, (merged.pushes[i] as MergedGroup["pushes"][number]).results));
  }

  #settleUnknown(base: Generation, error: unknown): void {
    this.#deps.metrics.commits.add(1, { outcome: "unknown" });
    this.#deps.logger.warn("the outcome of a push is unknown", { relativePath: base.path, generation: base.n + 1, error });
    for (const member of this.#members) member.settleAll(base, "unknown", "outcome unknown: fetch and compare before pushing again");
  }

  async #build({ base, members, refs, merged, outbox }: Plan, signal: AbortSignal): Promise<{ record: SlotRecord; stack: RefStack }> {
    // Each slot gets a new transaction id. It distinguishes this record from one that arrives late.
    const transaction = this.#transaction({ kind: "push", outbox });
    const stack = await runInSlices(refs.updateSteps(merged.changes, { areCurrent: true }));
    const upload = (merge: TableMerge) => this.#deps.refTables.upload({ ...base, txid: transaction.txid }, merge, signal);
    const { refTables, inlineRefTable } = await storeRefs(base, stack, this.#options.inlineRefTableBytes, upload, signal);
    const packs = members.flatMap((member, i) => (merged.pushes[i]?.changes || member.isObjectsOnly ? member.packs : []));
    // Computed for each slot, since the winner of a lost race may have created the first branches.
    const choosesHead = !base.headChosen && initialHead(refs) === undefined;
    const head = choosesHead ? initialHead(await runInSlices(refs.updateSteps(changesForHead(merged, members)))) : undefined;
    const draft = successor(base, transaction, {
      refTables,
      inlineRefTable,
      symbolicRefs: merged.symbolicRefs,
      packs: [...base.packs, ...packs],
      head: head ?? base.head,
    });
    return { record: this.#deps.encode(draft), stack };
  }

  #transaction(change: Omit<Transaction["change"], "actor">): Transaction {
    const actors = new Set(this.#members.map(({ request }) => request.actor ?? "").filter((actor) => actor !== ""));
    return {
      txid: randomHex(this.#deps.random, idByteCount),
      writer: this.#options.writer,
      writtenAtMs: this.#deps.clock.now(),
      change: { ...change, actor: [...actors].join(", ").slice(0, 200) },
    };
  }

  /**
   * Fills the slot. If that times out with an unknown outcome, tries to poison the slot with a no-op record, after which the push can no
   * longer land there.
   */
  async #fill(base: Generation, record: SlotRecord, signal: AbortSignal, closing: AbortSignal): Promise<SlotOutcome> {
    const outcome = await fillSlot(this.#deps, record, signal);
    if (outcome.outcome !== "unresolved") return outcome;
    using grace = startDeadline(this.#deps.clock, this.#options.poisonTimeoutMs, closing);
    let poison: SlotRecord;
    try {
      poison = this.#deps.encode(successor(base, this.#transaction({ kind: "no change" })));
    } catch (error) {
      // The record may still land, so the pushes must not be reported as failed.
      return { outcome: "unresolved", error };
    }
    const final = await fillSlot(this.#deps, poison, grace.signal);
    if (final.outcome === "lost" && final.record.txid === record.generation.txid) return { outcome: "won" };
    if (final.outcome === "won" || final.outcome === "lost") return { outcome: "refused", error: commitTimeoutError(base.path) };
    return outcome;
  }
}

/** The changes that may set HEAD. */
function changesForHead({ changes }: MergedGroup, members: readonly PushMember[]): readonly RefUpdate[] {
  const others = new Set(members.flatMap(({ request }) => (request.keepsHead ? request.updates.map(({ ref }) => ref) : [])));
  return changes.filter(({ ref }) => !others.has(ref));
}

/** Defines the metrics of commits, or finds them if they exist. */
export function storageMetrics(metrics: Metrics): StorageMetrics {
  return {
    commits: metrics.counter("gitaly_storage_commits_total", "Generation writes by this node, by outcome (won, unknown, failed).", [
      "outcome",
    ]),
    racesLost: metrics.counter("gitaly_storage_races_lost_total", "Generation writes that lost to a concurrent writer."),
    groupSize: metrics.histogram(
      "gitaly_storage_commit_group_size",
      "Pushes committed by one generation.",
      [],
      [1, 2, 4, 8, 16, 32, 64, 128, 256],
    ),
  };
}

/** Applies pushes to refs, in order. Pure. */
export function* mergeGroup(
  { refs, symbolicRefs, objectFormat }: Omit<RefSnapshot, "head">,
  pushes: readonly UpdatesToMerge[],
): Steps<MergedGroup> {
  const overlay = new RefOverlay(refs, zeroOid(objectFormat), symbolicRefs);
  const merged: MergedGroup["pushes"][number][] = [];
  for (const push of pushes) {
    const { results, applied } = yield* mergeUpdates(overlay, objectFormat, push);
    merged.push({ results, changes: applied > 0 });
  }
  const changes = yield* overlay.changes();
  const isEmpty = changes.length === 0 && overlay.symbolicRefs === symbolicRefs;
  return { pushes: merged, changes, symbolicRefs: overlay.symbolicRefs, isEmpty };
}
