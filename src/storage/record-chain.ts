import { type Clock, CodedError, type Random, randomHex, startDeadline } from "../base/index.ts";
import type { ObjectStore } from "./object-store.ts";

export interface RecordChainDeps {
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
}

/** One record of a chain. */
export interface ChainRecord {
  readonly n: number;
  /** Identifies the attempt that wrote the record. */
  readonly writeId: string;
  readonly body: string;
}

const maxRecordBytes = 16 * 1024 * 1024;
const appendTimeoutMs = 30_000;
const firstPauseMs = 50;
const longestPauseMs = 1000;
/** An outdated record that is longer than this is emptied. */
const maxOutdatedLength = 256;

/**
 * Small records 1, 2, 3, … below a prefix, for state that several nodes change. A record is written create-only and its place is never
 * vacated, so of two writers that build on one record, one wins. The newest record is the state.
 */
export class RecordChain {
  readonly #prefix: string;
  readonly #deps: RecordChainDeps;

  /** `prefix` ends in a slash. */
  constructor(prefix: string, deps: RecordChainDeps) {
    this.#prefix = prefix;
    this.#deps = deps;
  }

  /** The newest record, read after the call; undefined if there is none. Errors: `store_unavailable`. */
  async newest(signal: AbortSignal): Promise<ChainRecord | undefined> {
    for (;;) {
      const { objects } = await this.#deps.store.list({ prefix: this.#prefix, maxKeys: 1 }, signal);
      const [found] = objects;
      if (!found) return undefined;
      const n = Number.MAX_SAFE_INTEGER - Number.parseInt(found.key.slice(this.#prefix.length), 16);
      const record = await this.#read(n, signal);
      // An emptied record means that a newer one was written since the list.
      if (record && record.body !== "") return record;
    }
  }

  /**
   * Writes the record after `before`. Returns undefined if another writer was faster. Errors: `store_unavailable`; `outcome_unknown` if the
   * store does not say in time whether the record was written.
   */
  async append(before: ChainRecord | undefined, body: string, signal: AbortSignal): Promise<ChainRecord | undefined> {
    const record = { n: (before?.n ?? 0) + 1, writeId: randomHex(this.#deps.random, 16), body };
    using deadline = startDeadline(this.#deps.clock, appendTimeoutMs, signal);
    if (!(await this.#write(record, deadline.signal))) return undefined;
    if (before && before.body.length > maxOutdatedLength) {
      // Only saves space. The write id stays, because the record's writer may still want to know whether it won.
      await this.#deps.store.put(this.#key(before.n), encode({ ...before, body: "" }), signal).catch(() => {});
    }
    return record;
  }

  /** Any answer but "created" leaves open who has the place, so the place is read until that is known. */
  async #write(record: ChainRecord, signal: AbortSignal): Promise<boolean> {
    const { store, clock, random } = this.#deps;
    const bytes = encode(record);
    let sent = false;
    try {
      for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(pauseMs * 2, longestPauseMs)) {
        const { outcome } = await store.createIfAbsent(this.#key(record.n), bytes, signal);
        if (outcome === "created") return true;
        sent = true;
        const found = await this.#read(record.n, signal).catch(ignoreOutage);
        if (found) return found.writeId === record.writeId;
        await clock.sleep(pauseMs * (0.5 + random.float()), signal);
      }
    } catch (cause) {
      if (!sent) throw cause;
      throw new CodedError(
        "outcome_unknown",
        "outcome unknown: the object store did not confirm the change; check before you retry",
        {},
        { cause },
      );
    }
  }

  async #read(n: number, signal: AbortSignal): Promise<ChainRecord | undefined> {
    const bytes = await this.#deps.store.get(this.#key(n), maxRecordBytes, signal);
    if (!bytes) return undefined;
    const text = Buffer.from(bytes).toString("utf8");
    const end = text.indexOf("\n");
    if (end !== 32) throw new CodedError("corrupt", "a record of the object store is damaged", { key: this.#key(n) });
    return { n, writeId: text.slice(0, end), body: text.slice(end + 1) };
  }

  /** The newest record sorts first. */
  #key(n: number): string {
    return this.#prefix + (Number.MAX_SAFE_INTEGER - n).toString(16).padStart(14, "0");
  }
}

/** The place is read again later. */
function ignoreOutage(error: unknown): undefined {
  if (!CodedError.is(error, "store_unavailable")) throw error;
}

function encode({ writeId, body }: ChainRecord): Uint8Array {
  return Buffer.from(`${writeId}\n${body}`);
}
