import { createHmac } from "node:crypto";
import { compare } from "bcrypt";
import { LRUCache } from "lru-cache";
import { type Clock, entryLimit, type Random, Semaphore, SingleFlight } from "../../base/index.ts";
import type { Credentials } from "./http-authenticator.ts";
import { LoginLimiter } from "./http-login-limiter.ts";
import type { PasswordFile } from "./http-password-file.ts";

/** Maximum concurrent bcrypt checks. Each occupies a thread of the pool that also does file I/O. */
const maxChecks = 2;
const maxWaiting = 200;
const prefixLength = "$2b$10$".length;

export interface PasswordsDeps {
  readonly file: Pick<PasswordFile, "hashOf">;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Verifies passwords against a file. Git sends them with each request, and bcrypt is slow by design, so results are cached. Failed attempts
 * are rate-limited before bcrypt runs.
 */
export class Passwords {
  readonly #deps: PasswordsDeps;
  readonly #secret: Uint8Array;
  /** Keyed by a digest of user, password and hash, so that changing the file's line invalidates the result. */
  readonly #results = new LRUCache<string, boolean>(entryLimit(10_000));
  readonly #running = new SingleFlight<boolean>();
  readonly #permits = new Semaphore(maxChecks, maxWaiting);
  readonly #loginLimiter: LoginLimiter;
  /**
   * A hash that matches no password, with the cost of the last hash looked up. It is checked for unknown users, so that timing does not
   * reveal which users exist.
   */
  #dummyHash = `$2b$10$${".".repeat(53)}`;

  constructor(deps: PasswordsDeps) {
    this.#deps = deps;
    this.#secret = deps.random.bytes(32);
    this.#loginLimiter = new LoginLimiter(deps.clock);
  }

  async hasUser(user: string): Promise<boolean> {
    return (await this.#deps.file.hashOf(user)) !== undefined;
  }

  /** Whether the password is the user's. Errors: `limit_exceeded`. */
  async verify({ user, password }: Credentials, address: string, signal: AbortSignal): Promise<boolean> {
    const found = await this.#deps.file.hashOf(user);
    if (found !== undefined) this.#dummyHash = found.slice(0, prefixLength).padEnd(found.length, ".");
    const hash = found ?? this.#dummyHash;
    const digest = createHmac("sha256", this.#secret)
      .update(JSON.stringify([user, password, hash]))
      .digest("base64");
    const cached = this.#results.get(digest);
    if (cached !== undefined) return cached;
    return await this.#running.run(digest, signal, async (shared) => {
      const refund = this.#loginLimiter.count(user, address);
      let isWrong = false;
      try {
        using _permit = await this.#permits.acquire(shared);
        // The library does not accept `$2y$`, htpasswd's prefix for the same algorithm.
        isWrong = !(await compare(password, hash.replace("$2y$", "$2b$")));
        this.#results.set(digest, !isWrong);
        return !isWrong;
      } finally {
        if (!isWrong) refund();
      }
    });
  }
}
