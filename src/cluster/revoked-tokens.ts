import { CodedError, startDeadline } from "../base/index.ts";
import { type ListedObject, listAll, type ObjectStore } from "../objectstore/index.ts";
import type { TokenRevocations } from "../policy/auth/index.ts";
import type { RepositoryCheck } from "../repository/index.ts";
import { type MemberView, nodesWithoutProtection } from "../routing/index.ts";
import { describePin, type FormatPin, formatOf, revokedTokensPrefix } from "../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";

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
}

/** Bounds how long a revoked token stays valid on other nodes, so it has no jitter. */
const refreshIntervalMs = 3000;
const refreshTimeoutMs = 10_000;
/** Every node lists them all at each refresh. */
const maxRevocations = 10_000;
/** A revocation outlives its token by this much, for nodes whose clock is behind. */
const retentionMs = 7 * 24 * 3_600_000;
const namePattern = /^(\d{1,12})\.([0-9a-f]{64})$/;

interface Revocation extends ListedObject {
  readonly digest: string;
  readonly expiresAtMs: number;
}

/** The revoked tokens in the object store, and this node's copy of their list. */
export class RevokedTokens implements TokenRevocations {
  /** Refreshes the list. Undefined if the node accepts no tokens. */
  readonly task: PeriodicTask | undefined;
  readonly #options: RevokedTokensOptions;
  readonly #deps: RevokedTokensDeps;
  /** The expiry of each token, by its digest. Only expiry removes one, so a late or incomplete listing makes no token valid again. */
  readonly #revoked = new Map<string, number>();
  #isLoaded = false;
  /** Why the last refresh failed; "" if it succeeded. */
  #failure = "";

  constructor(options: RevokedTokensOptions, deps: RevokedTokensDeps) {
    this.#options = options;
    this.#deps = deps;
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
    await this.#deps.store.put(`${revokedTokensPrefix}${expiresAtMs / 1000}.${digest}`, new Uint8Array(), signal);
    this.#revoked.set(digest, expiresAtMs);
  }

  /** Reads the list once. If that fails, the last list stays. Never rejects. */
  async refresh(signal: AbortSignal): Promise<void> {
    await this.task?.runOnce(signal).catch(() => {});
  }

  async #load(signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps;
    using deadline = startDeadline(clock, refreshTimeoutMs, signal);
    try {
      const stored = await this.#list(deadline.signal);
      for (const [digest, expiresAtMs] of this.#revoked) if (expiresAtMs + retentionMs < clock.now()) this.#revoked.delete(digest);
      for (const { digest, expiresAtMs } of stored) this.#revoked.set(digest, expiresAtMs);
      this.#isLoaded = true;
      this.#failure = "";
    } catch (error) {
      this.#failure = error instanceof Error ? error.message : String(error);
      throw error;
    }
  }

  async #list(signal: AbortSignal): Promise<readonly Revocation[]> {
    return (await listAll(this.#deps.store, revokedTokensPrefix, signal)).flatMap((object) => {
      const [, seconds, digest] = namePattern.exec(object.key.slice(revokedTokensPrefix.length)) ?? [];
      return digest === undefined ? [] : [{ ...object, digest, expiresAtMs: Number(seconds) * 1000 }];
    });
  }

  /** Returns the others. The store's timestamps confirm the expiry, so that a node whose clock is ahead deletes nothing early. */
  async #deleteExpired(stored: readonly Revocation[], signal: AbortSignal): Promise<readonly Revocation[]> {
    const storeTimeMs = stored.reduce((newest, { lastModifiedMs }) => Math.max(newest, lastModifiedMs), 0);
    const cutoffMs = Math.min(storeTimeMs, this.#deps.clock.now()) - retentionMs;
    for (const { key, expiresAtMs } of stored) if (expiresAtMs < cutoffMs) await this.#deps.store.delete(key, signal);
    return stored.filter(({ expiresAtMs }) => expiresAtMs >= cutoffMs);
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
    const nodes = this.#revoked.size === 0 ? [] : nodesWithoutProtection(this.#deps.view());
    return nodes.length === 0 ? "" : `these nodes accept revoked tokens; upgrade or stop them: ${nodes.join(", ")}`;
  }
}
