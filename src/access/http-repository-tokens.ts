import { createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError } from "../base/index.ts";

/** What a token allows. */
export interface RepositoryGrant {
  /** The only repository that it opens. */
  readonly repositoryId: string;
  readonly write: boolean;
  /** Milliseconds since 1970, in whole seconds. */
  readonly expiresAtMs: number;
}

/** The start of every token, so that programs that look for leaked secrets can recognise it. */
const prefix = "gitaly-token-1.";
/** Prefix, access, end in seconds, repository, signature. All characters may stand in a URL. */
const shape = /^(gitaly-token-1\.([rw])\.([1-9]\d{0,11})\.([\w-]{1,64}))\.([\w-]{43})$/;
/** How far the clocks of two nodes may be apart. */
const clockToleranceMs = 60_000;

/** Makes and checks the tokens for single repositories. Every node with the same keys accepts them, without asking another one. */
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

  /** Reads a password that may be a token. Undefined if it is none. Errors: `unauthenticated` for an invalid or expired token. */
  read(password: string): RepositoryGrant | undefined {
    if (!password.startsWith(prefix)) return undefined;
    const [, text = "", access, seconds, repositoryId = "", signature = ""] = shape.exec(password) ?? [];
    // All keys are tried, so that the time does not tell which one fits.
    const fitting = this.#keys.filter((key) => signature !== "" && timingSafeEqual(Buffer.from(signature), Buffer.from(sign(text, key))));
    if (fitting.length === 0) throw new CodedError("unauthenticated", "this token is not valid, or was revoked");
    const expiresAtMs = Number(seconds) * 1000;
    if (this.#clock.now() > expiresAtMs + clockToleranceMs) throw new CodedError("unauthenticated", "this token has expired");
    return { repositoryId, write: access === "w", expiresAtMs };
  }
}

function sign(text: string, key: string): string {
  return createHmac("sha256", key).update(text).digest("base64url");
}
