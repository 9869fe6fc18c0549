import { abortable, type Clock, CodedError, linkSignals, sharedAbortController, startDeadline } from "../../base/index.ts";
import {
  type ByteRange,
  type CreateResult,
  clusterIdKey,
  type DirectAccess,
  type ListedObject,
  type ListPage,
  type ListRequest,
  type ObjectStore,
  type ObjectStream,
  type PutBody,
  type RecoveryFeature,
} from "../common/object-store.ts";
import type { MultipartUpload, MultipartUploads, OnProgress, StoreDriver } from "../common/store-driver.ts";
import { putMultipart, singlePutBytes } from "./put-multipart.ts";
import { type RequestDeps, type RequestKind, type RequestOptions, Requests } from "./requests.ts";

/** Bounds a store that returns tokens without end. A versioned bucket needs one empty page per 1,000 delete markers or more. */
const maxRequests = 10_000;

/** Timeouts, retries and concurrency of requests to the object store. */
export interface ManagedStoreOptions extends RequestOptions {
  /** Timeout of one small request, in milliseconds. Default 30,000. */
  readonly requestTimeoutMs: number;
  /** Idle timeout of a download or upload, in milliseconds. Default 30,000. */
  readonly idleTimeoutMs: number;
  /** Slowest upload that is tolerated, in bytes per second. Its time is added to `requestTimeoutMs`. Default 262,144. */
  readonly minBytesPerSecond: number;
}

export const defaultManagedStoreOptions: ManagedStoreOptions = {
  requestTimeoutMs: 30_000,
  idleTimeoutMs: 30_000,
  minBytesPerSecond: 256 * 1024,
  maxConcurrency: 64,
  maxAttempts: 4,
  retryDelayMs: 100,
  slowDownTimeoutMs: 30_000,
  slowDownDelayMs: 500,
  outageAfterMs: 10_000,
};

export type ManagedStoreDeps = Omit<RequestDeps, "ping">;

/** A store may take minutes to assemble the parts of a large object. */
const completeTimeoutMs = 300_000;
const abortTimeoutMs = 60_000;
/** How long closing the store waits until the parts of failed uploads are removed. */
const closeTimeoutMs = 2000;
const sweepTimeoutMs = 300_000;

/** Adds deadlines, retries, a concurrency limit, multipart uploads and metrics to a driver. Owns the driver. */
export class ManagedStore implements ObjectStore {
  readonly description: string;
  readonly #driver: StoreDriver;
  readonly #options: ManagedStoreOptions;
  readonly #clock: Clock;
  readonly #requests: Requests;
  readonly #abortingUploads = new Set<Promise<void>>();
  readonly #closing = sharedAbortController();

  constructor(driver: StoreDriver, options: ManagedStoreOptions, deps: ManagedStoreDeps) {
    this.description = driver.description;
    this.#driver = driver;
    this.#options = options;
    this.#clock = deps.clock;
    this.#requests = new Requests(options, { ...deps, ping: (signal) => abortable(driver.get(clusterIdKey, 1024, signal), signal) });
  }

  get latencyMs(): number {
    return this.#requests.latencyMs;
  }

  get lastError(): string {
    return this.#requests.lastError;
  }

  probe(maxAgeMs: number, signal: AbortSignal): Promise<string | undefined> {
    return this.#requests.probe(maxAgeMs, signal);
  }

  get direct(): DirectAccess | undefined {
    const { direct } = this.#driver;
    return (
      direct && {
        maxBytes: direct.maxBytes,
        signDownload: (key, expiresInMs) => direct.signDownload(key, expiresInMs),
        checksContent: (signal) => this.#requests.retry(this.#smallRequest("put"), signal, (limited) => direct.checksContent(limited)),
        signUpload: (key, content, expiresInMs) => direct.signUpload(key, content, expiresInMs),
        copy: (from, to, sizeBytes, signal) => {
          const kind = { op: "copy", writtenKey: to, timeoutMs: this.#writeTimeoutMs(sizeBytes) } as const;
          return this.#requests.retry(kind, signal, (limited) => direct.copy(from, to, sizeBytes, limited));
        },
      }
    );
  }

  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    return this.#requests.retry(this.#smallRequest("get"), signal, (limited) => this.#driver.get(key, maxBytes, limited));
  }

