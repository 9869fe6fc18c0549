import { LRUCache } from "lru-cache";
import { type Analysis, analyse, type StatementKind } from "./analyse.ts";
import { isStandbyLimit } from "./hosts/error-class.ts";
import { canParse } from "./parser.ts";

const quotedOrComment = /"[^"]*"|\b[eE](?:'[^'\\]*(?:\\[\s\S][^'\\]*)*'(?:\s+(?='))?)+|(?:'[^']*')+|--[^\n\r]*|\/\*[\s\S]*?\*\//g;
/** Quotes inside nested comments and dollar quotes would be misread. */
const unsupported = /\/\*|\$(?!\d)/;
const numbers = /(?<![\w$"])\$?\d+(?:\.\d+)?(?![\w"])/g;
const constant = String.raw`(?:-?1|''|NULL|DEFAULT|true|false)(?:::\w+)?`;
const constants = new RegExp(String.raw`(?<![\w$"])(?:${constant}\s*,\s*)+${constant}(?![\w$"])`, "gi");
const repeatedRows = /(\([^()]*(?:\([^()]*\)[^()]*)*\))(?:\s*,\s*\1)+/g;

/** Kind of an SQL text, with the reasons for it. */
export interface Classification {
  readonly kind: StatementKind;
  /** Short phrases for people and logs, such as "FOR UPDATE" or "function nextval"; empty for a plain read. */
  readonly reasons: string[];
}

export interface ClassifierOptions {
  /** Your functions that only read, written as in SQL: `"f"` or `"schema.f"`. Default none. */
  readonly pureFunctions: readonly string[];
  /** Number of cached texts. Default 5000. */
  readonly cacheEntries: number;
  /** Total length of all cached texts. Default 8 Mi characters. */
  readonly cacheChars: number;
  /** Longer texts are not cached. Default 16 Ki characters. */
  readonly maxCachedChars: number;
  /** Longer texts are not parsed and count as ambiguous. Default 64 Ki characters. */
  readonly maxParsedChars: number;
}

export const defaultClassifierOptions: ClassifierOptions = {
  pureFunctions: [],
  cacheEntries: 5000,
  cacheChars: 8 * 1024 * 1024,
  maxCachedChars: 16 * 1024,
  maxParsedChars: 64 * 1024,
};

const tooLong: Analysis = {
  kind: "ambiguous",
  reasons: ["too long to parse"],
  statementCount: 1,
  leavesState: true,
  pinnedBy: "a text that was not parsed",
  bound: false,
  controlsTransaction: false,
  changesMode: true,
  listens: false,
  begins: undefined,
  opens: false,
  ends: false,
  recalls: false,
  resets: undefined,
};

const longAndPlain: Analysis = { ...tooLong, leavesState: false, pinnedBy: undefined, changesMode: false };

const notLoaded: Analysis = { ...tooLong, reasons: ["the parser has not loaded yet"] };

/** Classifies statements with PostgreSQL's own grammar and caches the results by exact text. */
export class Classifier {
  readonly #options: ClassifierOptions;
  readonly #pureFunctions: ReadonlySet<string>;
  readonly #cache: LRUCache<string, Analysis>;

  constructor(options: Partial<ClassifierOptions> = {}) {
    this.#options = { ...defaultClassifierOptions, ...options };
    this.#pureFunctions = new Set(this.#options.pureFunctions);
    this.#cache = new LRUCache({
      max: this.#options.cacheEntries,
      maxSize: this.#options.cacheChars,
      sizeCalculation: (_value, text) => text.length + 64,
    });
  }

  /** Analyses `text`. Never throws. */
  analyse(text: string): Analysis {
    const known = this.#cache.get(text);
    if (known) return known;
    if (!canParse()) return notLoaded;
    const { maxParsedChars, maxCachedChars } = this.#options;
    const analysis: Analysis = text.length > maxParsedChars ? this.#analyseLong(text) : analyse(text, this.#pureFunctions);
    if (!canParse()) return notLoaded;
    if (text.length <= maxCachedChars) this.#cache.set(text, analysis);
    return analysis;
  }

  /** Sends `text` to the primary from now on, because a standby refused it with `error`. */
  learnRefusal(text: string, error: unknown): void {
    if (text.length > this.#options.maxCachedChars) return;
    const before = this.analyse(text);
    // A text that only needs the primary, as for an unlogged table, may still run in a read-only transaction.
    const kind = isStandbyLimit(error) && before.kind !== "write" ? "ambiguous" : "write";
    const reasons = before.refusedByStandby ? before.reasons : [...before.reasons, "a standby refused it"];
    this.#cache.set(text, { ...before, kind, reasons, refusedByStandby: true });
  }

  /** A long text is always ambiguous, but its skeleton may prove that it leaves its connection and its transaction as they are. */
  #analyseLong(text: string): Analysis {
    const skeleton = skeletonOf(text);
    if (skeleton === undefined || skeleton.length > this.#options.maxParsedChars) return tooLong;
    const { pinnedBy, changesMode, controlsTransaction, recalls } = analyse(skeleton, this.#pureFunctions);
    const isPlain = pinnedBy === undefined && !changesMode && !controlsTransaction;
    return { ...(isPlain ? longAndPlain : tooLong), recalls };
  }
}

const shared = new Classifier();

/**
 * Classifies an SQL text: `{ kind: "read", reasons: [] }` for a plain query. Never throws. A statement that may or may
 * not write is "ambiguous".
 */
export function classify(text: string): Classification {
  const { kind, reasons } = shared.analyse(text);
  return { kind, reasons: [...reasons] };
}

/**
 * Shortens an SQL text to one with the same statements and function calls, by dropping constants and repeated rows. This makes a bulk INSERT
 * short enough to parse. Undefined if the text has a form that this does not follow.
 */
function skeletonOf(text: string): string | undefined {
  try {
    const withoutStrings = text.replace(quotedOrComment, shortened);
    if (unsupported.test(withoutStrings)) return undefined;
    return withoutStrings.replace(numbers, "1").replace(constants, "''").replace(repeatedRows, "$1");
  } catch (error) {
    // The regular expression ran out of stack.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function shortened(token: string): string {
  if (token.startsWith('"') || (token.startsWith("/*") && token.includes("/*", 2))) return token;
  return /^[-/]/.test(token) ? " " : "''";
}
