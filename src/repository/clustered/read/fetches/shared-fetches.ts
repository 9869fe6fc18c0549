import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { attribute, type Clock, CodedError, requesterOf } from "../../../../base/index.ts";
import { type RepositoryCache, refsKey, type VersionPin } from "../../../../cache/index.ts";
import { type FetchCommand, type Git, readFetchRequest, type UploadPackOptions } from "../../../../git/index.ts";
import type { Counter, Logger, Metrics } from "../../../../observability/index.ts";
import { contentDigest } from "../../../../storage/index.ts";
import { type MonitorDeps, TaskTracker } from "../../../../tasks/index.ts";
import { repairingUploadPack } from "../repairing-upload-pack.ts";
import { blockBytes } from "./file-blocks.ts";
import { ResponseUsage } from "./response-log.ts";
import { SharedResponse } from "./shared-response.ts";

export interface SharedFetchesOptions {
  /** The disk budget for cached responses. 0 disables sharing. Default: 2 GiB. */
  readonly maxDiskBytes: number;
  /** The memory budget for small cached responses. Default: 16 MiB. */
  readonly maxMemoryBytes: number;
  /** How long a response is cached after it was computed. Default: 10 min. */
  readonly keepMs: number;
  /** The maximum number of cached responses. Default: 1,000. */
  readonly maxResponses: number;
}

const defaultSharedFetchesOptions: SharedFetchesOptions = {
  maxDiskBytes: 2 * 1024 ** 3,
  maxMemoryBytes: 16 * 1024 ** 2,
  keepMs: 600_000,
  maxResponses: 1000,
};

export interface SharedFetchesDeps extends MonitorDeps {
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

interface Entry {
  readonly key: string;
  readonly repoId: string;
  readonly response: SharedResponse;
  /** Whether the client had no objects. Others are likely to request the same, so a large response is spilled to a file from the start. */
  readonly isClone: boolean;
  /** The space on the cache's disk that was checked to be available. */
  reservedBytes: number;
  writing: Promise<void> | undefined;
  expiry: Disposable | undefined;
}

/** A smaller response stays in memory. */
const minFileBytes = 256 * 1024;
/** If the disk is slower than a client and this many bytes are unwritten, the response is not cached. */
const maxUnwrittenBytes = 8 * blockBytes;
const reservedStepBytes = 64 * blockBytes;

/** Lets identical fetches share one run of git. Each client gets the whole response, even if it joins later. */
export class SharedFetches implements Disposable {
  readonly #options: SharedFetchesOptions;
  readonly #deps: SharedFetchesDeps;
  /** The responses that further clients may read, least recently used first. */
  readonly #entries = new Map<string, Entry>();
  readonly #usage = new ResponseUsage();
  readonly #fetches: Counter;
  readonly #writes: TaskTracker;

