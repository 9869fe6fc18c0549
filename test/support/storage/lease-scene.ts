import { neverAborted } from "../../../src/base/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import {
  type Generation,
  ReadLeases,
  type Recall,
  type RepositoryStorage,
  type RepositoryStorageOptions,
} from "../../../src/storage/index.ts";
import { SimClock } from "../base/sim-clock.ts";
import { simRandom } from "../base/sim-random.ts";
import { SimProcess } from "../gossip/sim-process.ts";
import { type MemoryFault, MemoryObjectStore } from "./memory-object-store.ts";
import { provenStorage, push } from "./scratch-storage.ts";

export interface LeaseNode {
  readonly clock: SimProcess;
  readonly store: MemoryObjectStore;
  readonly leases: ReadLeases;
  readonly storage: RepositoryStorage;
  readonly metrics: ReturnType<typeof createMetrics>;
  isOwner: boolean;
  /** What becomes of the recalls that other nodes send to it. */
  recalls: "confirmed" | "refused" | "lost";
  /** Runs before each of its requests to the store. */
  intercept: (op: string, key: string) => Promise<MemoryFault | undefined> | MemoryFault | undefined;
}

interface NodeOptions extends Partial<RepositoryStorageOptions> {
  readonly holdsLease?: boolean;
  readonly maxGrants?: number;
  readonly sharedFormat?: number;
}

/** Storages with read leases over one store in memory, on virtual time. */
export class LeaseScene {
  readonly clock = new SimClock();
  readonly objects: MemoryObjectStore["objects"] = new Map();
  readonly #nodes: LeaseNode[] = [];
  #pushes = 0;

  start({ holdsLease = true, maxGrants = 100, sharedFormat, ...options }: NodeOptions = {}): LeaseNode {
    const random = simRandom(this.#nodes.length + 1);
    const clock = new SimProcess(this.clock, random);
    const store = new MemoryObjectStore({ intercept: (op, key) => node.intercept(op, key) }, this.objects);
    const metrics = createMetrics();
    const peers = {
      recall: (recall: Recall, signal: AbortSignal) => this.#recall(recall, signal),
      leasesOfOwners: () => this.#nodes.flatMap(({ isOwner, leases: { lease } }) => (isOwner && lease ? [lease.id] : [])),
      leases: () => this.#nodes.flatMap(({ leases: { lease } }) => lease ?? []),
    };
    const leases = new ReadLeases({ holdsLease, maxGrants }, { store, clock, random, logger: silentLogger, metrics, peers });
    const storage = provenStorage(store, options, {
      clock,
      random,
      leases,
      ...(sharedFormat && { sharedRecordFormat: () => sharedFormat }),
    });
    const node: LeaseNode = { clock, store, leases, storage, metrics, isOwner: true, recalls: "confirmed", intercept: () => undefined };
    this.#nodes.push(node);
    return node;
  }

  create({ storage }: LeaseNode, path = "a"): Promise<Generation> {
    return this.run(storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted));
  }

  /** Pushes a new branch. */
  async push({ storage }: LeaseNode, base: Generation): Promise<Generation> {
    return (await this.run(push(storage, base, [`b${++this.#pushes} 0 1`]))).generation;
  }

  /** Runs virtual time until `work` ends, and lets what it began in the background run as far as it can. */
  async run<T>(work: Promise<T>): Promise<T> {
    const result = await this.clock.until(work);
    await this.clock.advance(0);
    return result;
  }

  /** Reads as a client does. Returns the generation's number, and whether it came from memory. */
  async read({ storage }: LeaseNode, path = "a"): Promise<string> {
    const leased = storage.leased(path);
    const generation = await this.run(leased ? Promise.resolve(leased.generation) : storage.newest(path, neverAborted));
    return `${generation?.n} from ${leased ? "memory" : "the store"}`;
  }

  async #recall(recall: Recall, signal: AbortSignal): Promise<boolean> {
    const holder = this.#nodes.find(({ leases }) => leases.lease?.id === recall.leaseId);
    if (holder?.recalls === "lost") await this.clock.sleep(3_600_000, signal).catch(() => {});
    return holder?.recalls === "confirmed" && holder.leases.confirmRecall(recall);
  }
}
