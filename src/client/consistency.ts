import { commaList } from "../base/index.ts";

/** The key of the tokens in the request's metadata and in the response's trailer. */
export const consistencyKey = "gitaly-consistency";

/** A node reads at most this many tokens of a request. */
const maxTokens = 16;

/**
 * Holds the opaque tokens that give the client read-your-writes consistency on any node. A response replaces only the tokens that its own
 * call sent, so concurrent calls keep each other's writes.
 */
export class Consistency {
  #tokens: readonly string[];

  /** `initial` is the `text` of another client, or "". */
  constructor(initial: string) {
    this.#tokens = commaList(initial).slice(-maxTokens);
  }

  /** All tokens, for a request or for another client. */
  get text(): string {
    return this.#tokens.join(",");
  }

  /** Replaces the tokens `sent` with a call by those `received` in its response. */
  update(sent: string, received: string): void {
    const replaced = new Set([...commaList(sent), ...commaList(received)]);
    const merged = [...this.#tokens.filter((token) => !replaced.has(token)), ...commaList(received)];
    // Truncation drops the oldest tokens. The newest ones also cover older writes.
    this.#tokens = merged.slice(-maxTokens);
  }
}
