import { createHash } from "node:crypto";
import {
  abortable,
  type Clock,
  CodedError,
  compareUtf8,
  linkSignals,
  type Random,
  randomHex,
  sharedAbortController,
  startDeadline,
} from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";
import { defaultPaceOptions, minGapMs, type PaceOptions, waitAfterAnswerMs, waitAfterFailureMs } from "./pace.ts";
import { type ListEntry, listChanges, mergeAnswer } from "./server-list.ts";
import type { SnapshotStore } from "./snapshot-file.ts";
import { type DiscoveredServer, type DiscoveryAnswer, type DiscoverySource, serverKey, tidyServers } from "./source.ts";

/** The servers to connect to, and the others. */
interface Sample {
  readonly chosen: readonly DiscoveredServer[];
  readonly excluded: readonly DiscoveredServer[];
}

/** How often a source is asked, and how its answers are used. */
export interface DiscoveryLoopOptions extends PaceOptions {
  /** Time limit of a lookup. Default 2000 ms. */
  readonly lookupTimeoutMs: number;
  /** If lookups fail and the list is older than this, an error is logged and `stale` is true. Default: three intervals. */
  readonly maxAgeMs: number | undefined;
  /** A usable replica that discovery no longer names is kept while fewer than this many others are usable. Default 1. */
  readonly minReplicas: number;
  /**
   * Maximum number of replicas that this process connects to. It chooses them at random and keeps its choice. Default
   * 256, which is also the upper limit.
   */
  readonly maxReplicaPools: number;
  /** Servers to use at start if neither the source nor a snapshot provides a list. Default none. */
  readonly seedHosts: readonly DiscoveredServer[];
}

export const defaultDiscoveryLoopOptions: DiscoveryLoopOptions = {
  ...defaultPaceOptions,
  lookupTimeoutMs: 2000,
  maxAgeMs: undefined,
  minReplicas: 1,
  maxReplicaPools: 256,
  seedHosts: [],
};

export interface DiscoveryLoopDeps {
  readonly source: DiscoverySource;
  /** Receives the whole list whenever it may have changed. `fresh`: the source itself has provided it since this process started. */
  readonly apply: (servers: readonly DiscoveredServer[], about: { readonly fresh: boolean }) => void;
  /** Whether the server HOST:PORT is a usable replica. */
  readonly isUsable: (key: string) => boolean;
  readonly snapshot: SnapshotStore | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

type LookupResult = "ok" | "empty" | "timeout" | "failed";

const maxServers = 256;
const alarmAfterIntervals = 3;
const watchdogMs = 5 * 60_000;
const refreshEveryMs = 5000;
const saveEveryMs = 60_000;
const nothingSaved = { content: "", atMs: 0 };

/**
 * Asks a source periodically and passes on the list of servers. Only valid answers can remove servers; without answers
 * the last list stays in use. Requests never wait for this loop.
 */
export class DiscoveryLoop implements AsyncDisposable {
  /** Resolves when the first list is passed on, or when no list is available yet. Never rejects. */
  readonly ready: Promise<void>;
  readonly #options: DiscoveryLoopOptions;
  readonly #deps: DiscoveryLoopDeps;
  readonly #lookups: Counter;
  readonly #stop = sharedAbortController();
  readonly #loop: Promise<void>;
  readonly #watching: Promise<void> | undefined;
  readonly #samplerSeed: string;
  #wake = sharedAbortController();
  #listed: readonly ListEntry[] = [];
  #applied: readonly DiscoveredServer[] = [];
  #excluded = "";
  #failures = 0;
  #alarmed = false;
  #saving: Promise<void> | undefined;
  #saved = nothingSaved;
  #running: { readonly sinceMs: number } | undefined;
  #lastStartMs = Number.NEGATIVE_INFINITY;
  #lastRefreshMs = Number.NEGATIVE_INFINITY;
  /** When the source provided the list, by the monotonic clock. For a snapshot this is before the process started. */
  #foundAtMs: number;

