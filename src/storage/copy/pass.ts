import { type Clock, CodedError, type Random } from "../../base/index.ts";
import type { StorePair } from "./listing.ts";

/** What a pass has done so far. */
export interface CopyCounts {
  /** Repository names and pools in the source when the pass began. */
  folders: number;
  foldersDone: number;
  copied: number;
  copiedBytes: number;
  deleted: number;
  /** Objects of the source that are damaged or lost. */
  damaged: number;
}

export interface CopyObserver {
  /** Called whenever a count changes. */
  readonly onProgress: (counts: Readonly<CopyCounts>) => void;
  /** Called for each object of the source that is damaged or lost. */
  readonly onDamaged: (key: string, problem: string) => void;
}

export interface CopyDeps extends StorePair {
  readonly clock: Clock;
  readonly random: Random;
}

export interface PassOptions extends CopyObserver {
  /** An object that the source changed before this time needs no comparison if the target has it with the same size. */
  readonly currentAtMs: number;
  /** No later than the start of this pass, on the source's clock. */
  readonly startedAtMs: number;
  /** Whether an earlier pass may have left a newest record without its files. */
  readonly checksNewest: boolean;
  readonly tempDir: string;
  /** Whether no later pass has taken the target over. */
  readonly isCurrent: (signal: AbortSignal) => Promise<boolean>;
}

const ownershipIntervalMs = 1000;
/** Beyond this many damaged objects, one may be counted twice. */
const maxRememberedKeys = 10_000;

/** One run of a copy: its stores, its counts, and its right to write. */
export class Pass {
  readonly counts: CopyCounts = { folders: 0, foldersDone: 0, copied: 0, copiedBytes: 0, deleted: 0, damaged: 0 };
  readonly options: PassOptions;
  readonly deps: CopyDeps;
  readonly #damagedKeys = new Set<string>();
  #ownedAtMs: number;

  constructor(options: PassOptions, deps: CopyDeps) {
    this.options = options;
    this.deps = deps;
    this.#ownedAtMs = deps.clock.monotonic();
  }

  count(added: Partial<CopyCounts>): void {
    for (const [name, amount] of Object.entries(added)) this.counts[name as keyof CopyCounts] += amount;
    this.options.onProgress(this.counts);
  }

  reportDamage(key: string, problem: string): void {
    if (this.#damagedKeys.has(key)) return;
    if (this.#damagedKeys.size < maxRememberedKeys) this.#damagedKeys.add(key);
    this.options.onDamaged(key, problem);
    this.count({ damaged: 1 });
  }

  /** Call this before each write. Errors: `conflict` if a later pass has taken the target over. */
  async checkOwnership(signal: AbortSignal): Promise<void> {
    const nowMs = this.deps.clock.monotonic();
    if (nowMs - this.#ownedAtMs < ownershipIntervalMs) return;
    if (!(await this.options.isCurrent(signal))) throw takenOver();
    this.#ownedAtMs = nowMs;
  }
}

export function takenOver(): CodedError {
  return new CodedError("conflict", "another gitaly store copy, or a node, has taken over the target");
}
