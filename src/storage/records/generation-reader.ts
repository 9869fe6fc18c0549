import { LRUCache } from "lru-cache";
import { type Clock, Coalescer, CodedError, entryLimit } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { damageError, ifDamaged } from "./damage-error.ts";
import { newestRecordFormat } from "./formats.ts";
import type { Generation } from "./generation.ts";
import { decodeGeneration, maxSlotBytes } from "./generation-codec.ts";
import { decodeRepositoryPath, encodeRepositoryPath, generationsPrefix, slotKey, slotOfKey } from "./keys.ts";

/**
 * How many slots a lookup reads at once, round by round. Most readers are current or one generation behind. One that is further behind than
 * all rounds reach lists the newest slot.
 */
const slotsPerRound = [1, 1, 6];
/** A call waits for another one's lookup only beyond this many concurrent lookups of one repository. */
const maxConcurrentLookups = 16;

export interface GenerationReaderOptions {
  /** Maximum number of repositories whose newest known generation is cached in memory. Default 10,000. */
  readonly knownGenerations: number;
  /** Memory limit for them, in bytes. Default 268,435,456. */
  readonly knownGenerationsBytes: number;
  /**
   * The newest record format that this node reads and writes; a lower one makes it behave like an older version. Default:
   * `newestRecordFormat`.
   */
  readonly recordFormat?: number;
}

export interface GenerationReaderDeps {
  readonly store: ObjectStore;
  readonly clock: Clock;
  /** Lookups of the newest generation wait for this, so that many are coalesced into one request. Default: no wait. */
  readonly gathered?: (() => Promise<void>) | undefined;
}

/**
 * Finds the newest generation of a repository. Slots are contiguous and never emptied, so a known generation `n` is current exactly when
 * slot `n + 1` is absent, which costs one small request. Only `forget` moves a known generation backwards.
 */
export class GenerationReader {
  readonly #store: ObjectStore;
  readonly #newestFormat: number;
  readonly #clock: Clock;
  readonly #known: LRUCache<string, Generation>;
  /** When the known generation of a path was last seen to be the newest. */
  readonly #confirmedMs: LRUCache<string, number>;
  readonly #lookups: Coalescer<Generation | undefined>;

