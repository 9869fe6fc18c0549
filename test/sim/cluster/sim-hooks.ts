import type { Clock, Random } from "../../../src/base/index.ts";
import type { Inspector, Listener } from "../../../src/hooks/hooked-push.ts";
import { type Hooks, RepositoryHooks } from "../../../src/hooks/hooks.ts";
import { PushHooks } from "../../../src/hooks/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { silentLogger as logger } from "../../../src/observability/index.ts";
import { type OutboxCluster, StoredOutbox } from "../../../src/repository/clustered/attachments/stored-outbox.ts";
import type { RepositoryStorage } from "../../../src/storage/index.ts";
import type { Scene } from "../storage/scene.ts";
import type { PushLog } from "./push-log.ts";

export interface SimHooksDeps {
  readonly storage: RepositoryStorage;
  readonly store: ObjectStore;
  readonly cluster: OutboxCluster;
  readonly clock: Clock;
  readonly random: Random;
}

/** The hooks outside the cluster: a receiver of post-receive notifications, which is down at times, and a pre-receive hook. */
export class HookReceiver {
  /** The share of notifications that fail. */
  failure: number;
  /** The names of the nodes that cannot reach it. */
  readonly refused = new Set<string>();
  readonly #scene: Scene;
  readonly #log: PushLog;

  constructor(scene: Scene, log: PushLog, failure: number) {
    this.#scene = scene;
    this.#log = log;
    this.failure = failure;
  }

  /** The real hooks of one node. Half of its pushes find a pre-receive hook, so that both kinds of batch form. */
  hooksOf(deps: SimHooksDeps): PushHooks {
    const { clock, random, cluster } = deps;
    const pause = (rareMs: number) => clock.sleep(random.int(3) === 0 ? random.int(rareMs) : 20, this.#scene.signal);
    const notify: Listener["notify"] = async (push) => {
      await pause(2000);
      if (random.float() < this.failure || this.refused.has(cluster.self)) return false;
      this.#log.notified(push);
      return true;
    };
    const ask: Inspector["ask"] = async (push) => {
      this.#log.inspected(push);
      await pause(300);
      return random.int(20) === 0 ? { by: "hook", reason: "declined", message: "" } : undefined;
    };
    const of = async () => {
      const inspectors = random.int(2) === 0 ? [{ moment: "pre-receive", ask }] : [];
      const hookDeps = { clock, logger, inspectors, listeners: [{ name: "receiver", notify }] };
      return new RepositoryHooks({ timeoutMs: 5000, maxOutputBytes: 0 } as never, hookDeps as never);
    };
    const repositories = {
      node: cluster.self,
      outbox: new StoredOutbox(deps),
      hooksDirs: async () => [],
      withDirectories: () => () => Promise.reject(new Error("the receiver reads no repository")),
      showObjects: () => undefined,
    };
    return new PushHooks({ hooks: { of } as unknown as Hooks, repositories, clock, random, logger });
  }
}
