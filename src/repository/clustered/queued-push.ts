import { stat } from "node:fs/promises";
import { type CheckedPush, maxBatchedCommands, type RepositoryView, type SmallPush } from "../../git/index.ts";
import { isZeroOid, type RefResult } from "../../refs/index.ts";
import type { Generation } from "../../storage/index.ts";

/** A push that has passed git's checks and its hooks, in a quarantine of its own. */
export interface ApprovedPush extends CheckedPush {
  readonly checkedOn: Generation;
  /** As `CheckedTogether.complete`. */
  readonly staysComplete: boolean;
}

export type BatchedPush = SmallPush | ApprovedPush;

export interface PushSource {
  /** The newest generation that the push is known to come after. */
  readonly generation: Generation;
  readonly actor: string;
  /** See `PublishRequest.prerequisite`. */
  readonly prerequisite?: Promise<unknown> | undefined;
}

/** Merging a larger pack would delay the other pushes of its batch. A completed thin pack is much larger than what its client sent. */
const maxApprovedBytes = 512 * 1024;

export function isApproved(push: BatchedPush): push is ApprovedPush {
  return "checkedOn" in push;
}

/** Whether a push that has passed its hooks may share a batch with others. */
export async function isBatchable({ commands, pack, isPush }: CheckedPush, { refs, head }: RepositoryView): Promise<boolean> {
  if (!pack || commands.length > maxBatchedCommands) return false;
  // Either all pushes of a batch may change HEAD or none, and the first push to a repository should.
  if (isPush === false && (!refs.get(head) || commands.some(({ newOid }) => isZeroOid(newOid)))) return false;
  return (await stat(pack.packFile)).size <= maxApprovedBytes;
}

/** A push that waits for its results. */
export class QueuedPush implements PushSource {
  readonly push: BatchedPush;
  generation: Generation;
  readonly actor: string;
  readonly prerequisite: Promise<unknown> | undefined;
  readonly signal: AbortSignal;
  /** Only pushes with the same key share a batch. */
  readonly queueKey: string;
  /** Whether its last batch has passed the check. Then that batch settles or requeues it. */
  isPublishing = false;
  /** Undefined if the push is to be served alone. */
  readonly results: Promise<readonly RefResult[] | undefined>;
  settle: (results: readonly RefResult[] | undefined) => void = () => {};
  fail: (error: unknown) => void = () => {};

  constructor(push: BatchedPush, { generation, actor, prerequisite }: PushSource, signal: AbortSignal) {
    this.push = push;
    this.generation = generation;
    this.actor = actor;
    this.prerequisite = prerequisite;
    this.signal = signal;
    this.queueKey = `${generation.repoId} ${isApproved(push) ? "approved" : "unchecked"}`;
    this.results = new Promise((resolve, reject) => {
      this.settle = resolve;
      this.fail = reject;
    });
  }
}
