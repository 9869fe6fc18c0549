import type { GraphChecks } from "../../../src/repository/clustered/compaction/graph-checks.ts";
import { storedVersion } from "../../../src/repository/clustered/compaction/stored-version.ts";
import type { RepositoryHousekeeping, StoredVersion } from "../../../src/repository/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import type { Scene } from "../storage/scene.ts";

const noGraphs = { isUnverified: () => false, hasNoCommits: () => true } as unknown as GraphChecks;
const versionOf = (generation: Generation) => storedVersion(generation, noGraphs);

/** Does for the real compactor what git does on a real node. The simulated packs are too small for anything but merges. */
export class SimHousekeeping implements RepositoryHousekeeping {
  readonly #scene: Scene;
  readonly #storage: RepositoryStorage;
  #listener: ((version: StoredVersion) => void) | undefined;

  constructor(scene: Scene, storage: RepositoryStorage) {
    this.#scene = scene;
    this.#storage = storage;
  }

  /** A call has read or written this generation. */
  used(generation: Generation): void {
    this.#listener?.(versionOf(generation));
  }

  onUse(listener: (version: StoredVersion) => void): Disposable {
    this.#listener = listener;
    return { [Symbol.dispose]: () => {} };
  }

  async look(path: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const newest = await this.#storage.newest(path, signal);
    return newest && versionOf(newest);
  }

  async mergePacks(path: string, packIds: readonly string[], signal: AbortSignal): Promise<StoredVersion | undefined> {
    const base = await this.#storage.newest(path, signal);
    const entry = base && this.#scene.ledger.entry(base);
    const replaced = base?.packs.filter(({ pack }) => packIds.includes(pack.name)) ?? [];
    if (!entry || replaced.length < 2) return undefined;
    const objects = new Map(replaced.flatMap((pack) => [...(entry.packs[base.packs.indexOf(pack)] ?? [])]));
    const merged = await this.#storage.replacePacks({ base, replaced, packs: [this.#scene.localPack(objects)], prunes: false }, signal);
    return merged && versionOf(merged);
  }

  async repack(path: string, _options: unknown, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const version = await this.look(path, signal);
    return version && { ...version, isRepackPostponed: true };
  }

  updateCommitGraph(path: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    return this.repack(path, undefined, signal);
  }

  async prune(): Promise<void> {
    throw new Error("the compactor does not prune");
  }

  mergeRefTables(path: string, signal: AbortSignal): Promise<boolean> {
    return this.#storage.mergeRefTables(path, signal);
  }
}
