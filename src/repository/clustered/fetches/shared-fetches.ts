import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { attribute, type Clock, CodedError, requesterOf } from "../../../base/index.ts";
import type { RepositoryCache, RepositoryLease } from "../../../cache/index.ts";
import { type FetchCommand, type Git, readFetchRequest, type UploadPackOptions } from "../../../git/index.ts";
import type { Counter, Logger, Metrics } from "../../../observability/index.ts";
import { repairingUploadPack } from "../repairing-upload-pack.ts";
import { answerKey } from "./answer-key.ts";
import { AnswerUsage } from "./answer-log.ts";
import { blockBytes } from "./file-blocks.ts";
import { SharedAnswer } from "./shared-answer.ts";

export interface SharedFetchesOptions {
  /** Kept answers may take so much of the cache's disk. 0 has each answer computed for itself. Default: 2 GiB. */
  readonly maxDiskBytes: number;
  /** Small answers are kept in memory. They may take so much of it. Default: 16 MiB. */
  readonly maxMemoryBytes: number;
  /** An answer is kept for this long after it was computed. Default: 10 min. */
  readonly keepMs: number;
  /** Answers that are kept at once. Default: 1,000. */
  readonly maxAnswers: number;
}

const defaultSharedFetchesOptions: SharedFetchesOptions = {
  maxDiskBytes: 2 * 1024 ** 3,
  maxMemoryBytes: 16 * 1024 ** 2,
  keepMs: 600_000,
  maxAnswers: 1000,
};

export interface SharedFetchesDeps {
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

interface Entry {
  readonly key: string;
  readonly repoId: string;
  readonly answer: SharedAnswer;
  /** Whether the client had no objects. Others are likely to ask for the same, so a large answer is worth a file from the beginning. */
  readonly isClone: boolean;
  /** The cache's disk had room for so many bytes. */
  reservedBytes: number;
  writing: Promise<void> | undefined;
  expiry: Disposable | undefined;
}

/** A smaller answer stays in memory. */
const minFileBytes = 256 * 1024;
/** If the disk is slower than a client and so many bytes wait for it, the answer is not kept for others. */
const maxUnwrittenBytes = 8 * blockBytes;
const reservedStepBytes = 64 * blockBytes;

/** Lets clients that ask for the same share one run of git. Each gets the whole answer, also if it comes later. */
export class SharedFetches implements Disposable {
  readonly #options: SharedFetchesOptions;
  readonly #deps: SharedFetchesDeps;
  /** The answers that further clients may read, the least recently asked for first. */
  readonly #entries = new Map<string, Entry>();
  readonly #usage = new AnswerUsage();
  readonly #fetches: Counter;

