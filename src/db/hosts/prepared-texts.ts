import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import pg from "pg";

/** Which statements the server keeps prepared, so that it parses and plans them once per connection. */
export interface PreparedOptions {
  /**
   * A single statement outside of transactions is prepared on a server after it has run there this often. 0: never.
   * docs/libraries/db.md lists the drawbacks. Default 0.
   */
  readonly prepareAfter: number;
  /** Maximum number of prepared statements per connection. Further statements run unprepared. Default 256. */
  readonly maxPrepared: number;
}

export const defaultPreparedOptions: PreparedOptions = { prepareAfter: 0, maxPrepared: 256 };

interface Text {
  runs: number;
  name: string | undefined;
}

// Texts that contain values are all different. They push each other out before they count as frequent.
const maxTexts = 2000;
// Long texts seldom run often, and parsing is a small part of their cost.
const maxTextChars = 16 * 1024;

/** Counts how often texts run on one server, and names those that are worth preparing. */
export class PreparedTexts {
  readonly #options: PreparedOptions;
  readonly #onPooler: () => void;
  readonly #texts = new LRUCache<string, Text>({ max: maxTexts });
  #pooled = false;

  /** `onPooler` is called once, when an error shows that a pooler shares server connections between clients. */
  constructor(options: PreparedOptions, onPooler: () => void) {
    this.#options = options;
    this.#onPooler = onPooler;
  }

  /** Counts a run of `text`. Returns the name under which it is prepared on the connection, or undefined to run it unprepared. */
  nameFor(text: string, { prepared }: { readonly prepared: ReadonlySet<string> }): string | undefined {
    const { prepareAfter, maxPrepared } = this.#options;
    if (prepareAfter === 0 || this.#pooled || text.length > maxTextChars) return undefined;
    const known = this.#texts.get(text) ?? { runs: 0, name: undefined };
    if (known.runs === 0) this.#texts.set(text, known);
    if (known.runs++ < prepareAfter) return undefined;
    // The name is a hash of the text. If connections turn out to be shared, the same name still means the same text.
    known.name ??= `lb_${createHash("sha256").update(text).digest("hex").slice(0, 40)}`;
    return prepared.size < maxPrepared || prepared.has(known.name) ? known.name : undefined;
  }

  /** Whether the server refused the prepared statement itself. The statement has then not run. */
  isRefused(name: string, error: unknown): boolean {
    if (!(error instanceof pg.DatabaseError)) return false;
    // A table was changed, so that the result has another shape.
    if (error.code === "0A000" && error.routine === "RevalidateCachedQuery") return true;
    // The name is unknown or already in use: a pooler has changed the server connection.
    if ((error.code !== "26000" && error.code !== "42P05") || !error.message.includes(name)) return false;
    if (!this.#pooled) {
      this.#pooled = true;
      this.#onPooler();
    }
    return true;
  }
}