  constructor(options: DiscoveryLoopOptions, deps: DiscoveryLoopDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#samplerSeed = randomHex(deps.random, 8);
    this.#foundAtMs = deps.clock.monotonic();
    this.#lookups = deps.metrics.counter("dblb_discovery_lookups_total", "Lookups of the list of database servers", ["source", "result"]);
    deps.metrics.gauge("dblb_discovery_age_seconds", "Age of the list of database servers", ["source"], (gauge) =>
      gauge.set(this.ageMs / 1000, { source: deps.source.name }),
    );
    const { signal } = this.#stop;
    const booted = this.#boot(signal);
    this.ready = booted.then(
      () => {},
      () => {},
    );
    this.#loop = booted.then((waitMs) => this.#run(waitMs, signal)).catch(() => {});
    this.#watching = deps.source
      .watch?.(() => this.#wakeUp(), signal)
      .catch((error) => deps.logger.error("discovery no longer watches its source for changes", { source: deps.source.name, error }));
  }

  /** Whether the source's roles are binding. */
  get authoritative(): boolean {
    return this.#deps.source.authoritative === true;
  }

  get ageMs(): number {
    return this.#deps.clock.monotonic() - this.#foundAtMs;
  }

  /** Whether lookups fail and the list is older than `maxAgeMs`. */
  get stale(): boolean {
    const { maxAgeMs, intervalMs } = this.#options;
    return this.#failures > 0 && this.ageMs >= (maxAgeMs ?? alarmAfterIntervals * intervalMs);
  }

  /** Requests an early lookup: an unreachable server may mean that the list is outdated. Takes effect at most every five seconds. */
  refreshSoon(): void {
    const now = this.#deps.clock.monotonic();
    // While the source fails, its retry delays apply. Otherwise many clients in trouble would add to its load.
    if (this.#failures > 0 || now - this.#lastRefreshMs < refreshEveryMs) return;
    this.#lastRefreshMs = now;
    this.#wakeUp();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await this.#loop;
    await this.#watching;
    await this.#saving;
  }

  #wakeUp(): void {
    this.#wake.abort();
  }

  /** Obtains the first list from the source, the snapshot or the seeds, in this order. Returns the wait until the next lookup. */
  async #boot(signal: AbortSignal): Promise<number> {
    const waitMs = await this.#turn(signal);
    if (this.#listed.length > 0 || signal.aborted) return waitMs;
    const kept = await this.#load();
    if (kept) {
      this.#foundAtMs = this.#deps.clock.monotonic() - kept.ageMs;
      this.#deps.logger.warn("using the saved list of database servers", { event: "host_list_snapshot", ageMs: kept.ageMs });
    }
    const servers = kept?.servers ?? tidyServers(this.#options.seedHosts);
    this.#adopt(
      servers.map((server) => ({ server, missing: 0 })),
      { fresh: false },
    );
    return waitMs;
  }

  async #load() {
    try {
      return await this.#deps.snapshot?.load();
    } catch (error) {
      this.#deps.logger.warn("cannot load the saved list of database servers", { event: "host_list_snapshot", error });
      return undefined;
    }
  }

  async #run(firstWaitMs: number, signal: AbortSignal): Promise<void> {
    let waitMs = firstWaitMs;
    for (;;) {
      await this.#wait(waitMs, signal);
      if (signal.aborted) return;
      waitMs = await this.#turn(signal);
    }
  }

  /** Waits for `waitMs` or until a lookup is requested. Two lookups start at least a second apart. */
  async #wait(waitMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps;
    using linked = linkSignals(signal, this.#wake.signal);
    const gapMs = () => this.#lastStartMs + minGapMs - clock.monotonic();
    await clock.sleep(Math.max(0, gapMs()) + waitMs, linked.signal).catch(() => {});
    if (gapMs() > 0) await clock.sleep(gapMs(), signal).catch(() => {});
  }

