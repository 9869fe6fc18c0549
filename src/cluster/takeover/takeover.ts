import { abortable, type Clock, linkSignals, type Placement, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Catalog, CatalogDatabase, PlacementChanges, RecentRepository } from "../../catalog/index.ts";
import type { Config } from "../../config/index.ts";
import { UseLog, Warmer, WarmUp } from "../../maintenance/index.ts";
import type { NodeTls } from "../../network/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import { findRecentlyUsed, type IsWanted, type RepositoryCheck } from "../../repository/index.ts";
import type { Ring } from "../../ring/index.ts";
import { type MemberInfo, type MemberView, ownersOf, ringWith } from "../../routing/index.ts";
import { RepositoryScan } from "../../storage/index.ts";
import { type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import type { Membership } from "../membership/membership.ts";
import type { NodeStatus } from "../node-status.ts";
import { GainWatch } from "./gain-watch.ts";
import { handOver } from "./hand-over.ts";
import { type OwnerWarmth, warmOnMember, warmOwners } from "./warm-on-member.ts";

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
  readonly catalog: Pick<Catalog, "recentlyUsed" | "noteUses" | "placementOf" | "onPlacementChanges">;
  readonly store: ObjectStore;
  readonly membership: Pick<Membership, "setWarmed">;
}

/**
 * Moves repositories between owners without cold caches: this node prefetches what it will own before it joins the ring, and before it
 * leaves it has the next owners do the same. So does a change of a repository's placement. What this node gains unprepared, it prefetches
 * afterwards. All of it goes through one {@link Warmer} per node.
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
      { ...parts, warmer, find: (signal) => this.#findFuture(signal), onProgress: (percent) => this.#reportProgress(percent) },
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

  /** Prefetches what this node gains from changes of the ring and of placements, until `signal` aborts. */
  async followChanges(signal: AbortSignal): Promise<void> {
    const { node, catalog } = this.#deps;
    const { timeoutMs, maxBytes } = this.#options.cluster.warmUp;
    if (timeoutMs === 0 || maxBytes === 0) return;
    const prefetch = async (before: Ring, now: Ring, limited: AbortSignal) => {
      const isGained: IsWanted = (path, placement) => this.#owns(now, path, placement) && !this.#owns(before, path, placement);
      await abortable(this.#warm, limited).catch(() => {});
      await this.#warmUp.run(limited, (finding) => this.#find(isGained, finding));
    };
    {
      using _watch = catalog.onPlacementChanges((changes) => this.#onPlacementChanges(changes, signal));
      await new GainWatch({ ...node, prefetch }).run(signal);
    }
    await this.#warmUps.settled();
  }

  /** Has the nodes that own a repository under `placement` fetch it. Returns when they have it, or when `signal` aborts. Never rejects. */
  warmOwners(relativePath: string, placement: Placement, signal: AbortSignal): Promise<readonly OwnerWarmth[]> {
    const { ring, members, self } = this.#deps.node.views.current;
    const sites = ownersOf(ring, { storageName: this.#options.cluster.storageName, relativePath }, placement);
    const owners = sites.flatMap((site) => members.filter(({ name }) => name === site.name));
    const warmOn = (member: MemberInfo) =>
      member.name === self ? this.warmer.warm([relativePath], signal) : this.#warmOn(member, [relativePath], signal);
    return warmOwners(owners, warmOn, signal);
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
    const warmOn = (member: MemberInfo, paths: readonly string[], limited: AbortSignal) => this.#warmOn(member, paths, limited);
    const placementOf = (path: string) => catalog.placementOf(path);
    await handOver(node.views.current, { ...node, storageName, weight, paths: this.useLog.recent(), placementOf, warmOn }, signal);
  }

  #warmOn(member: MemberInfo, paths: readonly string[], signal: AbortSignal): ReturnType<typeof warmOnMember> {
    const calls = { storageName: this.#options.cluster.storageName, token: this.#options.auth.token, tls: this.#deps.node.tls.forCalls };
    return warmOnMember(member, paths, calls, signal);
  }

  /** Covers what did not warm this node first, such as a restore, or a change while this node did not respond. */
  #onPlacementChanges(changes: PlacementChanges, signal: AbortSignal): void {
    const { ring } = this.#deps.node.views.current;
    const gained = changes.filter(({ path, before, now }) => this.#owns(ring, path, now) && !this.#owns(ring, path, before));
    if (gained.length === 0) return;
    const fetch = async () => {
      const paths = gained.map(({ path }) => path);
      // The warmer logs and counts failures.
      for await (const _warmed of this.warmer.warm(paths, signal, { strictBudget: true }));
    };
    // It rejects only when the node shuts down.
    this.#warmUps.spawn(fetch().catch(() => {}));
  }

  #owns(ring: Ring, relativePath: string, placement: Placement): boolean {
    const { self } = this.#deps.node.views.current;
    return ownersOf(ring, { storageName: this.#options.cluster.storageName, relativePath }, placement).some(({ name }) => name === self);
  }

  /** The repositories in use that this node owns once it is in the ring. */
  #findFuture(signal: AbortSignal): Promise<readonly RecentRepository[]> {
    const { ring, members, self } = this.#deps.node.views.current;
    const { weight = 0, zone = "" } = members.find(({ name }) => name === self) ?? {};
    // A withdrawn node announces the weight 0.
    const next = ringWith(ring, { name: self, weight: weight || this.#options.cluster.weight, zone });
    return this.#find((path, placement) => this.#owns(next, path, placement), signal);
  }

  /** The wanted repositories that are in use: the hot ones first, then the most recently used. */
  async #find(isWanted: IsWanted, signal: AbortSignal): Promise<readonly RecentRepository[]> {
    const { node, database, store, catalog } = this.#deps;
    const { clock, random, logger } = node;
    const heatOf = (path: string) => catalog.placementOf(path).hotReplicas;
    const withHeat: IsWanted = (path, placement) => isWanted(path, { ...placement, hotReplicas: heatOf(path) });
    const scan = new RepositoryScan({ store, clock, random });
    const deps = { catalog, catalogReady: (limited: AbortSignal) => database.whenOpen(limited), scan, clock, logger };
    const found = await findRecentlyUsed(withHeat, { maxScanMs: this.#options.cluster.warmUp.timeoutMs / 2 }, deps, signal);
    return found.toSorted((a, b) => heatOf(b.path) - heatOf(a.path));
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
