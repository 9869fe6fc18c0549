import { findObject, inBatches, readStoreTime, type StoreDeps } from "../../objectstore/index.ts";
import type { Artifact } from "../records/generation.ts";
import { artifactKey } from "../records/keys.ts";
import { type CollectOptions, type CollectResult, PoolCollector, type SweepResult } from "./collect-pool.ts";
import { MarkerCheck } from "./marker-check.ts";
import type { CollectDeps, CollectRequest } from "./pool-members.ts";

/** Collects the pools of a store, once its markers have been checked. Errors: those of `PoolCollector`. */
export class StoreCollector {
  readonly #options: CollectOptions;
  readonly #deps: Omit<CollectDeps, "storeTime">;
  readonly #markerCheck: MarkerCheck;

  constructor(options: CollectOptions, deps: Omit<CollectDeps, "storeTime">) {
    this.#options = options;
    this.#deps = deps;
    this.#markerCheck = new MarkerCheck(deps);
  }

  async collect(poolId: string, { atOnce, purgedPath }: CollectRequest, signal: AbortSignal): Promise<CollectResult> {
    await this.#markerCheck.finish(signal);
    const deps = { ...this.#deps, storeTime: await readStoreTime(this.#deps, signal) };
    const options = { ...this.#options, purgedPath, ...(atOnce ? { epochMs: 0 } : {}) };
    const run = () => new PoolCollector(poolId, options, deps).run(signal);
    let collected = await run();
    // Two epoch bumps fence every push that could still commit its uploads.
    for (let retry = 0; atOnce && collected.heldBack > 0 && retry < 2; retry++) {
      const more = await run();
      collected = { ...more, deleted: collected.deleted + more.deleted, deletedBytes: collected.deletedBytes + more.deletedBytes };
    }
    const { deleted, deletedBytes, heldBack, unaccounted } = collected;
    return { deleted, deletedBytes, heldBack, unaccounted };
  }

  async sweep(poolId: string, storeTime: () => number, signal: AbortSignal): Promise<SweepResult> {
    await this.#markerCheck.finish(signal);
    return await new PoolCollector(poolId, this.#options, { ...this.#deps, storeTime }).run(signal);
  }
}

/** The artifacts that are younger than `ageMs`, by the store's clock. */
export async function recentArtifacts(
  poolId: string,
  artifacts: readonly Artifact[],
  ageMs: number,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<readonly Artifact[]> {
  const storeTime = await readStoreTime(deps, signal);
  const old = new Set<Artifact>();
  await inBatches(artifacts, async (artifact) => {
    const found = await findObject(deps.store, artifactKey(poolId, artifact.name), signal);
    if (found && found.lastModifiedMs + ageMs <= storeTime()) old.add(artifact);
  });
  return artifacts.filter((artifact) => !old.has(artifact));
}