  /** Runs one lookup and applies its answer. Returns the wait until the next lookup. */
  async #turn(signal: AbortSignal): Promise<number> {
    const { clock, random } = this.#deps;
    // A request that arrives from here on needs another lookup.
    this.#wake = sharedAbortController();
    this.#lastStartMs = clock.monotonic();
    try {
      const { servers, ttlMs = 0 } = await this.#lookUp(signal);
      const answer = this.#bounded(tidyServers(servers));
      if (answer.length === 0) throw new CodedError("not_found", "the discovery response lists no server");
      this.#onAnswer(answer);
      // `#wait` adds the minimum gap.
      return Math.max(0, waitAfterAnswerMs(ttlMs, this.#options, random) - minGapMs);
    } catch (error) {
      if (!signal.aborted) this.#onFailure(error);
      return waitAfterFailureMs(Math.max(1, this.#failures), this.#options, random);
    }
  }

  async #lookUp(signal: AbortSignal): Promise<DiscoveryAnswer> {
    const { clock, source, logger } = this.#deps;
    if (this.#running && clock.monotonic() - this.#running.sinceMs < watchdogMs) {
      throw new CodedError("deadline_exceeded", "the previous lookup is still running");
    }
    if (this.#running) {
      logger.error("a lookup timed out and was abandoned", { event: "service_discovery_refresh_thread_interrupt" });
    }
    using deadline = startDeadline(clock, this.#options.lookupTimeoutMs, signal);
    const running = { sinceMs: clock.monotonic() };
    this.#running = running;
    const ended = () => {
      if (this.#running === running) this.#running = undefined;
    };
    // A source may ignore its signal. `#running` stays set until the lookup ends, so that no second one runs beside it.
    const answer = source.lookup(deadline.signal);
    answer.then(ended, ended);
    return await abortable(answer, deadline.signal);
  }

  #bounded(servers: readonly DiscoveredServer[]): readonly DiscoveredServer[] {
    return servers.length <= maxServers ? servers : sampleServers(servers, maxServers, this.#samplerSeed).chosen.slice(0, maxServers);
  }

  #onAnswer(answer: readonly DiscoveredServer[]): void {
    const { source, clock, logger } = this.#deps;
    this.#lookups.add(1, { source: source.name, result: "ok" satisfies LookupResult });
    if (this.#failures > 0) logger.info("discovery has recovered", { source: source.name, failures: this.#failures });
    this.#failures = 0;
    this.#alarmed = false;
    this.#foundAtMs = clock.monotonic();
    this.#adopt(mergeAnswer(this.#listed, answer, this.#options, this.#deps.isUsable), { fresh: true });
    this.#save();
  }

  #onFailure(error: unknown): void {
    const { source, logger } = this.#deps;
    const result = resultOf(error);
    this.#lookups.add(1, { source: source.name, result });
    const fields = { event: "service_discovery_failure", source: source.name, result, ageMs: this.ageMs, servers: this.#applied.length };
    if (this.#failures++ === 0) logger.warn("discovery fails; the last list of database servers stays in use", { ...fields, error });
    else logger.debug("discovery still fails", { ...fields, error });
    if (this.#alarmed || !this.stale) return;
    this.#alarmed = true;
    logger.error("discovery has failed for too long; the list of database servers is outdated", { ...fields, error });
  }

  #adopt(listed: readonly ListEntry[], about: { readonly fresh: boolean }): void {
    const { logger } = this.#deps;
    this.#listed = listed;
    const max = Math.min(this.#options.maxReplicaPools, maxServers);
    const { chosen, excluded } = sampleServers(
      listed.map((entry) => entry.server),
      max,
      this.#samplerSeed,
    );
    const names = excluded.map(serverKey).sort();
    if (names.length > 0 && names.join() !== this.#excluded)
      logger.warn("discovery names more replicas than this process may use", { event: "host_list_limit_exceeded", max, excluded: names });
    this.#excluded = names.join();
    const changes = listChanges(this.#applied, chosen);
    if (changes.added.length + changes.removed.length > 0) {
      const lengths = { host_list_length: chosen.length, old_host_list_length: this.#applied.length };
      logger.info("list of database servers changed", { event: "host_list_update", ...lengths, ...changes });
    }
    this.#applied = chosen;
    try {
      this.#deps.apply(chosen, about);
    } catch (error) {
      logger.error("cannot apply the list of database servers", { event: "host_list_update", error });
    }
  }

  /** Saves the list in the background if it has changed or was saved more than a minute ago. One save runs at a time. */
  #save(): void {
    const { snapshot, logger, clock } = this.#deps;
    const servers = this.#listed.map((entry) => entry.server);
    const content = JSON.stringify(servers);
    if (!snapshot || this.#saving || (content === this.#saved.content && clock.monotonic() - this.#saved.atMs < saveEveryMs)) return;
    this.#saved = { content, atMs: clock.monotonic() };
    this.#saving = snapshot
      .save(servers)
      .catch((error) => {
        this.#saved = nothingSaved;
        logger.warn("cannot save the list of database servers", { event: "host_list_snapshot", error });
      })
      .finally(() => {
        this.#saving = undefined;
      });
  }
}

function resultOf(error: unknown): LookupResult {
  if (CodedError.is(error, "deadline_exceeded")) return "timeout";
  return CodedError.is(error, "not_found") ? "empty" : "failed";
}

/**
 * Chooses at most `max` of `servers`, spread evenly over hosts. Processes with different seeds choose different servers
 * and so share the load. An added or removed server changes the choice as little as possible. Primaries are always
 * chosen and not counted.
 */
export function sampleServers(servers: readonly DiscoveredServer[], max: number, seed: string): Sample {
  const candidates = servers.filter((server) => server.role !== "primary");
  if (candidates.length <= max) return { chosen: servers, excluded: [] };
  const byHost = new Map<string, { server: DiscoveredServer; rank: string }[]>();
  for (const server of candidates) {
    const ranked = { server, rank: rankOf(seed, serverKey(server)) };
    const host = server.host.toLowerCase();
    byHost.set(host, [...(byHost.get(host) ?? []), ranked]);
  }
  const order = [...byHost].map(([host, ranked]) => ({ hostRank: rankOf(seed, host), ranked: ranked.sort(byRank) }));
  const turns = order.flatMap(({ hostRank, ranked }) => ranked.map(({ server }, turn) => ({ server, turn, rank: hostRank })));
  turns.sort((a, b) => a.turn - b.turn || byRank(a, b));
  const chosen = new Set(turns.slice(0, max).map(({ server }) => server));
  return {
    chosen: servers.filter((server) => server.role === "primary" || chosen.has(server)),
    excluded: candidates.filter((server) => !chosen.has(server)),
  };
}

function rankOf(seed: string, key: string): string {
  return createHash("sha256").update(`${seed}\0${key}`).digest("hex");
}

function byRank(a: { rank: string }, b: { rank: string }): number {
  return compareUtf8(a.rank, b.rank);
}