  constructor(options: Partial<SharedFetchesOptions>, deps: SharedFetchesDeps) {
    this.#options = { ...defaultSharedFetchesOptions, ...options };
    this.#deps = deps;
    this.#writes = new TaskTracker("fetch_response_write", deps);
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

  /** Serves one request to `git-upload-pack`. */
  async *serve(pin: VersionPin, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncGenerator<Uint8Array> {
    if (this.#options.maxDiskBytes === 0 || options.gitProtocol !== "version=2")
      return yield* repairingUploadPack(this.#deps, pin, body, options);
    const request = await readFetchRequest(body, options.signal, this.#deps.git.memory);
    try {
      if (request.command) {
        const key = responseKey(pin, request.command);
        const cached = this.#entries.get(key);
        if (!cached) return yield* this.#begin(key, pin, request.command, options).read(options.signal);
        if (yield* this.#join(cached, options.signal)) return;
      }
      yield* repairingUploadPack(this.#deps, pin, request.body, options);
    } finally {
      request.close();
    }
  }

  /** Evicts the responses for these repositories. Current readers continue. */
  evictRepositories(repoIds: ReadonlySet<string>): void {
    for (const entry of this.#entries.values()) if (repoIds.has(entry.repoId)) this.#evict(entry);
  }

  /** Evicts all responses. Current readers continue. */
  [Symbol.dispose](): void {
    for (const entry of this.#entries.values()) this.#evict(entry);
  }

  #begin(key: string, pin: VersionPin, command: FetchCommand, options: UploadPackOptions): SharedResponse {
    this.#fetches.add(1, { answer: "computed" });
    let gitFailed = false;
    const onFailure = (error: CodedError) => {
      gitFailed = true;
      options.onFailure?.(error);
    };
    const response = new SharedResponse({
      compute: (signal) => {
        attribute(signal, requesterOf(options.signal));
        return this.#compute(pin, command, { ...options, signal, onFailure });
      },
      usage: this.#usage,
      onGrown: () => this.#onGrown(entry),
      onEnd: (outcome) => {
        if (outcome !== "complete" || gitFailed) this.#evict(entry);
        else if (this.#entries.get(key) === entry) this.#cacheResponse(entry);
      },
    });
    const entry: Entry = {
      key,
      repoId: pin.generation.repoId,
      response,
      isClone: command.isClone,
      reservedBytes: reservedStepBytes,
      writing: undefined,
      expiry: undefined,
    };
    this.#entries.set(key, entry);
    for (const oldest of this.#entries.values()) {
      if (this.#entries.size <= this.#options.maxResponses && this.#usage.memoryBytes <= this.#options.maxMemoryBytes) break;
      if (!oldest.response.hasReaders && oldest !== entry) this.#evict(oldest);
    }
    return response;
  }

  #cacheResponse(entry: Entry): void {
    entry.expiry = this.#deps.clock.timer(this.#options.keepMs, () => this.#evict(entry));
    // The end of a large response need not stay in memory.
    if (entry.writing || entry.response.log.diskBytes > 0) this.#startWriting(entry);
  }

  /** The first client may disconnect, so the run has its own pin. */
  async *#compute({ generation }: VersionPin, { bytes, refs }: FetchCommand, options: UploadPackOptions): AsyncGenerator<Uint8Array> {
    await using pin = await this.#deps.cache.acquireGeneration(generation, options.signal);
    yield* repairingUploadPack(this.#deps, pin, once(bytes), { ...options, withRefs: refs === "tags" ? refs : refs === "all" });
  }

  /** Yields another client's response. Returns false if it is unusable for this client, which must then be served separately. */
  async *#join(entry: Entry, signal: AbortSignal): AsyncGenerator<Uint8Array, boolean> {
    this.#entries.delete(entry.key);
    this.#entries.set(entry.key, entry);
    let hasSent = false;
    try {
      for await (const chunk of entry.response.read(signal)) {
        // The version that served the other client may have lacked an object that exists now.
        if (!hasSent && isRefusal(chunk)) return false;
        if (!hasSent) this.#fetches.add(1, { answer: "shared" });
        hasSent = true;
        yield chunk;
      }
    } catch (error) {
      if (hasSent || signal.aborted) throw error;
      return false;
    }
    return true;
  }

  /** Decides whether to keep caching a response. Only readers that share it ever wait for the disk. */
  async #onGrown(entry: Entry): Promise<void> {
    const { response } = entry;
    const { memoryBytes, diskBytes } = response.log;
    if (this.#entries.get(entry.key) !== entry || memoryBytes < (diskBytes > 0 ? blockBytes : minFileBytes)) return;
    if (!entry.isClone && !response.wasShared) return this.#evict(entry);
    if (entry.writing && memoryBytes < maxUnwrittenBytes) return;
    if (entry.writing && !response.wasShared) return this.#evict(entry);
    await entry.writing;
    this.#startWriting(entry);
  }

  #startWriting(entry: Entry): void {
    const writing = this.#write(entry, entry.writing).finally(() => {
      if (entry.writing === writing) entry.writing = undefined;
    });
    entry.writing = this.#writes.track(writing);
  }

  async #write(entry: Entry, before: Promise<void> | undefined): Promise<void> {
    await before;
    try {
      const { log } = entry.response;
      this.#freeDiskSpace(log.memoryBytes);
      // The cache's free space is checked in steps, not for each chunk.
      if (log.diskBytes + log.memoryBytes > entry.reservedBytes) {
        entry.reservedBytes += reservedStepBytes;
        await using _reservation = await this.#deps.cache.quarantine(reservedStepBytes);
      }
      await log.write(() => this.#openFile());
    } catch (error) {
      this.#deps.logger.debug("a fetch response is not cached", { error });
      this.#evict(entry);
    }
  }

  /** Evicts the least recently used responses without readers. Errors: `limit_exceeded` if that is not enough. */
  #freeDiskSpace(neededBytes: number): void {
    const { maxDiskBytes } = this.#options;
    for (const entry of this.#entries.values()) {
      if (this.#usage.diskBytes + neededBytes <= maxDiskBytes) return;
      if (!entry.response.hasReaders && entry.response.log.diskBytes > 0) this.#evict(entry);
    }
    if (this.#usage.diskBytes + neededBytes > maxDiskBytes)
      throw new CodedError("limit_exceeded", "too many bytes of responses", { maxDiskBytes });
  }

  /** An unlinked file: it disappears when it is closed, or with the process. */
  async #openFile(): Promise<FileHandle> {
    await using quarantine = await this.#deps.cache.quarantine(reservedStepBytes);
    return await open(join(quarantine.dir, "answer"), "wx+", 0o600);
  }

  #evict(entry: Entry): void {
    if (this.#entries.get(entry.key) === entry) this.#entries.delete(entry.key);
    entry.expiry?.[Symbol.dispose]();
    entry.response.close();
  }
}

function isRefusal(chunk: Uint8Array): boolean {
  return Buffer.from(chunk.buffer, chunk.byteOffset, Math.min(chunk.length, 8)).toString("latin1", 4) === "ERR ";
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/**
 * The cache key: equal for commands that may share a response. Pushes and compactions keep every object, so generations differ for a
 * command only in the refs that it depends on, and after a prune.
 */
export function responseKey({ generation, refs }: Pick<VersionPin, "generation" | "refs">, command: FetchCommand): string {
  const facts = { none: () => "", tags: () => refsKey({ generation, refs, prefix: "refs/tags/" }), all: () => contentDigest(generation) };
  return [generation.repoId, generation.pruneEpoch, command.digest, facts[command.refs]()].join(".");
}
