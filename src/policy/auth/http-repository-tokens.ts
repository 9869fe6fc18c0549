import { createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError } from "../../base/index.ts";

/** What a token allows. */
export interface RepositoryGrant {
  /** The only repository that it grants access to. */
  readonly repositoryId: string;
  readonly write: boolean;
  /** Milliseconds since 1970, in whole seconds. */
  readonly expiresAtMs: number;
}

/** The prefix of every token, so that secret scanners can recognise it. */
const prefix = "gitaly-token-1.";
/** Prefix, access, expiry in seconds, repository id, signature. All characters are URL-safe. */
const tokenPattern = /^(gitaly-token-1\.([rw])\.([1-9]\d{0,11})\.([\w-]{1,64}))\.([\w-]{43})$/;
/** Maximum clock skew between nodes. */
const clockToleranceMs = 60_000;

/** Issues and verifies repository-scoped tokens. Any node with the same keys verifies them locally. */
export class RepositoryTokens {
  readonly #keys: readonly string[];
  readonly #clock: Clock;

  /** The first key signs, and all of them verify. */
  constructor(keys: readonly string[], clock: Clock) {
    this.#keys = keys;
    this.#clock = clock;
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
    const text = `${prefix}${write ? "w" : "r"}.${Math.floor(expiresAtMs / 1000)}.${repositoryId}`;
    return `${text}.${sign(text, key)}`;
  }

  /** Verifies a password that may be a token. Undefined if it is not a token. Errors: `unauthenticated` for an invalid or expired token. */
  read(password: string): RepositoryGrant | undefined {
    if (!password.startsWith(prefix)) return undefined;
    const [, text = "", access, seconds, repositoryId = "", signature = ""] = tokenPattern.exec(password) ?? [];
    // All keys are tried, so that timing does not reveal which one matches.
    const matching = this.#keys.filter((key) => signature !== "" && timingSafeEqual(Buffer.from(signature), Buffer.from(sign(text, key))));
    if (matching.length === 0) throw new CodedError("unauthenticated", "this token is not valid, or was revoked");
    const expiresAtMs = Number(seconds) * 1000;
    if (this.#clock.now() > expiresAtMs + clockToleranceMs) throw new CodedError("unauthenticated", "this token has expired");
    return { repositoryId, write: access === "w", expiresAtMs };
  }
}

function sign(text: string, key: string): string {
  return createHmac("sha256", key).update(text).digest("base64url");
}
