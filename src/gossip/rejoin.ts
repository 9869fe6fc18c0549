import { backoffMs, type Clock, CodedError, type Random, withJitter } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { bytesToIp, formatAddress, type GossipAddress } from "./address.ts";
import type { PushNodeState } from "./codec/message.ts";
import { LimitedWarnings } from "./limited-warnings.ts";
import type { NodeRecord } from "./node-record.ts";
import { runPeriodically } from "./periodic.ts";

export interface RejoinOptions {
  readonly rejoinIntervalMs: number;
  readonly rejoinMemoryMs: number;
}

export interface RejoinDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly nodes: () => readonly NodeRecord[];
  readonly self: () => GossipAddress;
  readonly resolve: (host: string, signal: AbortSignal) => Promise<readonly string[]>;
  /** Requests the peer's view without sending one. */
  readonly viewOf: (to: GossipAddress, signal: AbortSignal) => Promise<readonly PushNodeState[]>;
  /** Exchanges views with the peer. */
  readonly synchronize: (to: GossipAddress, signal: AbortSignal) => Promise<void>;
  readonly onAttempt: (to: GossipAddress, error: unknown) => void;
}

/** Limit of members that are remembered after the view has forgotten them. */
const maxPeers = 1024;
const firstDelayMs = 1000;
/** Members of larger clusters try less often, so that the attempts of all members together stay bounded. */
const undividedMembers = 32;

/**
 * Tries to reach failed members and the addresses given to {@link Member.join}, at a low rate and for a long time. This heals
 * partitions that last longer than the view remembers dead nodes, and it lets nodes start in any order. Another cluster may have taken
 * the address of a lost member, so views are exchanged only with a peer that knows a member of this cluster.
 */
export class Rejoiner {
  readonly #options: RejoinOptions;
  readonly #deps: RejoinDeps;
  readonly #seeds = new Map<string, GossipAddress>();
  readonly #peers = new Map<string, { address: GossipAddress; untilMs: number }>();
  #roundsAlone = 0;

  constructor(options: RejoinOptions, deps: RejoinDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Adds a join address, which is kept forever. */
  addSeed(address: GossipAddress): void {
    this.#seeds.set(formatAddress(address), address);
    this.#roundsAlone = 0;
  }

  /** Remembers a dead member that the view forgets. */
  remember(record: NodeRecord): void {
    const { host, port } = record;
    this.#peers.delete(record.name);
    this.#peers.set(record.name, { address: { host, port }, untilMs: this.#deps.clock.monotonic() + this.#options.rejoinMemoryMs });
    const oldest = this.#peers.keys().next().value;
    if (this.#peers.size > maxPeers && oldest !== undefined) this.#peers.delete(oldest);
  }

  /** Runs until the signal aborts. Never rejects. */
  run(signal: AbortSignal): Promise<void> {
    return runPeriodically(
      this.#deps.clock,
      signal,
      () => this.#nextDelayMs(),
      () => this.#attempt(signal),
    );
  }

  /**
   * Returns the delay before the next attempt: short at first while this member is alone, then `rejoinIntervalMs`. Jitter keeps
   * members out of step.
   */
  #nextDelayMs(): number {
    const { rejoinIntervalMs } = this.#options;
    const others = this.#deps.nodes().filter((node) => node.state === "alive" && !isAt(node, this.#deps.self())).length;
    if (others > 0) {
      this.#roundsAlone = 0;
      return withJitter(rejoinIntervalMs * Math.max(1, others / undividedMembers), "centered", this.#deps.random);
    }
    return withJitter(backoffMs(++this.#roundsAlone, firstDelayMs, rejoinIntervalMs), "centered", this.#deps.random);
  }

  /** Tries one address of each kind, so that many members that never return do not delay the one that does. */
  async #attempt(signal: AbortSignal): Promise<void> {
    const chosen = new Map<string, { to: GossipAddress; isTrusted: boolean }>();
    const { lost, forgotten, seeds } = await this.#candidates(signal);
    for (const kind of [lost, forgotten, seeds]) {
      const to = kind[kind.length === 0 ? 0 : this.#deps.random.int(kind.length)];
      if (to) chosen.set(formatAddress(to), { to, isTrusted: kind === seeds });
    }
    await Promise.all([...chosen.values()].map(({ to, isTrusted }) => this.#try(to, isTrusted, signal)));
  }

  async #try(to: GossipAddress, isTrusted: boolean, signal: AbortSignal): Promise<void> {
    try {
      if (!isTrusted && !this.#knowsUs(await this.#deps.viewOf(to, signal))) {
        throw new CodedError("cluster_mismatch", "the peer at a lost member's address knows no member of this cluster", { ...to });
      }
      await this.#deps.synchronize(to, signal);
      this.#deps.onAttempt(to, undefined);
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.onAttempt(to, error);
    }
  }

  /** Returns the addresses of dead members, of forgotten members, and of join targets, without those of live members. */
  async #candidates(signal: AbortSignal): Promise<Record<"lost" | "forgotten" | "seeds", GossipAddress[]>> {
    const nowMs = this.#deps.clock.monotonic();
    const nodes = this.#deps.nodes();
    for (const [name, { untilMs }] of this.#peers) {
      const found = nodes.find((node) => node.name === name);
      if (untilMs <= nowMs || (found && found.state !== "dead")) this.#peers.delete(name);
    }
    const lost = nodes.filter(({ state }) => state === "dead").map(({ host, port }) => ({ host, port }));
    const seeds: GossipAddress[] = [];
    for (const { host, port } of this.#seeds.values()) {
      const hosts = await this.#deps.resolve(host, signal).catch(() => []);
      signal.throwIfAborted();
      seeds.push(...hosts.map((each) => ({ host: each, port })));
    }
    const present = (address: GossipAddress) =>
      isAt(this.#deps.self(), address) ||
      this.#deps.nodes().some((node) => node.state !== "dead" && node.state !== "left" && isAt(node, address));
    const forgotten = [...this.#peers.values()].map(({ address }) => address);
    const absent = (addresses: GossipAddress[]) => addresses.filter((address) => !present(address));
    return { lost: absent(lost), forgotten: absent(forgotten), seeds: absent(seeds) };
  }

  /** Whether a peer's view contains a current or former member of this cluster, by name and address. */
  #knowsUs(view: readonly PushNodeState[]): boolean {
    const known = new Map([...this.#peers].map(([name, { address }]) => [name, formatAddress(address)]));
    for (const node of this.#deps.nodes()) known.set(node.name, formatAddress(node));
    return view.some(({ name, address, port }) => known.get(name) === formatAddress({ host: bytesToIp(address) ?? "", port }));
  }
}

function isAt(a: GossipAddress, b: GossipAddress): boolean {
  return a.host === b.host && a.port === b.port;
}

/** Logs the outcome of each attempt to reach a lost peer. Failures are routine, unless another cluster responds. */
export function logRejoinAttempts(deps: { readonly clock: Clock; readonly logger: Logger }): RejoinDeps["onAttempt"] {
  const refusals = new LimitedWarnings(deps);
  return (to, error) => {
    const fields = { address: formatAddress(to), error };
    if (error === undefined) deps.logger.info("reached a lost gossip peer", fields);
    else if (CodedError.is(error, "cluster_mismatch")) refusals.warn(error.message, fields);
    else deps.logger.debug("a lost gossip peer does not respond", fields);
  };
}
