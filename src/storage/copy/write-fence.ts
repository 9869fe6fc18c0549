import { CodedError, randomHex, SingleFlight, startDeadline } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { elapsedSince, type Instant, instantOf, withDriftMargin } from "../leases/instant.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { describeMove, type RecordedId, readRecordedId, unopenedCopy, writeClusterId } from "../records/recorded-id.ts";
import { provisionalWarning } from "./admit-copy.ts";
import { isCurrentState, type RecordedCopyState, readCopyState, writeCopyState } from "./copy-state.ts";
import { deleteHeartbeat, writeHeartbeat } from "./heartbeats.ts";
import type { StoreIdentity } from "./store-identity.ts";

/** On an idle node, the check replaces the probe of a bucket. */
const checkIntervalMs = 2000;
/** A write is acknowledged only if it ended within this time after a read was sent that found no mark of a move. */
const termMs = 5000;
/** A running node checks its store within this time. After the mark of a move, every acknowledged write has ended by then. */
export const fenceWaitMs: number = withDriftMargin(termMs);
/** If a client wrote to a backup by mistake, the next scheduled pass reports that before any history is collected. */
const keepGarbageMs = 24 * 3_600_000;
const closeTimeoutMs = 2000;

/** For clients, who need not know where the store is. */
const movedAway = "the object store was moved, and this node takes no more writes; an operator must restart it on the new one";
const takenOver = "gitaly store copy has updated this copy since the node started; correct object_storage.url, and restart the node";

/** A node's right to write to its store. It ends when the store is moved, or when a pass takes a provisional copy back. */
export class WriteFence implements AsyncDisposable {
  /** Checks the store in the background, so that a write needs no request for that. */
  readonly task: PeriodicTask;
  /** Why this node must not write although the store allows it; "" if there is no such reason. */
  externalRefusal = "";
  readonly #deps: StoreDeps & TaskDeps;
  readonly #heartbeatId: string;
  readonly #flights = new SingleFlight<void>();
  /** Undefined until the node has claimed the store. */
  #clusterId: string | undefined;
  /** When the last successful check was sent. */
  #checkedAt: Instant | undefined;
  #refusal = "";
  /** The state of the copy while no client has written to it. */
  #provisional: RecordedCopyState | undefined;
  /** Whether the copy has just become served, so that its `cluster-id` may not hold the id yet. */
  #owesId = false;
  #hasHeartbeat = false;
  #keepsGarbageUntilMs = 0;

  constructor(deps: StoreDeps & TaskDeps) {
    this.#deps = deps;
    this.#heartbeatId = randomHex(deps.random, 16);
    // `StoreWatch` reports an outage.
    const work = (signal: AbortSignal) => this.#check(signal).catch(ignoreOutage);
    this.task = new PeriodicTask({ name: "write_fence", intervalMs: checkIntervalMs, jitter: 0, work }, deps);
  }

  /** Why the node takes no writes, and how to go on; "" if it takes them. */
  get refusal(): string {
    return this.#refusal || this.externalRefusal;
  }

  /** Whether the store is a copy that a pass may still update. Background work must not change its repositories. */
  get isProvisional(): boolean {
    return this.#provisional !== undefined;
  }

  /** Whether background work may change repositories. */
  get allowsMaintenance(): boolean {
    return !this.isProvisional && this.refusal === "";
  }

  /** Whether background work may delete repositories and their files. */
  get allowsCollection(): boolean {
    return this.allowsMaintenance && this.#deps.clock.now() >= this.#keepsGarbageUntilMs;
  }

  /** What `status` says about a copy whose maintenance is suspended; undefined if nothing is. */
  get notice(): string | undefined {
    if (this.isProvisional) return provisionalWarning;
    if (this.allowsCollection || !this.allowsMaintenance) return undefined;
    return `in case this copy was a backup, garbage collection and expiry wait until ${new Date(this.#keepsGarbageUntilMs).toISOString()}`;
  }

