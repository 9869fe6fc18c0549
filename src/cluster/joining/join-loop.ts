import { backoffMs, CodedError, startDeadline, withJitter } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import type { Counter } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { isAuthError } from "../peer-client.ts";
import {
  cannotJoin,
  checkCluster,
  maxAddressesPerTarget,
  type PeerResponse,
  type QueryPeersDeps,
  queryAddress,
  resolveTarget,
  type SeedAddress,
  setupHint,
} from "./query-peers.ts";

export interface JoinLoopDeps extends QueryPeersDeps, TaskDeps {
  readonly clusterId: string;
  readonly self: string;
  /** Whether a request to the address would bring nothing new, because this node or a live member is there. */
  readonly isKnown: (target: JoinAddress, address: SeedAddress) => boolean;
  /** Whether the response comes from this node or from a live member. */
  readonly isMember: (response: PeerResponse) => boolean;
  /**
   * Verifies the paths to and from the responding node, and joins it. False if that failed for a reason that is reported elsewhere.
   * Errors: `failed_precondition` if another live node has this name, `cluster_mismatch`, `node_unavailable`.
   */
  readonly join: (response: PeerResponse, signal: AbortSignal) => Promise<boolean>;
  /** Whether the node may start although a target has this response from another cluster. Default: never. */
  readonly isTolerated?: (other: PeerResponse) => boolean;
  /** Called with each response, also from another cluster. */
  readonly onResponse?: (response: PeerResponse) => void;
  /** Adopts the ring settings that a member reports, where this node has none. */
  readonly inherit: (response: PeerResponse) => void;
  /** Whether no other live member is known. */
  readonly alone: () => boolean;
  /** Whether a member is known to have failed, as opposed to having left. */
  readonly hasFailedMember: () => boolean;
  /** Whether the node had peers before this start. Default: no. */
  readonly hadPeersBefore?: boolean;
  readonly refused: Counter;
}

/** Why an address of a join target was not joined. */
interface JoinFailure {
  /** Undefined if the failure is reported elsewhere. */
  readonly message: string | undefined;
  /** Follows the message while the node has never had a peer. */
  readonly hint?: string;
  /** Whether a node responded there. If not, it may simply be down. */
  readonly hasResponded: boolean;
  /** Undefined if the failure is not that of one address. */
  readonly address?: SeedAddress;
}

/** How often the names are resolved again, and the longest pause between two attempts. */
const intervalMs = 10_000;
const firstRetryMs = 500;
const attemptTimeoutMs = 30_000;

/**
 * Joins every node behind the join targets that is not a member yet, for as long as the node runs. So parts of a cluster that formed
 * separately merge as soon as a join address of one part leads to the other.
 */
export class JoinLoop {
  /** Runs the rounds after the first, which is the caller's. */
  readonly task: PeriodicTask;
  readonly #targets: readonly JoinAddress[];
  readonly #deps: JoinLoopDeps;
  readonly #failures = new Map<JoinAddress, readonly JoinFailure[]>();
  #logged: readonly string[] = [];
  #failedRounds = 0;
  #hasPeers = false;
  #hasEverHadPeers: boolean;
  /** This node was in its cluster until the others left cleanly, so silence at a join address is expected. */
  #isLastMember = false;

