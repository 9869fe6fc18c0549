import fs from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { vi } from "vitest";
import { Mutex, neverAborted } from "../../../src/base/index.ts";
import { ServerProbe } from "../../../src/db/hosts/server-probe.ts";
import { FilesystemStore } from "../../../src/objectstore/filesystem/filesystem-store.ts";
import { PushBatcher } from "../../../src/repository/clustered/write/push-batcher.ts";
import { TaskTracker } from "../../../src/tasks/index.ts";
import { deferred } from "../base/deferred.ts";
import { MemoryObjectStore } from "../storage/memory-object-store.ts";
import type { ServerNode } from "./server-fixture.ts";
import { nodeOf } from "./step-node.ts";

type Counts = Record<string, number>;

/** What an operation costs a node, with the background work that it starts. */
export interface Cost {
  /** The git processes that the node starts, by command. */
  readonly git: Counts;
  /** Requests to the object store, by method of `ObjectStore`. */
  readonly store: Counts;
  /** Those of the node's own process. */
  readonly fsyncs: number;
}

const storeMethods = ["get", "open", "list", "put", "createIfAbsent", "delete"] as const;

/**
 * Counts the costs of a node that is the only one in this process, on a directory or a `MemoryObjectStore`. Requests are counted at the
 * driver, because the node's metric leaves out its health probes.
 */
export class CostMeter implements Disposable {
  readonly #node: ServerNode;
  readonly #requests: Counts = {};
  readonly #fsyncs: readonly { readonly mock: { readonly calls: readonly unknown[] } }[];

  private constructor(node: ServerNode, fileHandle: FileHandle) {
    this.#node = node;
    this.#fsyncs = [
      vi.spyOn(fileHandle, "sync"),
      vi.spyOn(fileHandle, "datasync"),
      ...(["fsync", "fsyncSync", "fdatasync", "fdatasyncSync"] as const).map((name) => vi.spyOn(fs, name)),
    ];
    syncBuiltinESMExports();
    for (const driver of [FilesystemStore, MemoryObjectStore]) this.#countRequests(driver.prototype);
    trackDatabaseChecks(node);
  }

  static async open(node: ServerNode): Promise<CostMeter> {
    // Node does not export the class.
    await using handle = await open(process.execPath);
    return new CostMeter(node, Object.getPrototypeOf(handle) as FileHandle);
  }

  async measure(operation: () => Promise<unknown>): Promise<Cost> {
    const before = await this.#totalsOnceIdle();
    await operation();
    const after = await this.#totalsOnceIdle();
    return { git: increase(before.git, after.git), store: increase(before.store, after.store), fsyncs: after.fsyncs - before.fsyncs };
  }

  [Symbol.dispose](): void {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  }

  async #totalsOnceIdle(): Promise<Cost> {
    await this.#node.idle();
    const started = (await this.#node.metrics()).matchAll(/^gitaly_cluster_git_commands_total\{command="(.*)"\} (\d+)$/gm);
    return {
      git: Object.fromEntries([...started].map(([, command, count]) => [command, Number(count)])),
      store: { ...this.#requests },
      fsyncs: this.#fsyncs.reduce((sum, { mock }) => sum + mock.calls.length, 0),
    };
  }

  /** Also runs the requests in sequence: concurrent writes to a directory share or repeat the fsyncs of their parents by chance. */
  #countRequests(driver: Record<(typeof storeMethods)[number], (...args: never[]) => Promise<unknown>>): void {
    const requests = this.#requests;
    const lock = new Mutex();
    for (const method of storeMethods) {
      const send = driver[method];
      vi.spyOn(driver, method).mockImplementation(function (this: unknown, ...args) {
        requests[method] = (requests[method] ?? 0) + 1;
        return lock.run(() => send.apply(this, args), neverAborted);
      });
    }
  }
}

/**
 * Runs concurrent pushes to one repository in a fixed order: each starts once the one before waits in front of the node's batcher, and then
 * all enter it in the same tick. Otherwise chance would decide which pushes share a batch, or a read of the store.
 */
export async function pushTogether(pushes: readonly (() => Promise<void>)[]): Promise<void> {
  const { join } = PushBatcher.prototype;
  const gate = deferred<void>();
  let onArrival = () => {};
  using _gated = vi.spyOn(PushBatcher.prototype, "join").mockImplementation(async function (this: PushBatcher, ...args) {
    onArrival();
    await gate.promise;
    return await join.apply(this, args);
  });
  const running: Promise<void>[] = [];
  try {
    for (const push of pushes) {
      // A push that bypasses the batcher ends instead, and shows in the counts.
      await new Promise<void>((resolve, reject) => {
        onArrival = resolve;
        running.push(push());
        running.at(-1)?.then(resolve, reject);
      });
    }
  } finally {
    gate.resolve();
  }
  await Promise.all(running);
}

/** Makes virtual time wait for the database's health checks. Otherwise they time out by chance, and the catalog is compared again. */
function trackDatabaseChecks({ server }: ServerNode): void {
  const checks = new TaskTracker("database_checks", nodeOf(server));
  const { ask } = ServerProbe.prototype;
  vi.spyOn(ServerProbe.prototype, "ask").mockImplementation(function (this: ServerProbe, ...args) {
    return checks.track(ask.apply(this, args));
  });
}

function increase(before: Counts, after: Counts): Counts {
  const changes = Object.entries(after).map(([key, count]) => [key, count - (before[key] ?? 0)] as const);
  return Object.fromEntries(changes.filter(([, change]) => change !== 0));
}
