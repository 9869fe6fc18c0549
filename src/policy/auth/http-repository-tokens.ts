import { createHash, createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError, type Random, randomHex } from "../../base/index.ts";

/** What a token allows. */
export interface RepositoryGrant {
  /** The only repository that it grants access to. */
  readonly repositoryId: string;
  readonly write: boolean;
  /** Milliseconds since 1970, in whole seconds. */
  readonly expiresAtMs: number;
}

/** The cluster's revoked tokens, each known by its SHA-256 in hex. */
export interface TokenRevocations {
  /** Whether every node enforces revocations, and so also reads tokens with a nonce. */
  readonly areEnforced: boolean;
  /** Errors: `node_unavailable` if this node has not loaded them. */
  has(digest: string): boolean;
  /** Errors: `failed_precondition` unless `areEnforced`, `limit_exceeded`, `store_unavailable`. */
  add(digest: string, expiresAtMs: number, signal: AbortSignal): Promise<void>;
}

export interface RepositoryTokensDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Throws while the node has no store. */
  readonly revocations: () => TokenRevocations;
}

/** The prefix of every token, so that secret scanners can recognise it. */
const prefix = "gitaly-token-1.";
/** Prefix, access, expiry in seconds, repository id, an optional nonce, signature. All characters are URL-safe. */
const tokenPattern = /^(gitaly-token-1\.([rw])\.([1-9]\d{0,11})\.([\w-]{1,64})(?:\.[0-9a-f]{16})?)\.([\w-]{43})$/;
const nonceBytes = 8;
/** Maximum clock skew between nodes. */
const clockToleranceMs = 60_000;

/** Issues, verifies and revokes repository-scoped tokens. Any node with the same keys verifies them locally. */
export class RepositoryTokens {
  readonly #keys: readonly string[];
  readonly #deps: RepositoryTokensDeps;

  /** The first key signs, and all of them verify. */
  constructor(keys: readonly string[], deps: RepositoryTokensDeps) {
    this.#keys = keys;
    this.#deps = deps;
  }

  /** Errors: `failed_precondition` if there is no key. */
  create({ repositoryId, write, expiresAtMs }: RepositoryGrant): string {
    const [key] = this.#keys;
    if (key === undefined) {
      throw new CodedError(
        "failed_precondition",
        "this node issues no tokens; give every node the same http.token_keys, which gitaly keygen generates",
      );
    }
    // Without a nonce, two grants that expire in the same second are one token, and cannot be revoked separately.
    const nonce = this.#deps.revocations().areEnforced ? `.${randomHex(this.#deps.random, nonceBytes)}` : "";
    const text = `${prefix}${write ? "w" : "r"}.${Math.floor(expiresAtMs / 1000)}.${repositoryId}${nonce}`;
    return `${text}.${sign(text, key)}`;
  }

  /**
   * Verifies a password that may be a token. Undefined if it is not a token. Errors: `unauthenticated` for an invalid, expired or revoked
   * token; those of `TokenRevocations.has`.
   */
  read(password: string): RepositoryGrant | undefined {
    if (!password.startsWith(prefix)) return undefined;
    const grant = this.#verify(password);
    if (!grant) throw new CodedError("unauthenticated", "this token is not valid, or was revoked");
    if (this.#deps.clock.now() > grant.expiresAtMs + clockToleranceMs) throw new CodedError("unauthenticated", "this token has expired");
    if (this.#deps.revocations().has(digestOf(password))) throw new CodedError("unauthenticated", "this token was revoked");
    return grant;
  }

  /** Returns what the token allowed. Errors: `invalid_argument` if no key has signed it; those of `TokenRevocations.add`. */
  async revoke(token: string, signal: AbortSignal): Promise<RepositoryGrant> {
    const revocations = this.#deps.revocations();
    const grant = this.#verify(token);
    if (!grant) {
      const message = tokenPattern.test(token)
        ? "no key in this node's http.token_keys has signed this token; it is mistyped, of another cluster, or its key was removed"
        : `this is not a whole token; one starts with ${prefix} and ends in a signature of 43 characters`;
      throw new CodedError("invalid_argument", message);
    }
    await revocations.add(digestOf(token), grant.expiresAtMs, signal);
    return grant;
  }

  /** A token has only one spelling, so its digest identifies it. */
  #verify(token: string): RepositoryGrant | undefined {
    const [, text, access, seconds, repositoryId = "", signature = ""] = tokenPattern.exec(token) ?? [];
    if (text === undefined) return undefined;
    // All keys are tried, so that timing does not reveal which one matches.
    const matching = this.#keys.filter((key) => timingSafeEqual(Buffer.from(signature), Buffer.from(sign(text, key))));
    return matching.length === 0 ? undefined : { repositoryId, write: access === "w", expiresAtMs: Number(seconds) * 1000 };
  }
}

function sign(text: string, key: string): string {
  return createHmac("sha256", key).update(text).digest("base64url");
}

function digestOf(token: string): string {
  return createHash("sha256").update(token).digest("hex");
}
