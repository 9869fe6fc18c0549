import { createHash } from "node:crypto";
import { allOrAbort, Backoff, CodedError, linkSignals, type Semaphore, sharedAbortController } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { parseArtifactName } from "../records/keys.ts";
import {
  type DownloadSource,
  downloadRange,
  mismatchError,
  type Range,
  RangeIgnoredError,
  retries,
  type WriteChunks,
} from "./download-range.ts";

/** A range takes several times as long as a request's latency, and a file of a few ranges already gains from them. */
const rangeBytes = 8 * 1024 ** 2;
const maxConnectionsPerFile = 8;
/** Hashing this much takes a few milliseconds at most. */
const hashSliceBytes = 1024 ** 2;

export interface DownloadDeps extends StoreDeps {
  /** Permits for connections beyond a download's first, shared by all downloads of a node. Without them, ranges are read in sequence. */
  readonly extraConnections?: Semaphore;
}

/** Where a download's bytes go. They arrive in any order. */
export interface DownloadSink {
  readonly write: WriteChunks;
  /** Reads written bytes back. The result is valid until the next call. */
  read(offset: number, length: number): Promise<Uint8Array>;
}

/** Downloads one artifact in parallel ranges. Meanwhile it hashes the sink's content, as far as that has no gap. */
export class Download {
  readonly #source: DownloadSource;
  readonly #sink: DownloadSink;
  readonly #deps: DownloadDeps;
  /** The ranges that are started but not complete, in the order of the file. */
  readonly #incomplete = new Set<Range>();
  /** Where the next range begins. */
  #next: number;
  #rangeBytes = rangeBytes;
  #hash = createHash("sha256");
  #hashedBytes = 0;
  #hashing = Promise.resolve();

  /** `presentBytes` is the length of the prefix that the sink has from an earlier download. */
  constructor(source: DownloadSource, sink: DownloadSink, presentBytes: number, deps: DownloadDeps) {
    this.#source = source;
    this.#sink = sink;
    this.#next = presentBytes;
    this.#deps = deps;
  }

  /** The length of the prefix that the sink has without a gap. After a failure, another download can resume there. */
  get prefixBytes(): number {
    const [first] = this.#incomplete;
    return first?.from ?? this.#next;
  }

  /** Resolves once the sink has the artifact and its digest matches. Errors: `artifact_missing`, `corrupt`, `store_unavailable`, the sink's. */
  async run(signal: AbortSignal): Promise<void> {
    const { artifact } = this.#source;
    const backoff = new Backoff(retries, this.#deps);
    for (let attempt = 1; ; attempt++) {
      await this.#receive(signal);
      if (this.#hash.digest("hex") === parseArtifactName(artifact.name)?.sha256) return;
      this.#restart();
      if (attempt === retries.maxAttempts) throw mismatchError(artifact, "digest");
      await backoff.wait(signal);
    }
  }

  /** Receives and hashes all missing bytes. */
  async #receive(signal: AbortSignal): Promise<void> {
    this.#scheduleHashing(signal);
    try {
      for (let restarts = 0; ; restarts++) {
        try {
          return await this.#receiveRanges(signal);
        } catch (error) {
          if (!(error instanceof RangeIgnoredError)) throw error;
        }
        if (restarts === retries.maxAttempts) {
          throw new CodedError("store_unavailable", "downloads keep breaking off, and the object store ignores ranges", { op: "get" });
        }
        await this.#hashing;
        this.#restart();
        this.#rangeBytes = Number.POSITIVE_INFINITY;
      }
    } finally {
      await this.#hashing;
    }
  }

  /** Forgets all received bytes. No range or hashing may be running. */
  #restart(): void {
    this.#incomplete.clear();
    this.#next = 0;
    this.#hash = createHash("sha256");
    this.#hashedBytes = 0;
  }

  async #receiveRanges(signal: AbortSignal): Promise<void> {
    const allStarted = sharedAbortController();
    const first = async (limited: AbortSignal) => {
      while (this.#hasUnstartedRange) await this.#receiveNext(limited, signal);
      allStarted.abort();
    };
    const extra = async (limited: AbortSignal) => {
      using waiting = linkSignals(limited, allStarted.signal);
      for (;;) {
        // One permit for each range, so that concurrent downloads take turns.
        using permit = await this.#deps.extraConnections?.acquire(waiting.signal).catch(() => undefined);
        if (!permit || !this.#hasUnstartedRange) return;
        await this.#receiveNext(limited, signal);
      }
    };
    const ranges = Math.ceil((this.#source.artifact.sizeBytes - this.#next) / this.#rangeBytes);
    const extras = Array.from({ length: Math.min(ranges, maxConnectionsPerFile) - 1 }, () => extra);
    await allOrAbort([first, ...extras], signal);
  }

  get #hasUnstartedRange(): boolean {
    return this.#next < this.#source.artifact.sizeBytes;
  }

  async #receiveNext(signal: AbortSignal, hashSignal: AbortSignal): Promise<void> {
    const range = { from: this.#next, to: Math.min(this.#source.artifact.sizeBytes, this.#next + this.#rangeBytes) };
    this.#next = range.to;
    this.#incomplete.add(range);
    await downloadRange(this.#source, range, this.#sink.write, this.#deps, signal);
    this.#incomplete.delete(range);
    this.#scheduleHashing(hashSignal);
  }

  /** No connection waits for the hash. `#receive` reports its failure. */
  #scheduleHashing(signal: AbortSignal): void {
    this.#hashing = this.#hashing.then(async () => {
      while (this.#hashedBytes < this.prefixBytes) {
        signal.throwIfAborted();
        const length = Math.min(hashSliceBytes, this.prefixBytes - this.#hashedBytes);
        this.#hash.update(await this.#sink.read(this.#hashedBytes, length));
        this.#hashedBytes += length;
      }
    });
    this.#hashing.catch(() => {});
  }
}
