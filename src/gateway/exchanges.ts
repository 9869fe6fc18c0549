import type { IncomingMessage, ServerResponse } from "node:http";
import type { Visitor } from "../access/index.ts";
import { CodedError, Semaphore, sharedAbortController } from "../base/index.ts";
import { discardBody } from "./discard-body.ts";
import { type GatewayMetrics, gatewayMetrics } from "./gateway-metrics.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type HttpError, httpError } from "./http-error.ts";
import { requestBody } from "./request-body.ts";
import { sendText } from "./send-text.ts";

/** Caches between client and node must not keep responses, because the next one may differ. */
const neverCached = {
  Expires: "Fri, 01 Jan 1980 00:00:00 GMT",
  Pragma: "no-cache",
  "Cache-Control": "no-cache, max-age=0, must-revalidate",
};

/** The rest of an unused body is read up to this size, because a client whose connection is reset does not see the response. */
const maxDiscardedBytes = 64 * 1024 * 1024;

/** A request about a repository, and its response. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Aborts when the client disconnects or is idle for too long. */
  readonly signal: AbortSignal;
  readonly onIdle: () => void;
  /** The headers of every response. */
  readonly headers: Readonly<Record<string, string>>;
  /** What the log and the metrics say about the request. Its handler sets it. */
  about: { readonly route: string; readonly relativePath?: string; readonly storageName?: string | undefined };
  /** Responds to a request that failed before its response began. Its handler may replace it; by default it sends a line of text. */
  sendError: (failure: HttpError, error: unknown) => void | Promise<void>;
  /** Undefined until the request is let in. */
  visitor?: Visitor;
  /** Whether this node could not look up which repository the address means. */
  isUnresolved?: boolean;
  /** The status to count for an error that was sent inside a 200 response, so that git shows it. */
  failedWith?: number;
}

/** Runs the requests of git and of git-lfs: watches their clients, and counts and logs them. */
export class Exchanges {
  readonly metrics: GatewayMetrics;
  readonly #places: Semaphore;
  readonly #openPlaces: Semaphore;
  readonly #endlessPlaces: Semaphore;
  readonly #closing = sharedAbortController();
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #running = new Set<Promise<void>>();

  constructor(options: GatewayOptions, deps: GatewayDeps) {
    this.#options = options;
    this.#deps = deps;
    this.metrics = gatewayMetrics(deps.metrics);
    this.#places = new Semaphore(options.maxRequests, options.maxRequests);
    this.#openPlaces = new Semaphore(options.maxRequests, options.maxRequests);
    this.#endlessPlaces = new Semaphore(options.maxEndlessAnswers);
  }

  /** Runs one request. `serve` responds to it, and never rejects. */
  run(
    request: IncomingMessage,
    response: ServerResponse,
    lastOnConnection: boolean,
    serve: (exchange: Exchange) => Promise<void>,
  ): Promise<void> {
    const running = this.#run(request, response, lastOnConnection, serve).finally(() => this.#running.delete(running));
    this.#running.add(running);
    return running;
  }

  /** Aborts when the listener closes. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Answers that now run and have no end of their own. */
  get endlessAnswers(): number {
    return this.#endlessPlaces.held;
  }

  /** Lets the answers end that have no end of their own. */
  endEndlessAnswers(): void {
    this.#closing.abort(new CodedError("node_unavailable", "the node is stopping"));
  }

  /** Resolves when no request is being served. */
  async settled(): Promise<void> {
    await Promise.all(this.#running);
  }

  /** Waits until a request that works on a repository may run. Errors: `limit_exceeded`, the signal's reason. */
  takePlace({ signal }: Exchange): Promise<Disposable> {
    return this.#places.acquire(signal);
  }

  /**
   * Waits until a request may run that everybody may send. It takes no place of git, which would have to wait for strangers who send slowly.
   * Errors: `limit_exceeded`, the signal's reason.
   */
  takeOpenPlace({ signal }: Exchange): Promise<Disposable> {
    return this.#openPlaces.acquire(signal);
  }

  /** Takes a place for an answer that has no end of its own. Errors: `limit_exceeded`. */
  takeEndlessPlace(): Disposable {
    const place = this.#endlessPlaces.tryAcquire();
    if (place) return place;
    const fields = { limit: this.#options.maxEndlessAnswers };
    throw new CodedError("limit_exceeded", "too many open event streams on this node", fields, { retryAfterMs: 10_000 });
  }

  /** The body of a request, inflated if it is compressed. */
  body({ request, onIdle }: Exchange): AsyncIterable<Uint8Array> {
    return requestBody(request, { ...this.#options, onIdle }, this.#deps.clock);
  }

  /** Ends a request that failed: with an error response if that is still possible, else by closing the connection. Never rejects. */
  async fail(exchange: Exchange, error: unknown): Promise<void> {
    const { response, signal, about, visitor } = exchange;
    const { logger } = this.#deps;
    const hasLeft = signal.aborted || CodedError.is(error, "cancelled");
    if (hasLeft || response.headersSent) {
      logger[hasLeft ? "debug" : "error"]("an HTTP response was cut off", { error, ...about });
      response.destroy();
      return;
    }
    const failure = httpError(error, about.relativePath ?? "", about.storageName, visitor);
    if (failure.status === 500) logger.error("HTTP request failed", { error, ...about });
    try {
      await exchange.sendError(failure, error);
    } catch {
      response.destroy();
    }
  }

  async #run(
    request: IncomingMessage,
    response: ServerResponse,
    lastOnConnection: boolean,
    serve: (exchange: Exchange) => Promise<void>,
  ): Promise<void> {
    const { clock, logger } = this.#deps;
    const startedMs = clock.monotonic();
    const client = sharedAbortController();
    const exchange: Exchange = {
      request,
      response,
      signal: client.signal,
      onIdle: () => {
        this.metrics.idleClients.add();
        client.abort(new CodedError("deadline_exceeded", "client idle timeout"));
        response.destroy();
      },
      headers: { ...neverCached, "Gitaly-Node": this.#options.nodeName, ...(lastOnConnection ? { Connection: "close" } : {}) },
      about: { route: "none" },
      sendError: ({ status, message, headers }) => sendText(exchange, status, message, headers),
    };
    response.on("close", () => {
      if (!response.writableFinished) client.abort(new CodedError("cancelled", "the client disconnected"));
    });
    response.on("error", () => {});
    this.metrics.inFlight.add(1);
    await serve(exchange);
    discardBody(request, { maxBytes: maxDiscardedBytes, timeoutMs: this.#options.idleTimeoutMs }, clock);
    const { route, relativePath } = exchange.about;
    const status = response.writableEnded ? (exchange.failedWith ?? response.statusCode) : 0;
    const seconds = (clock.monotonic() - startedMs) / 1000;
    this.metrics.inFlight.add(-1);
    this.metrics.requests.add(1, { route, status });
    this.metrics.seconds.observe(seconds, { route });
    logger.debug("git request over HTTP", { route, relativePath, status, seconds });
  }
}