  constructor(options: GenerationReaderOptions, deps: GenerationReaderDeps) {
    this.#lookups = new Coalescer({ gathered: deps.gathered, maxRunning: maxConcurrentLookups });
    this.#store = deps.store;
    this.#clock = deps.clock;
    this.#confirmedMs = new LRUCache(entryLimit(options.knownGenerations));
    this.#newestFormat = options.recordFormat ?? newestRecordFormat;
    this.#known = new LRUCache({
      max: options.knownGenerations,
      maxSize: options.knownGenerationsBytes,
      sizeCalculation: ({ inlineRefTable, refTables, symbolicRefs, packs, trash, change }) =>
        1024 +
        inlineRefTable.length +
        1024 * packs.length +
        256 * (refTables.length + symbolicRefs.size + Object.keys(trash).length) +
        (change?.outbox ?? []).reduce((sum, { moved }) => sum + 256 + moved.length, 0),
    });
  }

  /** The newest generation that this node has seen. It may be outdated. */
  known(path: string): Generation | undefined {
    return this.#known.get(path);
  }

  /** How long ago the known generation was last seen to be the newest, in milliseconds. */
  ageMs(path: string): number | undefined {
    const confirmedMs = this.#confirmedMs.get(path);
    return confirmedMs === undefined ? undefined : this.#clock.monotonic() - confirmedMs;
  }

  /** Notes that the known generation is the newest now. */
  confirm(path: string): void {
    this.#confirmedMs.set(path, this.#clock.monotonic());
  }

  /** Caches a stored generation, if it is newer than the known one. */
  adopt(generation: Generation): void {
    const known = this.#known.get(generation.path);
    if (known && known.n >= generation.n) return;
    this.#known.set(generation.path, generation);
    this.confirm(generation.path);
  }

  /** Drops a known generation that the store contradicts, once an operator has decided for the store. */
  forget(path: string): void {
    this.#known.delete(path);
  }

  /**
   * The newest generation, live or deleted, as of a request that is sent after this call; undefined if there never was one.
   * Errors: `store_unavailable`, `corrupt`, `failed_precondition`.
   */
  newest(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    return this.#lookups.run(path, signal, (shared) => this.#lookUp(path, shared));
  }

  /** The record in a slot; undefined if the slot is empty. Errors: `store_unavailable`, `corrupt`, `failed_precondition`. */
  async slot(path: string, n: number, signal: AbortSignal): Promise<Generation | undefined> {
    const key = slotKey(encodeRepositoryPath(path), n);
    const bytes = await this.#store.get(key, maxSlotBytes, signal);
    return bytes === undefined ? undefined : this.decode(key, bytes, { n, path });
  }

  /** The number of the newest slot that the store lists. */
  async newestNumber(encodedPath: string, signal: AbortSignal): Promise<number | undefined> {
    const { objects } = await this.#store.list({ prefix: generationsPrefix(encodedPath), maxKeys: 1 }, signal);
    const key = objects[0]?.key;
    if (key === undefined) return undefined;
    const n = slotOfKey(encodedPath, key);
    if (n === undefined) throw new CodedError("corrupt", "a foreign object lies among the generations; remove it from the store", { key });
    return n;
  }

  /** The newest generation of a repository, by its encoded path. Errors: also `corrupt` if the store has lost the one that this node knows. */
  async newestOfEncoded(encodedPath: string, signal: AbortSignal): Promise<Generation | undefined> {
    const found = await this.#newestListed(encodedPath, signal);
    const path = found?.path ?? decodeRepositoryPath(encodedPath);
    const known = path === undefined ? undefined : this.#known.get(path);
    if (!known || (found && found.n > known.n)) {
      if (found) this.adopt(found);
      return found;
    }
    // The known generation may have been written after the listing.
    const stored = found?.n === known.n ? found : await this.slot(known.path, known.n, signal);
    if (stored?.digest !== known.digest) throw lostGenerations(known, found);
    return found;
  }

  async #newestListed(encodedPath: string, signal: AbortSignal): Promise<Generation | undefined> {
    const n = await this.newestNumber(encodedPath, signal);
    if (n === undefined) return undefined;
    const key = slotKey(encodedPath, n);
    const bytes = await this.#store.get(key, maxSlotBytes, signal);
    if (bytes === undefined) {
      throw new CodedError("store_unavailable", "the store lists a generation that it does not have", { key });
    }
    const generation = this.decode(key, bytes, { n });
    if (encodeRepositoryPath(generation.path) !== encodedPath) {
      throw damageError("a generation record is damaged", { key, problem: "record is of another path" });
    }
    return generation;
  }

  async #lookUp(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    const known = this.#known.get(path);
    const { newest, isCurrent } = known ? await this.#follow(known, signal) : { newest: undefined, isCurrent: false };
    if (isCurrent) {
      this.confirm(path);
      return newest;
    }
    const found = await this.newestOfEncoded(encodeRepositoryPath(path), signal);
    if (newest && (found?.n ?? 0) < newest.n) throw lostGenerations(newest, found);
    return found;
  }

  /** Reads the slots after a known generation. Returns the last generation that it reaches, and whether the slot after that is empty. */
  async #follow(known: Generation, signal: AbortSignal): Promise<{ readonly newest: Generation; readonly isCurrent: boolean }> {
    const { path } = known;
    let newest = known;
    for (const count of slotsPerRound) {
      const firstN = newest.n + 1;
      const read = (_: unknown, at: number) => this.slot(path, firstN + at, signal).catch(ifDamaged("damaged" as const));
      for (const next of await Promise.all(Array.from({ length: count }, read))) {
        // A damaged record matters only if it is the newest, which the listing shows.
        if (next === undefined || next === "damaged") return { newest, isCurrent: next === undefined };
        if (next.parentDigest !== newest.digest && !replacesContent(next)) throw brokenChain(path, next.n);
        this.adopt(next);
        newest = next;
      }
    }
    return { newest, isCurrent: false };
  }

  /** Decodes the bytes of the slot at `key`. Errors: `corrupt`, `failed_precondition`. */
  decode(key: string, bytes: Uint8Array, expected: { n: number; path?: string }): Generation {
    try {
      return decodeGeneration(bytes, expected, this.#newestFormat);
    } catch (error) {
      if (!CodedError.is(error)) throw error;
      throw new CodedError(error.code, error.message, { ...error.fields, key });
    }
  }
}

/** The error for a generation whose parent digest is not that of the generation before it. */
export function brokenChain(path: string, n: number): CodedError {
  return damageError("a generation does not continue the one before it", { path, n });
}

/** Whether an operator replaced all of a repository's content in this generation, so that it does not depend on the one before it. */
export function replacesContent({ change }: Generation): boolean {
  return change?.kind === "restore" || change?.kind === "remove";
}

function lostGenerations({ path, n }: Generation, found: Generation | undefined): CodedError {
  return damageError("the store lost generations of a repository", { path, known: n, found: found?.n ?? 0 });
}
