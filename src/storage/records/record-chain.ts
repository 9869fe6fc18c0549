import { Backoff, CodedError, randomHex, startDeadline } from "../../base/index.ts";
import { isObjectTooLarge, type ListedObject, listAll, type StoreDeps } from "../../objectstore/index.ts";
import { damageError } from "./damage-error.ts";
import { digestOfBytes } from "./generation.ts";

/** One record of a chain. */
export interface ChainRecord {
  readonly n: number;
  /** Identifies the attempt that wrote the record, and holds the checksum. */
  readonly writeId: string;
  readonly body: string;
}

/** Every release reads a record of this size. */
export const maxNewChainRecordBytes = 16 * 1024 ** 2;
/** The bound of reads. Releases up to 0.2.0 did not check what they wrote. */
export const maxChainRecordBytes = 64 * 1024 ** 2;
/** The write id and a newline. */
const headerBytes = 33;
const appendTimeoutMs = 30_000;
const initialBackoffMs = 50;
const maxBackoffMs = 1000;
/** An outdated record that is longer than this is emptied. */
const maxOutdatedLength = 256;

/**
 * Small records 1, 2, 3, … below a prefix, for state that several nodes change. A record is written create-only and its slot is never
 * freed, so of two writers that build on one record, one wins. The newest record is the state.
 */
export class RecordChain {
  readonly #prefix: string;
  readonly #deps: StoreDeps;

  /** `prefix` ends in a slash. */
  constructor(prefix: string, deps: StoreDeps) {
    this.#prefix = prefix;
    this.#deps = deps;
  }