  async open(key: string, signal: AbortSignal, range?: ByteRange): Promise<ObjectStream | undefined> {
    const { result: opened, permit } = await this.#requests.hold(this.#smallRequest("open"), signal, (limited) =>
      this.#openOnce(key, range, signal, limited),
    );
    if (!opened) {
      permit[Symbol.dispose]();
      return undefined;
    }
    return {
      sizeBytes: opened.stream.sizeBytes,
      ignoredRange: opened.stream.ignoredRange,
      body: this.#withIdleTimeout(opened.stream.body, key, signal),
      [Symbol.asyncDispose]: async () => {
        opened.end();
        permit[Symbol.dispose]();
        await opened.stream[Symbol.asyncDispose]();
      },
    };
  }

  async put(key: string, body: PutBody, signal: AbortSignal): Promise<void> {
    const { parts } = this.#driver;
    if (parts && !(body instanceof Uint8Array) && body.sizeBytes > singlePutBytes)
      return await this.#putMultipart(parts, key, body, signal);
    const sizeBytes = body instanceof Uint8Array ? body.length : body.sizeBytes;
    await this.#upload({ op: "put", writtenKey: key }, sizeBytes, signal, (limited, onProgress) =>
      this.#driver.put(key, body, limited, onProgress),
    );
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    let sent = false;
    try {
      return await this.#requests.retry(this.#smallRequest("create", key), signal, (limited) => {
        sent = true;
        return this.#driver.createIfAbsent(key, body, limited).catch((error: unknown) => {
          // The driver rejects only if nothing was applied, so a retry is safe.
          sent = limited.aborted;
          throw error;
        });
      });
    } catch (error) {
      // After a deadline or an abort, the write may have been applied.
      if (!sent) throw error;
      return { outcome: "unknown", detail: "timed out", refused: false };
    }
  }

  list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    return fillPage(request, (part) =>
      this.#requests.retry(this.#smallRequest("list"), signal, (limited) => this.#driver.list(part, limited)),
    );
  }

  delete(key: string, signal: AbortSignal): Promise<void> {
    return this.#requests.retry(this.#smallRequest("delete", key), signal, (limited) => this.#driver.delete(key, limited));
  }

  async removeStaleUploads(signal: AbortSignal): Promise<number> {
    const kind = { op: "list", timeoutMs: sweepTimeoutMs } as const;
    return await this.#requests.retry(kind, signal, async (limited) => (await this.#driver.removeStaleUploads?.(limited)) ?? 0);
  }

  async probeRecovery(key: string, signal: AbortSignal): Promise<RecoveryFeature | undefined> {
    const probe = this.#driver.probeRecovery?.bind(this.#driver);
    return probe && (await this.#requests.retry(this.#smallRequest("put", key), signal, (limited) => probe(key, limited)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#requests[Symbol.asyncDispose]();
    using _timer = this.#clock.timer(closeTimeoutMs, () => this.#closing.abort(new CodedError("cancelled", "the store is closed")));
    await Promise.all(this.#abortingUploads);
    await this.#driver[Symbol.asyncDispose]();
  }

  #smallRequest(op: RequestKind["op"], writtenKey?: string): RequestKind {
    return { op, writtenKey, timeoutMs: this.#options.requestTimeoutMs };
  }

  #writeTimeoutMs(sizeBytes: number): number {
    return this.#options.requestTimeoutMs + (sizeBytes / this.#options.minBytesPerSecond) * 1000;
  }

  /** `limited` bounds only the time to first byte. The stream stays open until it is closed or `signal` aborts. */
  async #openOnce(
    key: string,
    range: ByteRange | undefined,
    signal: AbortSignal,
    limited: AbortSignal,
  ): Promise<{ stream: ObjectStream; end: () => void } | undefined> {
    const own = sharedAbortController();
    const linked = linkSignals(signal, own.signal);
    const end = () => {
      own.abort(new CodedError("cancelled", "the stream was closed"));
      linked[Symbol.dispose]();
    };
    try {
      const stream = await abortable(this.#driver.open(key, linked.signal, range), limited);
      if (stream) return { stream, end };
      end();
      return undefined;
    } catch (error) {
      end();
      throw error;
    }
  }

  #putMultipart(parts: MultipartUploads, key: string, body: Exclude<PutBody, Uint8Array>, signal: AbortSignal): Promise<void> {
    return putMultipart(
      {
        begin: (limited) => this.#requests.retry(this.#smallRequest("part"), limited, (once) => parts.begin(key, once)),
        send: (upload, part, limited) =>
          this.#upload({ op: "part" }, part.sizeBytes, limited, (once, onProgress) => parts.send(upload, part, once, onProgress)),
        complete: (upload, tags, limited) =>
          this.#requests.retry({ op: "part", timeoutMs: completeTimeoutMs }, limited, (once) => parts.complete(upload, tags, once)),
        abort: (upload) => this.#abortUpload(parts, upload),
      },
      body.file,
      body.sizeBytes,
      signal,
    );
  }

  /** Aborts a multipart upload in the background, since its caller may be gone. */
  #abortUpload(parts: MultipartUploads, upload: MultipartUpload): void {
    const remove = async () => {
      using deadline = startDeadline(this.#clock, abortTimeoutMs, this.#closing.signal);
      await this.#requests.retry(this.#smallRequest("part"), deadline.signal, (limited) => parts.abort(upload, limited));
    };
    // The sweep removes any leftovers.
    const removing = remove()
      .catch(() => {})
      .finally(() => this.#abortingUploads.delete(removing));
    this.#abortingUploads.add(removing);
  }

  /** Fails an attempt if the upload stalls for `idleTimeoutMs`, or exceeds its overall timeout. */
  #upload<T>(
    { op, writtenKey }: Omit<RequestKind, "timeoutMs">,
    sizeBytes: number,
    signal: AbortSignal,
    send: (signal: AbortSignal, onProgress: OnProgress) => Promise<T>,
  ): Promise<T> {
    let mostPersisted = 0;
    const kind = { op, writtenKey, timeoutMs: this.#writeTimeoutMs(sizeBytes), persistedBytes: () => mostPersisted };
    return this.#requests.retry(kind, signal, async (limited) => {
      const stalled = sharedAbortController();
      using linked = linkSignals(limited, stalled.signal);
      let timer: Disposable | undefined;
      const onProgress = (persistedBytes = 0) => {
        mostPersisted = Math.max(mostPersisted, persistedBytes);
        timer?.[Symbol.dispose]();
        timer = this.#clock.timer(this.#options.idleTimeoutMs, () => {
          stalled.abort(new CodedError("store_unavailable", "the object store stopped taking data", { op, transient: true }));
        });
      };
      try {
        return await abortable(send(linked.signal, onProgress), linked.signal);
      } finally {
        timer?.[Symbol.dispose]();
      }
    });
  }

  /** The body, with a timeout for each chunk. The reader's own pauses do not count. */
  async *#withIdleTimeout(body: AsyncIterable<Uint8Array>, key: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const chunks = body[Symbol.asyncIterator]();
    // One signal for all chunks: creating a signal is slow.
    const idle = sharedAbortController();
    using linked = linkSignals(signal, idle.signal);
    const onIdle = () =>
      idle.abort(new CodedError("store_unavailable", "the object store stopped sending", { op: "get", key, transient: true }));
    for (;;) {
      let next: IteratorResult<Uint8Array>;
      {
        using _timer = this.#clock.timer(this.#options.idleTimeoutMs, onIdle);
        next = await abortable(chunks.next(), linked.signal);
      }
      if (next.done) return;
      this.#requests.noteResponse();
      yield next.value;
    }
  }
}

/** Follows continuation tokens through short and empty pages, until the page has `maxKeys` entries or the list ends. */
export async function fillPage(request: ListRequest, list: (request: ListRequest) => Promise<ListPage>): Promise<ListPage> {
  const { maxKeys = 1000 } = request;
  const objects: ListedObject[] = [];
  const prefixes: string[] = [];
  let { continuation } = request;
  for (let sent = 0; sent < maxRequests; sent++) {
    const page = await list({ ...request, continuation, maxKeys: maxKeys - objects.length - prefixes.length });
    objects.push(...page.objects);
    prefixes.push(...page.prefixes);
    if (page.next !== undefined && page.next === continuation) break;
    if (page.next === undefined || objects.length + prefixes.length >= maxKeys) return { objects, prefixes, next: page.next };
    continuation = page.next;
  }
  throw new CodedError("store_unavailable", "the object store's list does not advance", { op: "list", key: request.prefix });
}
