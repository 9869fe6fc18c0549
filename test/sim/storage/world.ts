import { CodedError, type Random, sharedAbortController } from "../../../src/base/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import type { LocalPack } from "../../../src/refs/index.ts";
import {
  defaultManagedStoreOptions,
  type Generation,
  newestRecordFormat,
  type ProbedRepositoryStorage,
} from "../../../src/storage/index.ts";
import { ManagedStore } from "../../../src/storage/managed/managed-store.ts";
import { MemoryObjectStore } from "../../support/memory-object-store.ts";
import { provenStorage } from "../../support/scratch-storage.ts";
import { simRandom } from "../../support/sim-random.ts";
import { Coverage } from "./coverage.ts";
import { Ledger } from "./ledger.ts";
import { formatPack, type Objects } from "./objects.ts";
import type { Plan } from "./plan.ts";
import type { Push } from "./push-book.ts";
import { Schedule, type SimProcess } from "./schedule.ts";
import { SimStore, type StoreFaults } from "./sim-store.ts";
import { VirtualFiles } from "./virtual-files.ts";

export const hourMs = 3_600_000;

export interface SimNode {
  readonly process: SimProcess;
  readonly storage: ProbedRepositoryStorage;
}

/** One history: nodes with the real storage code over one store, and what the test knows about them. */
export class World {
  readonly plan: Plan;
  readonly random: Random;
  readonly schedule: Schedule;
  readonly ledger: Ledger;
  readonly files = new VirtualFiles();
  readonly coverage = new Coverage();
  readonly pushes: Push[] = [];
  /** How attempts to begin, restore or end a repository were answered, by the name in the record. */
  readonly answers = new Map<string, "open" | "failed" | Generation>();
  /** Never aborted. Each history has its own, since calls of crashed nodes listen to it for ever. */
  readonly signal: AbortSignal = sharedAbortController().signal;
  readonly faults: StoreFaults = { failure: 0, delay: 0, silence: false };
  readonly objects: MemoryObjectStore["objects"] = new MemoryObjectStore().objects;
  readonly keepMs: number;
  /** The key of the marker or end mark that the store has lost. */
  lostMarker: string | undefined;
  /** Lines of the trace, if somebody wants to read it. */
  readonly lines: string[] | undefined;
  /** What the codes of the nodes draw from. */
  readonly #nodeRandom: Random;
  readonly #processes: SimProcess[] = [];
  #names = 0;
  #objects = 0;

  constructor(seed: number, plan: Plan, random: Random, traced: boolean) {
    this.plan = plan;
    this.random = random;
    this.schedule = new Schedule(random);
    this.#nodeRandom = simRandom(seed + 0x5eed);
    this.keepMs = plan.timeless ? -hourMs : 24 * hourMs;
    this.lines = traced ? [] : undefined;
    this.ledger = new Ledger({ has: (key) => this.objects.has(key), nowMs: () => this.schedule.nowMs, keepMs: this.keepMs });
    this.files.mount();
  }

  newName(kind: string): string {
    return `${kind}${++this.#names}`;
  }

  newObject(): number {
    return ++this.#objects;
  }

  readonly trace = (line: () => string): void => {
    this.lines?.push(`${String(this.schedule.steps).padStart(5)} ${line()}`);
  };

  startNode(): SimNode {
    const { schedule, plan, files, ledger, coverage, faults, trace } = this;
    const process: SimProcess = { name: this.newName("node"), state: "running" };
    this.#processes.push(process);
    const random = this.#nodeRandom;
    const clock = schedule.clock(process, this.random.int(3) * 40 * hourMs);
    const slowness = [0, 1, 1, 6][this.random.int(4)] as number;
    const driver = new SimStore(process, slowness, this.objects, { schedule, random: this.random, ledger, files, faults, coverage, trace });
    const store = plan.managed ? new ManagedStore(driver, defaultManagedStoreOptions, { clock, random, metrics: noMetrics }) : driver;
    const always = -hourMs;
    const options = {
      writer: process.name,
      maxGroupSize: 1 + this.random.int(4),
      inlineRefTableBytes: this.random.int(2) === 0 ? 150 : 16_384,
      // With room for one repository, a node forgets what it knew when it reads another one.
      knownGenerations: this.random.int(4) === 0 ? 1 : 8,
      keepMs: this.keepMs,
      ...(plan.timeless ? { pendingMs: always, epochMs: always } : {}),
    };
    const storage = provenStorage(store, options, {
      ...{ clock, random, logger: silentLogger, metrics: noMetrics },
      // Nodes of an older version come and go.
      sharedRecordFormat: () => (plan.hasOldNodes ? 2 + random.int(2) : newestRecordFormat),
    });
    return { process, storage };
  }

  stopAll(): void {
    for (const process of this.#processes) process.state = "crashed";
  }

  /** Writes a pack with these objects to the local disk of whoever asks. */
  localPack(objects: Objects): LocalPack {
    const name = this.newName("pack");
    return { packFile: this.files.write(formatPack(objects)), indexFile: this.files.write(`index of ${name}`), objectCount: objects.size };
  }

  /** Checks that a generation which the storage returned is in the store. */
  confirm(generation: Generation): void {
    const { path, n, digest } = generation;
    if (this.ledger.entry(generation)?.generation.digest !== digest)
      this.ledger.break(`${path}: generation ${n} was returned and is not in the store`);
  }

  /**
   * Runs a call of the storage and notes how it ended. Undefined after an error. Every error must be one that callers are told to expect:
   * `codes`, or those that any call may have.
   */
  async attempt<T>(name: string, codes: readonly string[], call: () => Promise<T>): Promise<{ value: T } | { code: string }> {
    this.trace(() => `${name} begins`);
    try {
      const value = await call();
      this.coverage.add(`${name.replace(/ .*/, "")}: done`);
      this.trace(() => `${name} is done`);
      return { value };
    } catch (error) {
      const code = CodedError.is(error) ? error.code : "none";
      const expected = ["store_unavailable", "node_unavailable", "cancelled", ...codes];
      if (!expected.includes(code))
        this.ledger.break(`${name} failed with ${code}: ${error instanceof Error ? error.stack : String(error)}`);
      this.coverage.add(`${name.replace(/ .*/, "")}: ${code}`);
      this.trace(() => `${name} fails with ${code}: ${error instanceof Error ? error.message : ""}`);
      return { code };
    }
  }
}
