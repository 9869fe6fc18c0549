import { CodedError, startDeadline } from "../base/index.ts";
import { inBatches, listAll, type ObjectStore } from "../objectstore/index.ts";
import type { TokenRevocations } from "../policy/auth/index.ts";
import type { RepositoryCheck } from "../repository/index.ts";
import { type MemberView, nodesWithoutProtection } from "../routing/index.ts";
import {
  describePin,
  type FormatPin,
  formatOf,
  parseRevocationKey,
  type Revocation,
  revocationOf,
  revokedTokensPrefix,
} from "../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";
import type { PersistedRevocations } from "./state/persisted-revocations.ts";

export interface RevokedTokensOptions {
  /** Whether the node accepts tokens at all. If not, it never reads the list. */
  readonly acceptsTokens: boolean;
}

export interface RevokedTokensDeps extends TaskDeps {
  readonly store: ObjectStore;
  readonly view: () => MemberView;
  /** The newest record format that every member reads. */
  readonly recordFormat: () => number;
  /** The members' lowest pin. It keeps a rollback open, which would make revoked tokens valid again. Default: none. */
  readonly pin?: () => FormatPin | undefined;
  /** The node's own copy of the list, which outlives a restart. Default: none. */
  readonly persisted?: PersistedRevocations;
}

/** Bounds how long a revoked token stays valid on other nodes, so it has no jitter. */
const refreshIntervalMs = 3000;
const refreshTimeoutMs = 10_000;
/** Every node lists them all at each refresh. */
const maxRevocations = 10_000;
/** A lost revocation is written again until this long after its token's expiry, which is long before any node may delete it. */
const restoreMarginMs = 24 * 3_600_000;

interface StoredRevocation extends Revocation {
  readonly lastModifiedMs: number;
}

/** The revoked tokens in the object store, and this node's copy of their list, from which it restores those that the store loses. */
export class RevokedTokens implements TokenRevocations {
  /** Refreshes the list. Undefined if the node accepts no tokens. */
  readonly task: PeriodicTask | undefined;
  readonly #options: RevokedTokensOptions;
  readonly #deps: RevokedTokensDeps;
  /** By the token's digest. Only expiry removes one, so a late or incomplete listing makes no token valid again. */
  readonly #revoked: Map<string, Revocation>;
  /** Whether the list has grown since it was persisted. */
  #hasGrown = false;
  /** Why a lost revocation could not be written again; "" if none is lost. */
  #restoreFailure = "";
  #isLoaded = false;
  /** Why the last refresh failed; "" if it succeeded. */
  #failure = "";

  constructor(options: RevokedTokensOptions, deps: RevokedTokensDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#revoked = new Map(deps.persisted?.read().map((revocation) => [revocation.digest, revocation]));
    const failureLog = { message: "the revoked tokens cannot be read" };
    const work = (signal: AbortSignal) => this.#load(signal);
    this.task = options.acceptsTokens
      ? new PeriodicTask({ name: "token_revocations", intervalMs: refreshIntervalMs, jitter: 0, work, failureLog }, deps)
      : undefined;
  }

  get areEnforced(): boolean {
    return this.#obstacle() === undefined;
  }