  /** The number of the newest record, even a damaged one; 0 if there is none. Errors: `store_unavailable`. */
  async newestNumber(signal: AbortSignal): Promise<number> {
    const { store } = this.#deps;
    const digitsOf = ({ key }: ListedObject) => key.slice(this.#prefix.length);
    const isRecord = (object: ListedObject) => /^[0-9a-f]{14}$/.test(digitsOf(object));
    const [first] = (await store.list({ prefix: this.#prefix, maxKeys: 1 }, signal)).objects;
    // Other programs leave files such as .DS_Store, or an object for the folder itself.
    const found = !first || isRecord(first) ? first : (await listAll(store, this.#prefix, signal)).find(isRecord);
    return found ? Number.MAX_SAFE_INTEGER - Number.parseInt(digitsOf(found), 16) : 0;
  }

  /** The newest record, read after the call; undefined if there is none. Errors: `store_unavailable`, `corrupt`. */
  async newest(signal: AbortSignal): Promise<ChainRecord | undefined> {
    for (let emptied = 0; ; ) {
      const n = await this.newestNumber(signal);
      if (n === 0) return undefined;
      if (n === emptied) throw this.#damaged(n);
      const record = await this.read(n, signal);
      if (record && record.body !== "") return record;
      // An emptied record means that a newer one was written since the list.
      emptied = n;
    }
  }

  /**
   * Writes the record after `before`. Returns undefined if another writer won the race. Errors: `store_unavailable`; `outcome_unknown` if
   * the store does not confirm in time whether the record was written; `limit_exceeded` if it is too large, unless `before` was larger.
   */
  async append(before: ChainRecord | undefined, body: string, signal: AbortSignal): Promise<ChainRecord | undefined> {
    const record = await this.#append(before?.n ?? 0, body, before?.body ?? "", signal);
    if (record && before && before.body.length > maxOutdatedLength) {
      // Only saves space. The write id stays, because the record's writer may still want to know whether it won.
      await this.#deps.store.put(this.keyOf(before.n), encode({ ...before, body: "" }), signal).catch(() => {});
    }
    return record;
  }

  /** Like `append`, for a body that does not depend on record `n`. */
  appendAfter(n: number, body: string, signal: AbortSignal): Promise<ChainRecord | undefined> {
    return this.#append(n, body, "", signal);
  }

  async #append(n: number, body: string, replaced: string, signal: AbortSignal): Promise<ChainRecord | undefined> {
    const sizeBytes = headerBytes + Buffer.byteLength(body);
    if (sizeBytes > maxNewChainRecordBytes && sizeBytes >= headerBytes + Buffer.byteLength(replaced)) {
      throw new CodedError("limit_exceeded", `the record would take more than ${maxNewChainRecordBytes} bytes`, {
        sizeBytes,
        maxBytes: maxNewChainRecordBytes,
      });
    }
    const record = { n: n + 1, writeId: checksummedId(randomHex(this.#deps.random, 16), body), body };
    using deadline = startDeadline(this.#deps.clock, appendTimeoutMs, signal);
    return (await this.#write(record, deadline.signal)) ? record : undefined;
  }

  /** Any outcome but "created" leaves the slot's owner unknown, so the slot is read until it is known. */
  async #write(record: ChainRecord, signal: AbortSignal): Promise<boolean> {
    const { store, clock, random } = this.#deps;
    const bytes = encode(record);
    let sent = false;
    try {
      const backoff = new Backoff({ firstMs: initialBackoffMs, maxMs: maxBackoffMs, jitter: "centered" }, { clock, random });
      for (;;) {
        const creating = store.createIfAbsent(this.keyOf(record.n), bytes, signal);
        // Once an attempt may have landed, an outage must not end the search for its outcome.
        if ((await (sent ? creating.catch(ignoreOutage) : creating))?.outcome === "created") return true;
        sent = true;
        const found = await this.read(record.n, signal).catch(ignoreOutage);
        if (found) return found.writeId === record.writeId;
        await backoff.wait(signal);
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

  /** Record `n`; undefined if there is none. Errors: `store_unavailable`, `corrupt`. */
  async read(n: number, signal: AbortSignal): Promise<ChainRecord | undefined> {
    const bytes = await this.#deps.store.get(this.keyOf(n), maxChainRecordBytes, signal).catch((error: unknown) => {
      throw isObjectTooLarge(error) ? this.#damaged(n) : error;
    });
    if (!bytes) return undefined;
    const text = Buffer.from(bytes).toString("utf8");
    if (text.indexOf("\n") !== 32) throw this.#damaged(n);
    const [writeId, body] = [text.slice(0, 32), text.slice(33)];
    const hasNoChecksum = body === "" || /^[0-9a-f]{32}$/.test(writeId);
    if (!hasNoChecksum && writeId !== checksummedId(writeId.slice(1), body)) throw this.#damaged(n);
    return { n, writeId, body };
  }

  #damaged(n: number): CodedError {
    return damageError("a record of LFS locks or forks is damaged", { key: this.keyOf(n) });
  }

  /** The newest record sorts first. */
  keyOf(n: number): string {
    return this.#prefix + (Number.MAX_SAFE_INTEGER - n).toString(16).padStart(14, "0");
  }
}

/** Whether a stored record was emptied, which means that a newer one exists. */
export function isEmptiedChainRecord(bytes: Uint8Array): boolean {
  return bytes.length === 33 && bytes[32] === 0x0a;
}

/** The key of the record that follows the one with this key. */
export function nextChainKey(key: string): string {
  return key.slice(0, -14) + (Number.parseInt(key.slice(-14), 16) - 1).toString(16).padStart(14, "0");
}

/** "+", 19 random hex digits and 12 of a checksum. Commit bdc00960 writes 32 random hex digits, and reads any 32 characters. */
function checksummedId(random: string, body: string): string {
  const id = `+${random.slice(0, 19)}`;
  return id + digestOfBytes(Buffer.from(id + body)).slice(0, 12);
}

/** The slot is read again later. */
function ignoreOutage(error: unknown): undefined {
  if (!CodedError.is(error, "store_unavailable")) throw error;
}

function encode({ writeId, body }: ChainRecord): Uint8Array {
  return Buffer.from(`${writeId}\n${body}`);
}