  constructor(targets: readonly JoinAddress[], deps: JoinLoopDeps) {
    this.#targets = targets;
    this.#deps = deps;
    this.#hasEverHadPeers = deps.hadPeersBefore ?? false;
    this.task = new PeriodicTask({ name: "join", intervalMs: () => this.#pauseMs(), work: (signal) => this.round(false, signal) }, deps);
  }

  /** The failures that leave this node outside of a cluster that it should be in. */
  get problems(): readonly string[] {
    const isOutside = this.#deps.alone() && !this.#isLastMember;
    return this.#messages(({ hasResponded }) => hasResponded || isOutside);
  }

  /** The join addresses that do not respond, for a node that has peers or is the last to stay. */
  get notes(): readonly string[] {
    if (this.#isLastMember) return ["the other members have left"];
    return this.#messages(({ hasResponded }) => !hasResponded);
  }

  /**
   * Tries each target once. With `strict`, rejects with `cluster_mismatch` for a target of another cluster and with `failed_precondition`
   * if another live node has this name. Without it, these are reported as problems.
   */
  async round(strict: boolean, signal: AbortSignal): Promise<void> {
    await Promise.all(this.#targets.map(async (target) => this.#record(target, await this.#tryTarget(target, strict, signal))));
  }

  /** Takes the errors of an earlier request to each target in place of a first round. */
  startWith(errors: ReadonlyMap<JoinAddress, unknown>): void {
    for (const [target, error] of errors) {
      // A target may lead to this node, which cannot respond before it has started.
      const isSelf = CodedError.is(error) && error.fields["node"] === this.#deps.self;
      this.#record(target, [{ message: isSelf ? undefined : cannotJoin(target, error), hint: setupHint(error), hasResponded: false }]);
    }
  }

  /** Call this when the members have changed. A node that has lost its last peer, or found its first, tries its targets soon. */
  noteMembers(): void {
    const hadPeers = this.#hasPeers;
    this.#hasPeers = !this.#deps.alone();
    this.#hasEverHadPeers ||= this.#hasPeers;
    if (hadPeers === this.#hasPeers) return;
    this.#isLastMember = hadPeers && !this.#deps.hasFailedMember();
    this.#logNotes();
    this.task.wake(firstRetryMs);
  }

  /** The pause before the next round. It begins short after a failure. */
  #pauseMs(): number {
    const hasFailures = [...this.#failures.values()].some((failures) => failures.length > 0);
    this.#failedRounds = hasFailures ? this.#failedRounds + 1 : 0;
    return hasFailures ? withJitter(backoffMs(this.#failedRounds, firstRetryMs, intervalMs), "equal", this.#deps.random) : intervalMs;
  }

  async #tryTarget(target: JoinAddress, strict: boolean, signal: AbortSignal): Promise<readonly JoinFailure[]> {
    let addresses: readonly SeedAddress[];
    try {
      addresses = await resolveTarget(target, this.#deps, signal);
    } catch (error) {
      signal.throwIfAborted();
      return [{ message: cannotJoin(target, error), hasResponded: false }];
    }
    const unknown = addresses.filter((address) => !this.#deps.isKnown(target, address)).slice(0, maxAddressesPerTarget);
    const failures = await Promise.all(unknown.map((address) => this.#tryAddress(target, address, strict, signal)));
    return failures.filter((failure) => failure !== undefined);
  }

  async #tryAddress(target: JoinAddress, address: SeedAddress, strict: boolean, signal: AbortSignal): Promise<JoinFailure | undefined> {
    const { clock, clusterId, logger, isMember, join, inherit, refused } = this.#deps;
    using deadline = startDeadline(clock, attemptTimeoutMs, signal);
    let response: PeerResponse | undefined;
    try {
      response = await queryAddress(target, address, this.#deps, deadline.signal);
      this.#deps.onResponse?.(response);
      checkCluster(response, target, clusterId);
      if (!isMember(response)) {
        if (!(await join(response, deadline.signal))) return { message: undefined, hasResponded: true };
        logger.info("joined the cluster through a join address", { target: target.text, member: response.node });
      }
      inherit(response);
      return undefined;
    } catch (error) {
      signal.throwIfAborted();
      const isMismatch = CodedError.is(error, "cluster_mismatch");
      const isTolerated = response !== undefined && response.clusterId !== clusterId && this.#deps.isTolerated?.(response) === true;
      if (strict && !isTolerated && (isMismatch || CodedError.is(error, "failed_precondition"))) throw error;
      if (isMismatch) refused.add();
      const hasResponded = response !== undefined || isMismatch || isAuthError(error);
      return { message: cannotJoin(target, error), hint: setupHint(error), hasResponded, address };
    }
  }

  #record(target: JoinAddress, failures: readonly JoinFailure[]): void {
    this.#failures.set(target, failures);
    this.#logNotes();
  }

  /** Logs each note when it appears. The membership check logs the problems. */
  #logNotes(): void {
    const notes = this.#deps.alone() ? [] : this.notes;
    const fresh = notes.filter((note) => !this.#logged.includes(note));
    for (const reason of fresh) this.#deps.logger.warn("a join address does not respond", { reason });
    this.#logged = notes;
  }

  #messages(isWanted: (failure: JoinFailure) => boolean): readonly string[] {
    // A node may have become a member by another way since the last round.
    const current = [...this.#failures].flatMap(([target, failures]) =>
      failures.filter(({ address, hasResponded }) => hasResponded || !address || !this.#deps.isKnown(target, address)),
    );
    const textOf = ({ message, hint = "" }: JoinFailure) => (message === undefined ? [] : [message + (this.#hasEverHadPeers ? "" : hint)]);
    return [...new Set(current.filter(isWanted).flatMap(textOf))].sort();
  }
}
