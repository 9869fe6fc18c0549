import { type Clock, neverAborted } from "../../../src/base/index.ts";
import { GarbageSweep, type GarbageSweepDeps } from "../../../src/maintenance/collection/garbage-sweep.ts";
import type { ListRequest } from "../../../src/objectstore/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { type Generation, SweepMarks } from "../../../src/storage/index.ts";
import { IndexedObjects } from "../../sim/cluster/indexed-objects.ts";
import { settle } from "../base/settle.ts";
import { simRandom } from "../base/sim-random.ts";
import { sleepOnTimer } from "../base/sleep-on-timer.ts";
import { MemoryObjectStore, type MemoryObjectStoreOptions } from "../storage/memory-object-store.ts";
import { provenStorage, push, withChangeMarks } from "../storage/scratch-storage.ts";

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

/** A store in memory, and nodes with the real storage, change marks and sweep. Time passes only in `pass`, and no timer fires. */
export class SweepScene {
  readonly objects = new IndexedObjects();
  /** The requests of all nodes. */
  readonly requests: { readonly op: string; readonly key: string }[] = [];
  readonly clock: Clock = {
    now: () => this.#nowMs,
    monotonic: () => this.#nowMs,
    timer: () => ({ [Symbol.dispose]: () => {} }),
    sleep: (ms, signal) => sleepOnTimer(this.clock, ms, signal),
  };
  readonly parts = { clock: this.clock, random: simRandom(1), logger: silentLogger };
  intercept: MemoryObjectStoreOptions["intercept"];
  #nowMs = 20_000 * dayMs;

  pass(ms: number): void {
    this.#nowMs += ms;
  }

  keys(prefix: string): string[] {
    return [...this.objects.keys()].filter((key) => key.startsWith(prefix));
  }

  openStore(): MemoryObjectStore {
    const intercept: MemoryObjectStoreOptions["intercept"] = (op, key) => {
      this.requests.push({ op, key });
      return this.intercept?.(op, key);
    };
    const options = { now: this.clock.now, intercept };
    const list = (request: ListRequest, signal: AbortSignal) =>
      new MemoryObjectStore(options, this.objects.candidates(request.prefix)).list(request, signal);
    return Object.assign(new MemoryObjectStore(options, this.objects), { list });
  }

  /** A new process with the default intervals. */
  startNode(more: Partial<GarbageSweepDeps> = {}) {
    const parts = { ...this.parts, metrics: createMetrics(), store: this.openStore() };
    const tracked = withChangeMarks(parts);
    const storage = provenStorage(tracked.store, { keepMs: 7 * dayMs }, { ...parts, ...tracked });
    const deps = { ...parts, storage, marks: new SweepMarks(parts), isMine: () => true, areMarksComplete: () => true, ...more };
    const sweep = new GarbageSweep({ intervalMs: dayMs, fullPassIntervalMs: 30 * dayMs }, deps);
    return {
      ...{ ...parts, ...tracked, storage, sweep },
      /** Creates a repository with one branch. */
      create: async (path: string): Promise<Generation> => {
        const empty = await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
        return (await push(storage, empty, ["main 0 1"])).generation;
      },
      sweepDaily: async (days: number): Promise<void> => {
        for (let day = 0; day < days; day++) {
          await settle();
          this.pass(dayMs);
          await sweep.sweep(neverAborted);
        }
      },
    };
  }
}
