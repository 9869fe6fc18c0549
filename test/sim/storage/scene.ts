import { CodedError, type Random, sharedAbortController } from "../../../src/base/index.ts";
import type { LocalPack } from "../../../src/refs/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import type { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { Coverage } from "./coverage.ts";
import { Ledger } from "./ledger.ts";
import { formatPack, type Objects } from "./objects.ts";
import type { Plan } from "./plan.ts";
import type { Push } from "./push-book.ts";
import type { SimProcess, Timeline } from "./schedule.ts";
import type { StoreFaults } from "./sim-store.ts";
import { VirtualFiles } from "./virtual-files.ts";

export const hourMs = 3_600_000;

export interface SimNode {
  readonly process: SimProcess;
  readonly storage: RepositoryStorage;
}

/** One history's store, and what the test knows about it and its clients. */
export class Scene {
  readonly plan: Plan;
  readonly random: Random;
  readonly schedule: Timeline;
  readonly ledger: Ledger;
  readonly files = new VirtualFiles();
  readonly coverage = new Coverage();
  readonly pushes: Push[] = [];
  /** How attempts to begin, restore or end a repository were answered, by the name in the record. */
  readonly answers = new Map<string, "open" | "failed" | Generation>();
  /** Never aborted. Each history has its own, since calls of crashed nodes listen to it for ever. */
  readonly signal: AbortSignal = sharedAbortController().signal;
  readonly faults: StoreFaults = { failure: 0, delay: 0, silence: false };
  readonly objects: MemoryObjectStore["objects"];
  readonly keepMs: number;
  /** The key of the marker or tombstone that the store has lost. */
  lostMarker: string | undefined;
  /** Lines of the trace, if somebody wants to read it. */
  readonly lines: string[] | undefined;
  /** Error codes that any call may have. */
  readonly commonCodes = ["store_unavailable", "node_unavailable", "cancelled"];
  #names = 0;
  #objects = 0;

  constructor(plan: Plan, deps: Pick<Scene, "random" | "schedule" | "objects">, traced: boolean) {
    this.plan = plan;
    this.random = deps.random;
    this.schedule = deps.schedule;
    this.objects = deps.objects;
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
      const expected = [...this.commonCodes, ...codes];
      if (!expected.includes(code))
        this.ledger.break(`${name} failed with ${code}: ${error instanceof Error ? error.stack : String(error)}`);
      this.coverage.add(`${name.replace(/ .*/, "")}: ${code}`);
      this.trace(() => `${name} fails with ${code}: ${error instanceof Error ? error.message : ""}`);
      return { code };
    }
  }
}
