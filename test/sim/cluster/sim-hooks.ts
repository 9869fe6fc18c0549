import { type Clock, type Random, unknownCaller } from "../../../src/base/index.ts";
import { type Hooks, RepositoryHooks } from "../../../src/hooks/hooks.ts";
import { PushHooks } from "../../../src/hooks/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { silentLogger as logger } from "../../../src/observability/index.ts";
import { type OutboxCluster, StoredOutbox } from "../../../src/repository/clustered/stored-outbox.ts";
import type { PublishRequest, PublishResult, RepositoryStorage } from "../../../src/storage/index.ts";
import { unreportedMovers } from "../storage/push-book.ts";
import type { Scene } from "../storage/scene.ts";

export interface SimHooksDeps {
  readonly storage: RepositoryStorage;
  readonly store: ObjectStore;
  readonly cluster: OutboxCluster;
  readonly clock: Clock;
  readonly random: Random;
}

/** A receiver of post-receive notifications outside the cluster, which is down at times. */
export class HookReceiver {
  /** The share of notifications that fail. */
  failure = 0.1;
  readonly #scene: Scene;
  readonly #heard = new Set<string>();

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** The real hook delivery of one node, with this receiver as its only listener. */
  hooksOf(deps: SimHooksDeps): PushHooks {
    const { clock, random, cluster } = deps;
    const notify = async ({ caller }: { readonly caller: { readonly user: string } }) => {
      await clock.sleep(20, this.#scene.signal);
      if (random.float() < this.failure) return false;
      this.#heard.add(caller.user);
      this.#scene.coverage.add("hook: notified");
      return true;
    };
    const hookDeps = { clock, logger, inspectors: [], listeners: [{ name: "receiver", notify }] };
    const own = new RepositoryHooks({ timeoutMs: 5000, maxOutputBytes: 0 } as never, hookDeps as never);
    const repositories = {
      node: cluster.self,
      outbox: new StoredOutbox({ ...deps, logger }),
      hooksDirs: async () => [],
      withDirectories: () => () => Promise.reject(new Error("the receiver reads no repository")),
      showObjects: () => undefined,
    };
    return new PushHooks({ hooks: { of: async () => own } as unknown as Hooks, repositories, clock, random, logger });
  }

  /** Every push that has moved a ref must have reached the receiver, whatever its client was told. */
  check(): void {
    const { ledger, pushes } = this.#scene;
    for (const [path, chain] of ledger.chains) {
      for (const [at, entry] of chain.entries()) {
        if (entry.generation.change?.kind !== "push") continue;
        const missed = unreportedMovers(chain[at - 1]?.refs ?? new Map(), entry, pushes, this.#heard).map(({ actor }) => actor);
        if (missed.length > 0) ledger.break(`${path}: the hooks were not notified of ${missed.join(" or ")} in generation ${at + 1}`);
      }
    }
  }
}

/** Publishes a push as a node with hooks does. */
export async function publishThroughHooks(
  request: PublishRequest,
  { hooks, storage }: { readonly hooks: PushHooks; readonly storage: Pick<RepositoryStorage, "publish"> },
  signal: AbortSignal,
): Promise<PublishResult> {
  const { path: relativePath, base, actor = "", updates } = request;
  const from = { repository: { storageName: "default", relativePath }, caller: { ...unknownCaller, user: actor } };
  const inspection = await hooks.begin({ ...from, base: base.n, symbolicRefs: base.symbolicRefs }, () => {});
  const outbox = await inspection?.enqueue({ commands: updates }, signal);
  let published: PublishResult | undefined;
  try {
    published = await storage.publish({ ...request, prerequisite: outbox?.written }, signal);
    return published;
  } finally {
    await outbox?.postReceive(published?.results);
  }
}