  /** Call this after `claimStore`. Until then, all writes pass. Errors: `failed_precondition`, `store_unavailable`. */
  async begin({ clusterId, originId, sourceId }: StoreIdentity, signal: AbortSignal): Promise<void> {
    const isCopy = clusterId !== originId || sourceId !== undefined;
    const mayBeProvisional = isCopy || (await readRecordedId(this.#deps.store, signal))?.id === unopenedCopy;
    const state = mayBeProvisional ? await readCopyState(this.#deps, signal).catch(ifDamaged(undefined)) : undefined;
    this.#clusterId = clusterId;
    if (state?.clusterId === clusterId) this.#adopt(state);
    await this.#check(signal);
    if (this.#refusal !== "") throw new CodedError("failed_precondition", this.#refusal, { store: this.#deps.store.description });
  }

  /**
   * Call this before a write, and again before its success is reported. Sends a request only if the background check is overdue. Errors:
   * `store_refuses_writes`, `store_unavailable`.
   */
  async verify(signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps;
    if (this.#clusterId === undefined) return;
    const calledAt = instantOf(clock);
    const isCovered = () => this.#checkedAt && elapsedSince(this.#checkedAt, clock) - elapsedSince(calledAt, clock) < termMs;
    while (this.refusal === "" && !isCovered()) await this.#check(signal);
    if (this.#refusal !== "" && this.#refusal !== takenOver) throw new CodedError("store_refuses_writes", movedAway);
    if (this.refusal !== "") throw new CodedError("store_refuses_writes", this.refusal);
  }

  /** Call this before a change to a repository. It makes a provisional copy a served one. Errors: those of `verify`; `outcome_unknown`. */
  async endProvisional(signal: AbortSignal): Promise<void> {
    if (!this.#provisional) return;
    await this.#flights.run("serve", signal, async (shared) => {
      const state = this.#provisional;
      if (!state) return;
      const keepsGarbageUntilMs = this.#deps.clock.now() + keepGarbageMs;
      await writeCopyState(state, { ...state, phase: "served", keepsGarbageUntilMs }, this.#deps, shared);
      await this.#read(shared);
    });
    if (this.#provisional) throw new CodedError("store_refuses_writes", takenOver);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using deadline = startDeadline(this.#deps.clock, closeTimeoutMs);
    // A pass waits for a heartbeat that is left, and then deletes it.
    await this.#endHeartbeat(deadline.signal).catch(() => {});
  }

  #check(signal: AbortSignal): Promise<void> {
    // A request that hangs delays only those who joined it within its interval.
    const interval = Math.floor(this.#deps.clock.monotonic() / checkIntervalMs);
    return this.#flights.run(`check ${interval}`, signal, (shared) => this.#read(shared));
  }

  async #read(signal: AbortSignal): Promise<void> {
    const { store, clock } = this.#deps;
    const sentAt = instantOf(clock);
    await this.#followCopy(signal);
    const owesId = this.#owesId;
    const recorded = await readRecordedId(store, signal).catch(ignoreDamage);
    if (this.#refusal === takenOver) return;
    // Of two overlapping checks, the older one must not undo the newer one.
    if (!recorded?.movedTo && sentAt.monotonicMs < (this.#checkedAt?.monotonicMs ?? sentAt.monotonicMs)) return;
    this.#noteId(recorded);
    this.#checkedAt = sentAt;
    const id = this.#clusterId;
    if (owesId && recorded?.id === unopenedCopy && id !== undefined) await writeClusterId(store, id, signal);
    if (owesId) this.#owesId = false;
  }

  /** A lost or damaged id changes nothing: it does not stop a cluster, and does not lift a mark. */
  #noteId(recorded: RecordedId | undefined): void {
    if (recorded?.movedTo) this.#refuse(describeMove(recorded.movedTo));
    else if (recorded?.id === this.#clusterId && this.#refusal !== "") {
      this.#refusal = "";
      this.#deps.logger.info("the move of the object store was undone");
    }
  }

  /** Writes the heartbeat while the copy is provisional, and learns when that ends. */
  async #followCopy(signal: AbortSignal): Promise<void> {
    const state = this.#provisional;
    if (state && this.#refusal !== takenOver && !(await isCurrentState(state, this.#deps, signal))) {
      this.#adopt(await readCopyState(this.#deps, signal), state);
    }
    if (!this.#provisional || this.#refusal === takenOver) return await this.#endHeartbeat(signal);
    this.#hasHeartbeat = true;
    await writeHeartbeat(this.#deps.store, this.#heartbeatId, signal);
  }

  /** `known` is the provisional state that `state` has replaced. Any record between them is that of a pass. */
  #adopt(state: RecordedCopyState | undefined, known?: RecordedCopyState): void {
    if (state?.phase === "served" && (!known || state.record.n === known.record.n + 1)) {
      this.#provisional = undefined;
      this.#owesId = true;
      this.#keepsGarbageUntilMs = state.keepsGarbageUntilMs ?? 0;
    } else if (state?.isProvisional && !known) this.#provisional = state;
    else this.#refuse(takenOver);
  }

  async #endHeartbeat(signal: AbortSignal): Promise<void> {
    if (this.#hasHeartbeat) await deleteHeartbeat(this.#deps.store, this.#heartbeatId, signal);
    this.#hasHeartbeat = false;
  }

  #refuse(reason: string): void {
    if (this.#refusal !== reason) this.#deps.logger.error("this node takes no more writes", { reason });
    this.#refusal = reason;
  }
}

function ignoreOutage(error: unknown): void {
  if (!CodedError.is(error, "store_unavailable")) throw error;
}

function ignoreDamage(error: unknown): undefined {
  if (!CodedError.is(error, "corrupt") && !CodedError.is(error, "limit_exceeded")) throw error;
}
