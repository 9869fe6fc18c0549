import type { LRUCache } from "lru-cache";
import { type ByteString, type Clock, type Deadline, startDeadline } from "../../../base/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { isAncestor } from "./merge-base.ts";

/** "forced" if `git push` would need `--force`. */
export type Move = "fast-forward" | "forced";

export interface RefMove {
  readonly name: ByteString;
  readonly oldOid: string;
  readonly newOid: string;
}

interface MoveComparerOptions {
  /** For the log. */
  readonly relativePath: string;
  /** For all comparisons together. */
  readonly timeoutMs: number;
  /** Cached results do not count. Default: unlimited. */
  readonly maxComparisons?: number;
  /** Results by the pair of ids, which alone determines them. Default: none. */
  readonly cache?: LRUCache<string, Move>;
}

/** Tells force-pushes from fast-forwards for one request. It never fails, since operators need it most for a damaged repository. */
export class MoveComparer implements Disposable {
  readonly #options: MoveComparerOptions;
  readonly #logger: Logger;
  readonly #deadline: Deadline;
  #comparisons = 0;

  constructor(options: MoveComparerOptions, deps: { readonly clock: Clock; readonly logger: Logger }, signal: AbortSignal) {
    this.#options = options;
    this.#logger = deps.logger;
    this.#deadline = startDeadline(deps.clock, options.timeoutMs, signal);
  }

  /** Undefined past a limit, if the version lacks the new object, or if git cannot walk the history. */
  async moveIn(version: RepositoryVersion | undefined, ref: RefMove): Promise<Move | undefined> {
    if (ref.name.startsWith("refs/tags/")) return "forced";
    const { cache, maxComparisons = Number.POSITIVE_INFINITY } = this.#options;
    const key = `${ref.oldOid} ${ref.newOid}`;
    const known = cache?.get(key);
    if (known || !version || this.#comparisons >= maxComparisons) return known;
    this.#comparisons++;
    const move = await this.attempt((signal) => compare(version, ref, signal));
    if (move) cache?.set(key, move);
    return move;
  }

  /** Runs a step of a comparison within the timeout. Undefined if it fails. */
  async attempt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    const { signal } = this.#deadline;
    try {
      return signal.aborted ? undefined : await work(signal);
    } catch (error) {
      this.#logger.debug("the old and new value of a ref could not be compared", { relativePath: this.#options.relativePath, error });
      return undefined;
    }
  }

  [Symbol.dispose](): void {
    this.#deadline[Symbol.dispose]();
  }
}

async function compare(version: RepositoryVersion, { oldOid, newOid }: RefMove, signal: AbortSignal): Promise<Move | undefined> {
  const newer = await version.describeObject(newOid, {}, signal);
  if (!newer) return undefined;
  // An ancestor of a commit that is there cannot have been pruned.
  const older = await version.describeObject(oldOid, {}, signal);
  const areCommits = older?.type === "commit" && newer.type === "commit";
  return areCommits && (await isAncestor(version, { older: oldOid, newer: newOid }, signal)) ? "fast-forward" : "forced";
}
