import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import type { LocalPack, RefUpdate } from "../../../src/refs/index.ts";
import {
  ChangeTracker,
  createRepositoryStorage,
  type Generation,
  type PublishRequest,
  type PublishResult,
  type RepositoryStorage,
  type RepositoryStorageDeps,
  type RepositoryStorageOptions,
  trackedStore,
} from "../../../src/storage/index.ts";
import { encodeGeneration, type GenerationDraft } from "../../../src/storage/records/generation-codec.ts";
import { encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { successor } from "../../../src/storage/records/successor.ts";
import type { MemoryObjectStore } from "./memory-object-store.ts";

/** An object id made of one digit. */
export function oid(digit: string): string {
  return digit.repeat(40);
}

/** Parses "main 0 1" to an update of refs/heads/main from 000… to 111…. */
export function refUpdate(text: string): RefUpdate {
  const [ref, before = "", after = ""] = text.split(" ");
  return { ref: `refs/heads/${ref}`, oldOid: oid(before), newOid: oid(after) };
}

/** A node's storage on a store that passed its probe. */
export function provenStorage(
  store: ObjectStore,
  options: Partial<RepositoryStorageOptions> = {},
  deps: Partial<RepositoryStorageDeps> = {},
): RepositoryStorage {
  const storage = createRepositoryStorage(
    { writer: "node-a", ...options },
    { store, clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics, ...deps },
  );
  storage.setHealth({ state: "proven", message: "" });
  return storage;
}

/** The dependencies with which a storage leaves change marks. */
export function withChangeMarks(deps: ConstructorParameters<typeof ChangeTracker>[0]): { store: ObjectStore; changes: ChangeTracker } {
  const changes = new ChangeTracker(deps);
  return { store: trackedStore(deps.store, changes), changes };
}

/** Writes files that stand for a pack and its index. */
export async function localPack(dir: string, name: string): Promise<LocalPack> {
  const pack = { packFile: join(dir, `${name}.pack`), indexFile: join(dir, `${name}.idx`), objectCount: 1 };
  await writeFile(pack.packFile, `pack ${name}`);
  await writeFile(pack.indexFile, `index ${name}`);
  return pack;
}

let txids = 0;

/** Puts another writer's record after `base` straight into its slot. */
export function overtake(store: MemoryObjectStore, base: Generation, change: Partial<GenerationDraft> = {}): Generation {
  const by = { txid: (++txids).toString(16).padStart(32, "0"), writer: "other", writtenAtMs: 0, change: { kind: "push", actor: "" } };
  const { bytes, generation } = encodeGeneration({ ...successor(base, by), ...change }, 1);
  store.objects.set(slotKey(encodeRepositoryPath(base.path), generation.n), { bytes, lastModifiedMs: 0 });
  return generation;
}

/** Publishes updates (see `refUpdate`) on a base. By default, all their objects are connected. */
export function push(
  storage: RepositoryStorage,
  base: Generation,
  updates: readonly string[],
  more: Partial<PublishRequest> & { signal?: AbortSignal } = {},
): Promise<PublishResult> {
  const { signal = neverAborted, ...request } = more;
  return storage.publish(
    { path: base.path, base, updates: updates.map(refUpdate), atomic: false, packs: [], disconnected: async () => [], ...request },
    signal,
  );
}

/** Lists the refs of a generation in the form "main 1". */
export async function refsOf(storage: RepositoryStorage, generation: Generation): Promise<string[]> {
  using held = await storage.refTable(generation, neverAborted);
  return [...held.refs.withPrefix("")].map(({ name, oid: value }) => `${name.slice(11)} ${value[0]}`);
}
