import type { Clock, Random } from "../../../src/base/index.ts";
import { defaultManagedStoreOptions, type ObjectStore } from "../../../src/objectstore/index.ts";
import { ManagedStore } from "../../../src/objectstore/managed/managed-store.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { type ChangeTracker, newestRecordFormat } from "../../../src/storage/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { provenStorage, withChangeMarks } from "../../support/storage/scratch-storage.ts";
import type { Plan } from "./plan.ts";
import { hourMs, Scene, type SimNode } from "./scene.ts";
import { Schedule, type SimProcess } from "./schedule.ts";
import { SimStore } from "./sim-store.ts";

/** Nodes with the real storage code and nothing else, over one store. */
export class World extends Scene {
  override readonly schedule: Schedule;
  /** What the codes of the nodes draw from. */
  readonly #nodeRandom: Random;
  readonly #trackers: ChangeTracker[] = [];
  readonly #processes: SimProcess[] = [];

  constructor(seed: number, plan: Plan, random: Random, traced: boolean) {
    const schedule = new Schedule(random);
    super(plan, { random, schedule, objects: new Map() }, traced);
    this.schedule = schedule;
    this.#nodeRandom = simRandom(seed + 0x5eed);
  }

  startNode(): SimNode & { readonly store: ObjectStore; readonly clock: Clock } {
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
    const tracked = withChangeMarks({ store, clock, random, logger: silentLogger });
    this.#trackers.push(tracked.changes);
    const storage = provenStorage(tracked.store, options, {
      ...tracked,
      ...{ clock, random, logger: silentLogger, metrics: noMetrics },
      // Nodes of an older version come and go.
      sharedRecordFormat: () => (plan.hasOldNodes ? 2 + random.int(2) : newestRecordFormat),
    });
    return { process, storage, store, clock };
  }

  /** The pools whose change mark a node was still sending when it stopped. */
  get unconfirmedPools(): ReadonlySet<string> {
    return new Set(this.#trackers.flatMap(({ unconfirmedPools }) => [...unconfirmedPools]));
  }

  stopAll(): void {
    for (const process of this.#processes) process.state = "crashed";
  }
}
