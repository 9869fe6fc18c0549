import { Coalescer } from "../../base/index.ts";
import { inBatches, type StoreDeps } from "../../objectstore/index.ts";
import { isUnreadable } from "../records/damage-error.ts";
import { markersCheckedKey, poolsPrefix } from "../records/keys.ts";
import { missingMarkers, writeMarkers } from "../records/markers.ts";
import type { SlotReadDeps } from "../records/stored-slot.ts";
import { RepositoryScan, type ScannedRepository } from "../scan/repository-scan.ts";

/**
 * Backfills the markers of every repository in the store, once. Earlier versions wrote one marker for a fork, which may be lost, and no
 * tombstones. So no collector may start before this has finished.
 */
export class MarkerCheck {
  readonly #deps: StoreDeps & SlotReadDeps;
  readonly #scans = new Coalescer<void>();
  /** Where an interrupted scan resumes. */
  #continuation: string | undefined;
  #isDone = false;

  constructor(deps: StoreDeps & SlotReadDeps) {
    this.#deps = deps;
  }

  /** Concurrent calls share one scan, and a call after a failure continues it. Errors: `store_unavailable`. */
  async finish(signal: AbortSignal): Promise<void> {
    if (!this.#isDone) await this.#scans.run("", signal, (shared) => this.#scan(shared));
  }

  async #scan(signal: AbortSignal): Promise<void> {
    this.#isDone ||= await this.#hasKey(markersCheckedKey, signal);
    if (this.#isDone) return;
    const scan = new RepositoryScan(this.#deps);
    for await (const { repositories, next } of scan.pagesFrom(this.#continuation, signal)) {
      await inBatches(repositories, (repository) => this.#check(repository, scan, signal));
      this.#continuation = next ?? this.#continuation;
    }
    await this.#deps.store.put(markersCheckedKey, new Uint8Array(), signal);
    this.#isDone = true;
  }

  async #check(repository: ScannedRepository, scan: RepositoryScan, signal: AbortSignal): Promise<void> {
    const newest = await scan.newest(repository, signal).catch(ignoreUnreadable);
    if (!newest) return;
    // The marker of a removed repository lets the collector find the evidence of its end.
    if (newest.state === "deleted" && !(await this.#hasKey(`${poolsPrefix}${newest.poolId}/`, signal))) return;
    await writeMarkers(this.#deps.store, await missingMarkers(newest, this.#deps, signal), newest.path, signal);
  }

  async #hasKey(prefix: string, signal: AbortSignal): Promise<boolean> {
    return (await this.#deps.store.list({ prefix, maxKeys: 1 }, signal)).objects.length > 0;
  }
}

/** The collector of that repository's pool fails on the same record. The other pools need not wait for it. */
function ignoreUnreadable(error: unknown): undefined {
  if (!isUnreadable(error)) throw error;
  return undefined;
}
