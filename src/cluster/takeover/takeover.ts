import { abortable, type Clock, linkSignals, type Placement, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Catalog, CatalogDatabase, RecentRepository } from "../../catalog/index.ts";
import type { Config } from "../../config/index.ts";
import { UseLog, Warmer, WarmUp } from "../../maintenance/index.ts";
import type { NodeTls } from "../../network/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import { findRecentlyUsed, type RepositoryCheck } from "../../repository/index.ts";
import { type MemberInfo, type MemberView, ownersOf, ringWith } from "../../routing/index.ts";
import { RepositoryScan } from "../../storage/index.ts";
import { type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import type { Membership } from "../membership/membership.ts";
import type { NodeStatus } from "../node-status.ts";
import { handOver } from "./hand-over.ts";
import { warmOnMember } from "./warm-on-member.ts";

interface WhenWarmDeps {
  /** Resolves at the end of the warm-up. */
  readonly warm: Promise<void>;
  readonly views: MemberViews;
  readonly clock: Clock;
  readonly logger: Logger;
}

export type TakeoverOptions = Pick<Config, "cluster" | "cache" | "auth">;

export interface TakeoverDeps {
  readonly node: TaskDeps & {
    readonly metrics: Metrics;
    readonly views: MemberViews;
    readonly status: NodeStatus;
    readonly tls: Pick<NodeTls, "forCalls">;
  };
  readonly database: Pick<CatalogDatabase, "whenOpen">;
  readonly cache: Pick<RepositoryCache, "fill">;
  readonly catalog: Pick<Catalog, "recentlyUsed" | "noteUses" | "placementOf">;
  readonly store: ObjectStore;
  readonly membership: Pick<Membership, "setWarmed">;
}

/**
 * Moves repositories between owners without cold caches: this node prefetches what it will own before it joins the ring, and before it
 * leaves it has the next owners do the same.
 */
export class Takeover {
  readonly useLog: UseLog;
  readonly warmer: Warmer;
  readonly #options: TakeoverOptions;
  readonly #deps: TakeoverDeps;
  readonly #warmUps: TaskTracker;
  readonly #warmUp: WarmUp;
  #warm: Promise<void> = Promise.resolve();

  constructor(options: TakeoverOptions, deps: TakeoverDeps) {
    this.#options = options;
    this.#deps = deps;
    const { node, cache, catalog } = deps;
    const { clock, random, logger, metrics } = node;
    const parts = { clock, random, logger, metrics };
    const { maxParallel, bytesPerSecond, maxBytes = options.cache.maxBytes / 2 } = options.cluster.warmUp;
    const warmer = new Warmer(
      { maxParallel, bytesPerSecond, maxBytes },
      { ...parts, fetch: (path, signal, leftBytes) => cache.fill(path, signal, leftBytes) },
    );
    this.warmer = warmer;
    this.#warmUps = new TaskTracker("warm_up", node);
    this.useLog = new UseLog({ ...parts, tasks: node.tasks, publish: (paths, signal) => catalog.noteUses(paths, signal) });
    this.#warmUp = new WarmUp(
      { maxBytes },
      { ...parts, warmer, find: (signal) => this.#find(signal), onProgress: (percent) => this.#reportProgress(percent) },
    );
  }

  /** The progress of the warm-up. */
  get check(): RepositoryCheck {
    return this.#warmUp.check;
  }

  /** Call this with each use of a repository. */
  recordUse(relativePath: string): void {
    this.useLog.note(relativePath);
  }

  /** Fetches what this node will own, if other nodes serve it now. Never rejects. */
  async warmUp(signal: AbortSignal): Promise<void> {
    if (this.#options.cluster.warmUp.timeoutMs === 0 || !othersServe(this.#deps.node.views.current)) return;
    this.#warm = this.#warmUps.track(this.#warmUp.run(signal));
    await this.#warm;
  }

  /** Resolves when this node may enter the ring. Rejects if `signal` aborts. */
  async whenWarm(signal: AbortSignal): Promise<void> {
    await whenWarm(this.#options.cluster.warmUp.timeoutMs, { ...this.#deps.node, warm: this.#warm }, signal);
  }

  /** Fetches what this node will own when it returns to the ring. Never rejects. */
  async warmUpAgain(signal: AbortSignal): Promise<void> {
    await abortable(this.#warm, signal).catch(() => {});
    await this.#warmUps.track(this.#warmUp.run(signal));
  }

  /** Has the next owners fetch what this node owns and uses. Returns when they have it, or when `signal` aborts. Never rejects. */
  async handOver(signal: AbortSignal): Promise<void> {
    // Another node that leaves at the same time must not hand anything over to this one.
    this.warmer.close();
    await this.shed(0, signal);
  }

  /** Has other nodes fetch what they will own once this one has a smaller weight. Returns when they have it, or when `signal` aborts. Never rejects. */
  async shed(weight: number, signal: AbortSignal): Promise<void> {
    const { node, catalog } = this.#deps;
    const { storageName } = this.#options.cluster;
    const calls = { storageName, token: this.#options.auth.token, tls: node.tls.forCalls };
    const warmOn = (member: MemberInfo, paths: readonly string[], limited: AbortSignal) => warmOnMember(member, paths, calls, limited);
    const placementOf = (path: string) => catalog.placementOf(path);
    await handOver(node.views.current, { ...node, storageName, weight, paths: this.useLog.recent(), placementOf, warmOn }, signal);
  }

  /** The repositories in use that this node owns once it is in the ring. */
  #find(signal: AbortSignal): Promise<readonly RecentRepository[]> {
    const { node, database, store, catalog } = this.#deps;
    const { clock, random, logger, views } = node;
    const { cluster } = this.#options;
    const { ring, members, self } = views.current;
    const { weight = 0, zone = "" } = members.find(({ name }) => name === self) ?? {};
    // A withdrawn node announces the weight 0.
    const next = ringWith(ring, { name: self, weight: weight || cluster.weight, zone });
    const isWanted = (path: string, placement: Placement) =>
      ownersOf(next, { storageName: cluster.storageName, relativePath: path }, placement).some(({ name }) => name === self);
    const scan = new RepositoryScan({ store, clock, random });
    const deps = { catalog, catalogReady: (limited: AbortSignal) => database.whenOpen(limited), scan, clock, logger };
    return findRecentlyUsed(isWanted, { maxScanMs: cluster.warmUp.timeoutMs / 2 }, deps, signal);
  }

  #reportProgress(percent: number): void {
    const { node, membership } = this.#deps;
    if (node.status.state !== "warming") return;
    node.status.waitingFor = `the repositories that it will own: ${percent} % fetched`;
    membership.setWarmed(percent);
  }
}

/**
 * Resolves when a node may enter the ring: it is warm, the timeout has passed, or no other node serves its repositories any more. In the
 * last two cases the warm-up continues while it serves. Rejects if `signal` aborts.
 */
export async function whenWarm(timeoutMs: number, deps: WhenWarmDeps, signal: AbortSignal): Promise<void> {
  const { warm, views, clock, logger } = deps;
  const alone = sharedAbortController();
  using _watch = views.onChange(() => {
    if (!othersServe(views.current)) alone.abort();
  });
  using deadline = startDeadline(clock, timeoutMs, signal);
  using linked = linkSignals(deadline.signal, alone.signal);
  const ended = warm.then(() => true);
  const isWarm = await abortable(ended, linked.signal).catch(() => false);
  signal.throwIfAborted();
  if (!isWarm) logger.warn("the node enters the ring before its warm-up is complete", { alone: alone.signal.aborted });
}

/** Whether a node besides this one owns repositories. */
function othersServe({ ring, self }: MemberView): boolean {
  return ring.sites.some(({ name }) => name !== self);
}
