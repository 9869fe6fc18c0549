import { stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { abortable, CodedError, sharedAbortController } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import type { DiskSpace, NodeCheck } from "../grpc/services/index.ts";
import type { Gauge, Metrics } from "../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";

export interface DiskWatchOptions {
  /** The directories whose disks are watched, by their names in metrics. */
  readonly dirs: ReadonlyMap<string, string>;
  /** The cache's directory. Cached data counts as free space on its disk. */
  readonly cacheDir: string;
}

export interface DiskWatchDeps extends TaskDeps {
  readonly metrics: Metrics;
  /** Bytes that the cache can free. */
  readonly cacheBytes: () => number;
}

const intervalMs = 30_000;
/** File systems refuse writes before the last block is used. */
const fullBelowBytes = 1024 ** 2;
const nearlyFullBelow = 0.05;

/** The disks that a node with this configuration writes to. */
export function disksOf(config: Pick<Config, "cache" | "objectStorage" | "storages">, dataDir: string): DiskWatchOptions {
  const { url } = config.objectStorage;
  const cacheDir = config.cache.dir ?? join(dataDir, "cache");
  const dirs = new Map([["data", dataDir]]);
  for (const { name, path } of config.storages) dirs.set(`storage ${name}`, path);
  if (config.storages.length === 0 && config.cache.dir !== undefined) dirs.set("cache", cacheDir);
  if (config.storages.length === 0 && url?.startsWith("file:")) dirs.set("store", fileURLToPath(url));
  return { dirs, cacheDir };
}

/** Measures the free space of the node's disks in the background: a hung disk must not delay a metrics scrape. */
export class DiskWatch implements AsyncDisposable {
  readonly #options: DiskWatchOptions;
  readonly #deps: DiskWatchDeps;
  readonly #free: Gauge;
  readonly #size: Gauge;
  readonly #stop = sharedAbortController();
  readonly #last = new Map<string, DiskSpace>();
  readonly #withoutInodes = new Set<string>();
  readonly #stopped: readonly Promise<void>[];

  constructor(options: DiskWatchOptions, deps: DiskWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#free = deps.metrics.gauge("gitaly_disk_room_bytes", "Free bytes on a disk, including what the cache can evict there", ["disk"]);
    this.#size = deps.metrics.gauge("gitaly_disk_size_bytes", "Size of a disk", ["disk"]);
    // One task per disk, so that a hung disk does not block the others.
    this.#stopped = [...options.dirs].map(([disk, dir]) => {
      const work = (signal: AbortSignal) => abortable(this.#measure(disk, dir), signal);
      const failureLog = { message: "the free space on a disk is unknown" };
      return new PeriodicTask({ name: `disk_check:${disk.replace(" ", ":")}`, intervalMs, firstDelayMs: 0, work, failureLog }, deps).run(
        this.#stop.signal,
      );
    });
  }

  /** The disks whose last measurement succeeded. */
  get disks(): readonly DiskSpace[] {
    return [...this.#last.values()];
  }

  /** The line of `gitaly status` about disks; empty while all have room. */
  get checks(): readonly NodeCheck[] {
    // Some virtual file systems report no size.
    const disks = this.disks.filter(({ sizeBytes }) => sizeBytes > 0);
    const full = disks.filter(({ name, roomBytes }) => roomBytes < fullBelowBytes || this.#withoutInodes.has(name));
    const describe = ({ name }: DiskSpace) => `${name} (${this.#options.dirs.get(name)})`;
    if (full.length > 0) return [{ name: "disks", ok: false, message: `no space or no inodes left: ${full.map(describe).join(", ")}` }];
    const low = disks.filter(({ roomBytes, sizeBytes }) => roomBytes < sizeBytes * nearlyFullBelow);
    const message = `less than ${nearlyFullBelow * 100} % free: ${low.map(describe).join(", ")}`;
    return low.length === 0 ? [] : [{ name: "disks", ok: true, note: true, message }];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("cancelled", "the disks are no longer watched"));
    await Promise.all(this.#stopped);
  }

  async #measure(disk: string, dir: string): Promise<void> {
    const { cacheBytes } = this.#deps;
    try {
      const { bavail, blocks, bsize, files, ffree } = await statfs(dir);
      const [own, cache] = await Promise.all([stat(dir), stat(this.#options.cacheDir).catch(() => undefined)]);
      const roomBytes = bavail * bsize + (own.dev === cache?.dev ? cacheBytes() : 0);
      const sizeBytes = blocks * bsize;
      this.#free.set(roomBytes, { disk });
      this.#size.set(sizeBytes, { disk });
      if (files > 0 && ffree === 0) this.#withoutInodes.add(disk);
      else this.#withoutInodes.delete(disk);
      this.#last.set(disk, { name: disk, roomBytes, sizeBytes });
    } catch (error) {
      this.#last.delete(disk);
      throw error;
    }
  }
}
