import { CodedError, deferred, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import type { MonitorDeps } from "../../tasks/index.ts";
import { formatOf } from "../records/formats.ts";
import type { Generation, Lease } from "../records/generation.ts";
import { type GenerationDraft, generationLimits } from "../records/generation-codec.ts";
import type { SlotLeases } from "../records/slot.ts";
import { Grants, maxUnconfirmedMs, type Standing } from "./grants.ts";
import { instantOf, withDriftMargin } from "./instant.ts";
import { type LeaseCounters, leaseCounters } from "./lease-counts.ts";
import { hasFlag, type LeaseFlagsDeps } from "./lease-flags.ts";
import { OwnLease } from "./own-lease.ts";
import { Revocations } from "./revocations.ts";

export interface ReadLeasesOptions {
  /** Whether this node takes a lease. Without one, it still recalls those of others. */
  readonly holdsLease: boolean;
  /** Default 3,000. */
  readonly termMs?: number;
  /** The most repositories that this node serves under its lease. Default 10,000. */
  readonly maxGrants?: number;
}

/** Tells a holder to stop serving the generations up to `n` of a repository from memory. */
export interface Recall {
  readonly leaseId: string;
  readonly path: string;
  readonly n: number;
}

/** The members of the cluster, as gossip knows them. */
export interface LeasePeers {
  /** Sends a recall to the live member that announces its lease. Resolves with whether one confirmed it. Never rejects. */
  recall(recall: Recall, signal: AbortSignal): Promise<boolean>;
  /** The ids of the leases that the owners of a repository announce, including this node's if it is one. */
  leasesOfOwners(path: string): readonly string[];
  /** The leases that the live members announce, including this node's. */
  leases(): readonly Lease[];
}

export interface ReadLeasesDeps extends LeaseFlagsDeps, MonitorDeps {
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Default: none is known, so every holder is revoked. */
  readonly peers?: LeasePeers;
  /** Called when this node has a new lease to announce. */
  readonly onNewLease?: () => void;
}

const noPeers: LeasePeers = { recall: async () => false, leasesOfOwners: () => [], leases: () => [] };

/** A node's part in the protocol of read leases, as a holder and as a writer. docs/design/read-leases.md has the rules. */
export class ReadLeases implements SlotLeases, Disposable {
  readonly counters: LeaseCounters;
  readonly #deps: ReadLeasesDeps;
  readonly #peers: LeasePeers;
  readonly #own: OwnLease | undefined;
  readonly #grants: Grants;
  readonly #revocations: Revocations;
  readonly #ownWrites = new Map<string, Promise<Generation | undefined>>();
  readonly #closing = sharedAbortController();

  constructor({ holdsLease, termMs = 3000, maxGrants = 10_000 }: ReadLeasesOptions, deps: ReadLeasesDeps) {
    const closing = this.#closing.signal;
    const onRevoked = () => {
      this.counters.add("revocationsReceived");
      deps.onNewLease?.();
    };
    this.counters = leaseCounters(deps.metrics);
    this.#deps = deps;
    this.#peers = deps.peers ?? noPeers;
    this.#own = holdsLease ? new OwnLease(termMs, { ...deps, closing, onRevoked }) : undefined;
    this.#grants = new Grants(maxGrants, deps.clock);
    this.#revocations = new Revocations({ ...deps, closing, onRevoking: () => this.counters.add("revocationsSent") });
  }

  /** The lease that this node announces; undefined if it takes none. */
  get lease(): Lease | undefined {
    return this.#own?.lease;
  }

  /** False without a lease, for a while after a revocation, and after `release`. */
  get isUsable(): boolean {
    return this.#own?.isUsable === true;
  }

  /** Why the last renewal failed; "" if it succeeded. */
  get renewalError(): string {
    return this.#own?.renewalError ?? "";
  }

  /** Whether this node may serve a generation from memory right now. Only `granted` says so. */
  standingOf(generation: Generation): Standing {
    if (!this.#own) return { state: "ungranted" };
    const standing = this.#grants.standingOf(generation, this.#own.lease.id);
    if (standing.state === "ungranted") return standing;
    return this.#own.use() || standing.state !== "granted" ? standing : { state: "unconfirmed" };
  }

  /** Call this before a lookup of the newest generation, and the result with what it has found. */
  expectLookup(): (newest: Generation) => void {
    const sentAt = instantOf(this.#deps.clock);
    return (newest) => this.#grants.confirm(newest, sentAt);
  }

  /** Whether a lease has been revoked by now. Errors: `store_unavailable`. */
  isRevoked({ id }: Lease, signal: AbortSignal): Promise<boolean> {
    return hasFlag(this.#deps, id, "revoked", signal);
  }

  /** Notes another node's recall. Returns false if the lease is not this process's. */
  confirmRecall({ leaseId, path, n }: Recall): boolean {
    if (leaseId !== this.#own?.lease.id) return false;
    this.#grants.recall(path, n);
    this.counters.add("recallsReceived");
    return true;
  }

  /** The holders that a new record names: those of its base that still own the repository, and this node if it does. */
  holdersOf({ path, state, holders }: Pick<GenerationDraft, "path" | "state" | "holders">): readonly Lease[] {
    const own = this.#own?.isUsable ? [this.#own.lease] : [];
    if (state !== "live" || holders.length + own.length === 0) return [];
    const owners = this.#peers.leasesOfOwners(path);
    const others = holders.filter((holder) => holder.id !== this.#own?.lease.id && !this.#revocations.hasEnded(holder));
    return [...others, ...own].filter(({ id }) => owners.includes(id)).slice(0, generationLimits.holders);
  }

  async clearHolders(path: string, n: number, holders: readonly Lease[], signal: AbortSignal): Promise<void> {
    await Promise.all(holders.map((holder) => this.#clearHolder(holder, { leaseId: holder.id, path, n }, signal)));
  }

  expectGrant(generation: Generation): (isWon: boolean) => void {
    const own = this.#own;
    const holder = generation.holders.find(({ id }) => id === own?.lease.id);
    if (!own || !holder) return () => {};
    // Reads usually follow a write, so the lease should be valid by then.
    own.use();
    const grant = this.#grants.expect(generation, holder.id);
    const { promise, resolve } = deferred<Generation | undefined>();
    this.#ownWrites.set(generation.path, promise);
    return (isWon) => {
      if (isWon) grant();
      if (this.#ownWrites.get(generation.path) === promise) this.#ownWrites.delete(generation.path);
      resolve(isWon ? generation : undefined);
    };
  }

  /** Set while a record that names this node's lease is in flight. Resolves with its generation if it wins its slot. */
  ownWrite(path: string): Promise<Generation | undefined> | undefined {
    return this.#ownWrites.get(path);
  }

  /** Ends the lease of a member that is gone, before a write has to wait for that. */
  endInBackground(lease: Lease): void {
    // A write that needs the lease ended tries again, and reports the error.
    this.#revocations.end(lease, this.#closing.signal).catch(() => {});
  }

  /** The stand-in for a damaged record, with every known lease as a holder, so that its writer recalls them. */
  withPossibleHolders(standIn: Generation): Generation {
    const holders = new Map([...standIn.holders, ...this.#peers.leases()].map((lease) => [lease.id, lease]));
    return { ...standIn, holders: [...holders.values()] };
  }

  /** Waits until no holder serves the generation of a damaged record, even one that gossip does not know. `last` is the last readable one. */
  async outlastUnknownHolders(last: Generation, signal: AbortSignal): Promise<void> {
    if (last.format < formatOf.leases && this.#peers.leases().length === 0) return;
    const waitMs = withDriftMargin(maxUnconfirmedMs);
    this.#deps.logger.info("waiting until no node serves a damaged generation under its read lease", { relativePath: last.path, waitMs });
    await this.#deps.clock.sleep(waitMs, signal);
  }

  /** Ends this node's lease for good, so that no writer waits for it. Never rejects. */
  async release(): Promise<void> {
    await this.#own?.release();
  }

  [Symbol.dispose](): void {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
  }

  async #clearHolder(holder: Lease, recall: Recall, signal: AbortSignal): Promise<void> {
    if (holder.id === this.#own?.lease.id) return this.#grants.recall(recall.path, recall.n);
    if (this.#revocations.hasEnded(holder) || (await this.#recall(holder, recall, signal))) return;
    await this.#revocations.end(holder, signal);
  }

  async #recall({ termMs }: Lease, recall: Recall, signal: AbortSignal): Promise<boolean> {
    using deadline = startDeadline(this.#deps.clock, termMs / 3, signal);
    const isConfirmed = await this.#peers.recall(recall, deadline.signal);
    // A caller that gives up is no reason to revoke a lease.
    signal.throwIfAborted();
    this.counters.add(isConfirmed ? "recallsConfirmed" : "recallsUnconfirmed");
    return isConfirmed;
  }
}