  /** The status check; none if the node accepts no tokens. */
  get checks(): readonly RepositoryCheck[] {
    if (!this.#options.acceptsTokens) return [];
    const message = this.#problem();
    return [{ name: "token_revocations", ok: message === "", message }];
  }

  has(digest: string): boolean {
    if (this.#isLoaded) return this.#revoked.has(digest);
    throw new CodedError("node_unavailable", "this node has not loaded the revoked tokens yet", {}, { retryAfterMs: refreshIntervalMs });
  }

  async add(digest: string, expiresAtMs: number, signal: AbortSignal): Promise<void> {
    const obstacle = this.#obstacle();
    if (obstacle !== undefined) throw new CodedError("failed_precondition", obstacle);
    const stored = await this.#deleteExpired(await this.#list(signal), signal);
    if (stored.length >= maxRevocations && !stored.some((revocation) => revocation.digest === digest)) {
      throw new CodedError("limit_exceeded", `${maxRevocations} tokens are revoked already; replace the key in http.token_keys instead`);
    }
    const revocation = revocationOf(digest, expiresAtMs);
    await this.#deps.store.put(revocation.key, new Uint8Array(), signal);
    this.#remember([revocation]);
  }

  /** Reads the list once. If that fails, the last list stays. Never rejects. */
  async refresh(signal: AbortSignal): Promise<void> {
    await this.task?.runOnce(signal).catch(() => {});
  }

  async #load(signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps;
    using deadline = startDeadline(clock, refreshTimeoutMs, signal);
    // One that is added during the listing is not lost.
    const known = [...this.#revoked.values()];
    try {
      const stored = await this.#list(deadline.signal);
      for (const { digest, keptUntilMs } of this.#revoked.values()) if (keptUntilMs < clock.now()) this.#revoked.delete(digest);
      this.#remember(stored);
      this.#isLoaded = true;
      this.#failure = "";
      await this.#restoreLost(known, stored, deadline.signal);
    } catch (error) {
      this.#failure = error instanceof Error ? error.message : String(error);
      throw error;
    }
  }

  #remember(revocations: readonly Revocation[]): void {
    const { clock, persisted } = this.#deps;
    for (const revocation of revocations) {
      this.#hasGrown ||= !this.#revoked.has(revocation.digest) && revocation.keptUntilMs >= clock.now();
      this.#revoked.set(revocation.digest, revocation);
    }
    if (this.#hasGrown) this.#hasGrown = persisted?.write([...this.#revoked.values()]) === false;
  }

  /** Never rejects, because the list is valid without it. */
  async #restoreLost(known: readonly Revocation[], stored: readonly Revocation[], signal: AbortSignal): Promise<void> {
    const { store, clock, logger } = this.#deps;
    const digests = new Set(stored.map(({ digest }) => digest));
    const lost = known.filter(({ digest, expiresAtMs }) => !digests.has(digest) && expiresAtMs + restoreMarginMs > clock.now());
    try {
      await inBatches(lost, ({ key }) => store.put(key, new Uint8Array(), signal));
      if (lost.length > 0) logger.warn("the object store had lost token revocations, which were written again", { count: lost.length });
      this.#restoreFailure = "";
    } catch (error) {
      this.#restoreFailure = error instanceof Error ? error.message : String(error);
    }
  }

  async #list(signal: AbortSignal): Promise<readonly StoredRevocation[]> {
    return (await listAll(this.#deps.store, revokedTokensPrefix, signal)).flatMap(({ key, lastModifiedMs }) => {
      const revocation = parseRevocationKey(key);
      return revocation ? [{ ...revocation, lastModifiedMs }] : [];
    });
  }

  /** Returns the others. The store's timestamps confirm the expiry, so that a node whose clock is ahead deletes nothing early. */
  async #deleteExpired(stored: readonly StoredRevocation[], signal: AbortSignal): Promise<readonly Revocation[]> {
    const storeTimeMs = stored.reduce((newest, { lastModifiedMs }) => Math.max(newest, lastModifiedMs), 0);
    const nowMs = Math.min(storeTimeMs, this.#deps.clock.now());
    for (const { key, keptUntilMs } of stored) if (keptUntilMs < nowMs) await this.#deps.store.delete(key, signal);
    return stored.filter(({ keptUntilMs }) => keptUntilMs >= nowMs);
  }

  /** Why no token can be revoked now. */
  #obstacle(): string | undefined {
    const pin = this.#deps.pin?.();
    if (pin && pin.format < formatOf.tokenRevocations) {
      return `${describePin(pin)}, and a rollback would make the token valid again; remove that key, or replace the key in http.token_keys`;
    }
    if (this.#deps.recordFormat() >= formatOf.tokenRevocations) return undefined;
    return "a node of the cluster may run an older version that does not enforce token revocations; upgrade or start it first";
  }

  #problem(): string {
    if (this.#failure !== "") {
      const effect = this.#isLoaded ? "tokens that are revoked meanwhile stay valid here" : "this node refuses all tokens";
      return `the revoked tokens cannot be read, so ${effect}: ${this.#failure}`;
    }
    if (this.#restoreFailure !== "") return `the store has lost a revocation, which cannot be written again: ${this.#restoreFailure}`;
    const nodes = this.#revoked.size === 0 ? [] : nodesWithoutProtection(this.#deps.view());
    return nodes.length === 0 ? "" : `these nodes accept revoked tokens; upgrade or stop them: ${nodes.join(", ")}`;
  }
}
