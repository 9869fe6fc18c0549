import { CodedError } from "../../base/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import { describeClockSkew, type ObjectStore, readStoreTime, type StoreDeps, storeView } from "../../objectstore/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { WatchedCheck } from "./watched-check.ts";

const afterRefusalMs = 1000;
const whileFailingMs = 30_000;
const whileSkewedMs = 600_000;

/**
 * Checks that the store takes a write, a listing and a deletion. Returns the skew of its clock; undefined if that is harmless. Errors: those
 * of the store.
 */
export async function checkStoreAccess(deps: StoreDeps, signal: AbortSignal): Promise<string | undefined> {
  const storeTime = await readStoreTime(deps, signal);
  return describeClockSkew(storeTime() - deps.clock.now());
}

/**
 * Checks what the reads of an idle node cannot show. Writes cost money, so it runs only on request, after the store has refused a write,
 * and until it passes again.
 */
export class StoreAccessCheck {
  readonly task: PeriodicTask;
  /** The store, with its refusals observed. */
  readonly store: ObjectStore;
  readonly #check: WatchedCheck;

  constructor(deps: StoreDeps & TaskDeps) {
    const { store, clock } = deps;
    const check = async (signal: AbortSignal) => {
      const skew = await checkStoreAccess(deps, signal);
      return { message: skew ?? "", note: skew !== undefined };
    };
    this.#check = new WatchedCheck("object_storage", check, clock);
    const intervalMs = () => {
      const { ok = true, note = false } = this.#check.result ?? {};
      if (!ok) return whileFailingMs;
      return note ? whileSkewedMs : Number.POSITIVE_INFINITY;
    };
    this.task = new PeriodicTask({ name: "store_access_check", intervalMs, work: (signal) => this.#check.run(signal, true) }, deps);
    const observe = (error: unknown): never => {
      if (isRefusal(error)) this.#noteRefusal();
      throw error;
    };
    this.store = storeView(store, {
      put: (key, body, signal) => store.put(key, body, signal).catch(observe),
      createIfAbsent: async (key, body, signal) => {
        const result = await store.createIfAbsent(key, body, signal).catch(observe);
        if (result.outcome === "unknown" && result.refused) this.#noteRefusal();
        return result;
      },
    });
  }

  get checks(): readonly NodeCheck[] {
    const { result } = this.#check;
    return result ? [result] : [];
  }

  #noteRefusal(): void {
    if (this.#check.result?.ok !== false) this.task.wake(afterRefusalMs);
  }
}

/** Whether the store denies this node the write, or is full. An outage shows in the node's reads. */
function isRefusal(error: unknown): boolean {
  return CodedError.is(error, "limit_exceeded") || (CodedError.is(error, "store_unavailable") && error.fields["transient"] !== true);
}
