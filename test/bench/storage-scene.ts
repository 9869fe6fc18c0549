import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { neverAborted } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { fileOfKey } from "../../src/objectstore/filesystem/layout.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";
import { type GitalyProcess, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { provenStorage } from "../support/storage/scratch-storage.ts";

export const named = (relativePath: string) => ({ storageName: "default", relativePath });

/** A node on a directory store, and a directory for its clients. */
export interface Scene extends AsyncDisposable {
  readonly root: string;
  readonly source: string;
  readonly client: GitalyClient;
  url(path: string): string;
  storedBytes(): number;
  residentMb(): number;
  peakResidentMb(): number;
  /** Resolves when the node's catalog has every repository of the store. */
  catalogFilled(): Promise<void>;
  /** Resolves when no compaction is running or queued. */
  compacted(): Promise<void>;
  /** Stops the node and resolves when it serves again. */
  restart(): Promise<void>;
}

export interface SceneOptions {
  /** Called before the node starts, with the directory of the store and the path of `Scene.source`. */
  readonly prepare?: (store: string, source: string) => Promise<void>;
  /** The node's environment, given `Scene.root`. */
  readonly env?: (root: string) => Readonly<Record<string, string>>;
}

/** A node on a directory store that has `repositories` already. */
export async function startScene(repositories = 0, { prepare, env }: SceneOptions = {}): Promise<Scene> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const [store, source] = [join(root, "objects"), join(root, "source")];
  mkdirSync(store, { mode: 0o700 });
  await fillStore(store, repositories);
  await prepare?.(store, source);
  const listeners = await reserveListeners();
  const start = () => startGitaly(join(root, "node"), ["--object-storage", pathToFileURL(store).href, ...listeners], env?.(root));
  let node: GitalyProcess = start();
  const facts = await node.ready();
  const client = new GitalyClient({ addresses: [`http://${facts.grpc}`] });
  const memoryMb = (field: string) =>
    Number(new RegExp(`${field}:\\s+(\\d+)`).exec(readFileSync(`/proc/${node.child.pid}/status`, "latin1"))?.[1]) / 1000;
  const metrics = async () => await (await fetch(`http://${facts.http}/metrics`)).text();
  return {
    root,
    source,
    client,
    url: (path) => `http://${facts.http}/${path}`,
    storedBytes: () => sizeOf(store),
    residentMb: () => memoryMb("VmRSS"),
    peakResidentMb: () => memoryMb("VmHWM"),
    catalogFilled: async () => {
      // A gauge without a number means that no comparison with the store has ended yet.
      while (!/^gitaly_cluster_catalog_reconcile_age_seconds \d/m.test(await metrics())) await delay(200);
    },
    compacted: async () => {
      while (/^gitaly_maintenance_compactions_(?:running|waiting) [1-9]/m.test(await metrics())) await delay(200);
    },
    restart: async () => {
      await node.stop();
      node = start();
      await node.ready();
    },
    [Symbol.asyncDispose]: async () => {
      await client.close();
      await node[Symbol.asyncDispose]();
      rmSync(store, { recursive: true });
      await removeDataDirs(root);
    },
  };
}

/** Lets the storage create repositories in memory, and writes them to the directory without waiting for the disk each time. */
async function fillStore(dir: string, count: number): Promise<void> {
  // A store in memory looks at all its keys for each request, so it holds only some of the repositories.
  for (let from = 0; from < count; from += 200) {
    const memory = new MemoryObjectStore({ now: Date.now });
    await using storage = provenStorage(memory);
    for (let i = from; i < Math.min(count, from + 200); i++) {
      await storage.create(`group${i % 1000}/repository${i}.git`, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
    }
    for (const [key, { bytes }] of memory.objects) {
      const file = fileOfKey(dir, key);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytes);
    }
  }
}

function sizeOf(dir: string): number {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
}