  constructor(options: Partial<SharedFetchesOptions>, deps: SharedFetchesDeps) {
    this.#options = { ...defaultSharedFetchesOptions, ...options };
    this.#deps = deps;
    this.#fetches = deps.metrics.counter(
      "gitaly_cluster_fetches_total",
      "Fetches by whether git computed the response or a shared response was reused",
      ["answer"],
    );
    deps.metrics.gauge("gitaly_cluster_kept_answer_bytes", "Bytes of cached fetch responses", ["place"], (gauge) => {
      gauge.set(this.#usage.memoryBytes, { place: "memory" });
      gauge.set(this.#usage.diskBytes, { place: "disk" });
    });
  }

  /** Answers one request to `git-upload-pack`. */
  async *serve(lease: RepositoryLease, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncGenerator<Uint8Array> {
    if (this.#options.maxDiskBytes === 0 || options.gitProtocol !== "version=2")
      return yield* repairingUploadPack(this.#deps, lease, body, options);
    const request = await readFetchRequest(body, options.signal, this.#deps.git.memory);
    try {
      if (request.command) {
        const key = answerKey(lease, request.command);
        const known = this.#entries.get(key);
        if (!known) return yield* this.#begin(key, lease, request.command, options).read(options.signal);
        if (yield* this.#join(known, options.signal)) return;
      }
      yield* repairingUploadPack(this.#deps, lease, request.body, options);
    } finally {
      request.close();
    }
  }

  /** Forgets the responses for these repositories. Those that are being read go on. */
  forgetAllOf(repoIds: ReadonlySet<string>): void {
    for (const entry of this.#entries.values()) if (repoIds.has(entry.repoId)) this.#forget(entry);
  }

  /** Forgets all answers. Those that are being read go on. */
  [Symbol.dispose](): void {
    for (const entry of this.#entries.values()) this.#forget(entry);
  }

  #begin(key: string, lease: RepositoryLease, command: FetchCommand, options: UploadPackOptions): SharedAnswer {
    this.#fetches.add(1, { answer: "computed" });
    let gitFailed = false;
    const onFailure = (error: CodedError) => {
      gitFailed = true;
      options.onFailure?.(error);
    };
    const answer = new SharedAnswer({
      compute: (signal) => {
        attribute(signal, requesterOf(options.signal));
        return this.#compute(lease, command, { ...options, signal, onFailure });
      },
      usage: this.#usage,
      onGrown: () => this.#onGrown(entry),
      onEnd: (outcome) => {
        if (outcome !== "complete" || gitFailed) this.#forget(entry);
        else if (this.#entries.get(key) === entry) this.#keep(entry);
      },
    });
    const entry: Entry = {
      key,
      repoId: lease.generation.repoId,
      answer,
      isClone: command.isClone,
      reservedBytes: reservedStepBytes,
      writing: undefined,
      expiry: undefined,
    };
    this.#entries.set(key, entry);
    for (const oldest of this.#entries.values()) {
      if (this.#entries.size <= this.#options.maxAnswers && this.#usage.memoryBytes <= this.#options.maxMemoryBytes) break;
      if (!oldest.answer.isRead && oldest !== entry) this.#forget(oldest);
    }
    return answer;
  }

  #keep(entry: Entry): void {
    entry.expiry = this.#deps.clock.timer(this.#options.keepMs, () => this.#forget(entry));
    // The end of a large answer need not stay in memory.
    if (entry.writing || entry.answer.log.diskBytes > 0) this.#startWriting(entry);
  }

  /** The client that asked first may leave, so the run has a lease of its own. */
  async *#compute({ generation }: RepositoryLease, { bytes }: FetchCommand, options: UploadPackOptions): AsyncGenerator<Uint8Array> {
    await using lease = await this.#deps.cache.acquireGeneration(generation, options.signal);
    yield* repairingUploadPack(this.#deps, lease, once(bytes), options);
  }

  /** Yields another client's answer. Returns false if there was none for this client, which must then be answered for itself. */
  async *#join(entry: Entry, signal: AbortSignal): AsyncGenerator<Uint8Array, boolean> {
    this.#entries.delete(entry.key);
    this.#entries.set(entry.key, entry);
    let heard = false;
    try {
      for await (const piece of entry.answer.read(signal)) {
        // The version that the other client asked may have lacked an object that is there now.
        if (!heard && isRefusal(piece)) return false;
        if (!heard) this.#fetches.add(1, { answer: "shared" });
        heard = true;
        yield piece;
      }
    } catch (error) {
      if (heard || signal.aborted) throw error;
      return false;
    }
    return true;
  }

  /** Decides whether more of an answer is kept. Only readers who share it ever wait for the disk. */
  async #onGrown(entry: Entry): Promise<void> {
    const { answer } = entry;
    const { memoryBytes, diskBytes } = answer.log;
    if (this.#entries.get(entry.key) !== entry || memoryBytes < (diskBytes > 0 ? blockBytes : minFileBytes)) return;
    if (!entry.isClone && !answer.wasShared) return this.#forget(entry);
    if (entry.writing && memoryBytes < maxUnwrittenBytes) return;
    if (entry.writing && !answer.wasShared) return this.#forget(entry);
    await entry.writing;
    this.#startWriting(entry);
  }

  #startWriting(entry: Entry): void {
    const writing = this.#write(entry, entry.writing).finally(() => {
      if (entry.writing === writing) entry.writing = undefined;
    });
    entry.writing = writing;
  }

  async #write(entry: Entry, before: Promise<void> | undefined): Promise<void> {
    await before;
    try {
      const { log } = entry.answer;
      this.#makeRoom(log.memoryBytes);
      // The cache looks at its disk from time to time, not for each piece.
      if (log.diskBytes + log.memoryBytes > entry.reservedBytes) {
        entry.reservedBytes += reservedStepBytes;
        await using _room = await this.#deps.cache.quarantine(reservedStepBytes);
      }
      await log.write(() => this.#openFile());
    } catch (error) {
      this.#deps.logger.debug("a fetch response is not cached", { error });
      this.#forget(entry);
    }
  }

  /** Forgets what was not asked for longest and is not being read. Errors: `limit_exceeded` if that is not enough. */
  #makeRoom(neededBytes: number): void {
    const { maxDiskBytes } = this.#options;
    for (const entry of this.#entries.values()) {
      if (this.#usage.diskBytes + neededBytes <= maxDiskBytes) return;
      if (!entry.answer.isRead && entry.answer.log.diskBytes > 0) this.#forget(entry);
    }
    if (this.#usage.diskBytes + neededBytes > maxDiskBytes)
      throw new CodedError("limit_exceeded", "too many bytes of responses", { maxDiskBytes });
  }

  /** A file without a name: it goes when it is closed, or with the process. */
  async #openFile(): Promise<FileHandle> {
    await using quarantine = await this.#deps.cache.quarantine(reservedStepBytes);
    return await open(join(quarantine.dir, "answer"), "wx+", 0o600);
  }

  #forget(entry: Entry): void {
    if (this.#entries.get(entry.key) === entry) this.#entries.delete(entry.key);
    entry.expiry?.[Symbol.dispose]();
    entry.answer.close();
  }
}

function isRefusal(piece: Uint8Array): boolean {
  return Buffer.from(piece.buffer, piece.byteOffset, Math.min(piece.length, 8)).toString("latin1", 4) === "ERR ";
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}
