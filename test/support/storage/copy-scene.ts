import { randomBytes } from "node:crypto";
import { type Clock, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { copyBetweenStores } from "../../../src/storage/copy/copy-between-stores.ts";
import { claimStore, digestOfBytes, type Generation, LfsObjects, lfsObjectKey } from "../../../src/storage/index.ts";
import { artifactKey, artifactName } from "../../../src/storage/records/keys.ts";
import { MemoryObjectStore, type MemoryObjectStoreOptions } from "./memory-object-store.ts";
import { overtake, provenStorage } from "./scratch-storage.ts";

type Intercept = NonNullable<MemoryObjectStoreOptions["intercept"]>;

const hourMs = 3_600_000;

/** A source and a target in memory. Their clock advances only when the copy sleeps, and by an hour before each pass. */
export class CopyScene {
  nowMs = 1000 * hourMs;
  /** What nodes and tests use: their requests are not intercepted. */
  readonly source = this.newStore();
  readonly target = this.newStore();
  readonly storage = provenStorage(this.source);
  /** Called when the copy begins to sleep. */
  onSleep: ((delayMs: number) => unknown) | undefined;
  readonly clock: Clock = {
    now: () => this.nowMs,
    monotonic: () => this.nowMs,
    timer: (delayMs, callback) => systemClock.timer(delayMs, callback),
    sleep: async (delayMs) => {
      await this.onSleep?.(delayMs);
      this.nowMs += delayMs;
    },
  };

  static async create(): Promise<CopyScene> {
    const scene = new CopyScene();
    await scene.startNode(scene.source);
    return scene;
  }

  newStore(intercept?: Intercept, objects?: MemoryObjectStore["objects"]): MemoryObjectStore {
    return new MemoryObjectStore({ now: () => this.nowMs, ...(intercept && { intercept }) }, objects);
  }

  /** What a node does with its store when it starts. */
  startNode(store: ObjectStore = this.target) {
    return claimStore(this.depsOn(store), neverAborted);
  }

  depsOn(store: ObjectStore) {
    return { store, clock: systemClock, random: systemRandom };
  }

  /** Runs one pass. Returns its counts, the damage that it reported, and its requests. */
  async copy(how: { move?: boolean; from?: MemoryObjectStore; to?: MemoryObjectStore; onSource?: Intercept; onTarget?: Intercept } = {}) {
    this.nowMs += hourMs;
    const source = this.newStore(how.onSource, (how.from ?? this.source).objects);
    const target = this.newStore(how.onTarget, (how.to ?? this.target).objects);
    const damage: string[] = [];
    const observer = { onProgress: () => {}, onDamaged: (key: string, problem: string) => void damage.push(`${key}: ${problem}`) };
    const counts = await copyBetweenStores(
      { ...observer, move: how.move },
      { source, target, clock: this.clock, random: systemRandom },
      neverAborted,
    );
    return { ...counts, damage, sourceRequests: source.requests, targetRequests: target.requests };
  }

  /** A repository with one pack. */
  async create(path: string): Promise<Generation> {
    return this.repack(await this.storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted));
  }

  /** Writes the generation after `base`, with one new pack in place of its packs. */
  repack(base: Generation, sizeBytes = 20): Generation {
    const upload = (ext: "pack" | "idx") => {
      const bytes = randomBytes(sizeBytes);
      const name = artifactName({ ...base, txid: randomBytes(16).toString("hex"), sha256: digestOfBytes(bytes), ext });
      this.put(artifactKey(base.poolId, name), bytes);
      return { name, sizeBytes };
    };
    return overtake(this.source, base, { packs: [{ pack: upload("pack"), index: upload("idx"), objectCount: 1 }] });
  }

  /** Returns the key of the new LFS object. */
  async addLfsObject(generation: Generation, content: string): Promise<string> {
    const oid = digestOfBytes(Buffer.from(content));
    this.put(lfsObjectKey(generation, oid), content);
    await new LfsObjects(this.depsOn(this.source)).accept(generation, oid, neverAborted);
    return lfsObjectKey(generation, oid);
  }

  put(key: string, content: string | Uint8Array, store = this.source): void {
    store.objects.set(key, { bytes: Buffer.from(content), lastModifiedMs: this.nowMs });
  }
}

/** The digests of a store's objects by key, without those that differ between a store and its copy. */
export function contentOf({ objects }: MemoryObjectStore): Record<string, string> {
  const shared = [...objects].filter(([key]) => !/^(cluster-id$|copy\/)/.test(key));
  return Object.fromEntries(shared.map(([key, { bytes }]) => [key, digestOfBytes(bytes)]));
}

/** The key of a generation's first packfile. */
export function packKey({ poolId, packs }: Generation): string {
  return artifactKey(poolId, packs[0]?.pack.name ?? "");
}

/** Intercepts the first request that `matches`, and runs `action` before it. */
export function before(matches: (op: string, key: string) => boolean, action: () => unknown): Intercept {
  let hasRun = false;
  return async (op, key) => {
    if (hasRun || !matches(op, key)) return undefined;
    hasRun = true;
    await action();
    return undefined;
  };
}
