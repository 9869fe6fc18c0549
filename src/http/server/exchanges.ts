import type { IncomingMessage, ServerResponse } from "node:http";
import { type Clock, CodedError, Semaphore, sharedAbortController } from "../../base/index.ts";
import type { Counter, Gauge, Histogram, Metrics } from "../../observability/index.ts";
import type { Principal } from "../../policy/auth/index.ts";
import type { Client } from "./client.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type HttpError, httpError } from "./http-error.ts";
import { requestBody } from "./request-body.ts";
import { type SendOptions, sendResponse, sendText } from "./send-response.ts";

/** The metrics that the gateway writes. */
interface GatewayMetrics {
  readonly requests: Counter;
  readonly seconds: Histogram;
  readonly inFlight: Gauge;
  readonly redirects: Counter;
  readonly relays: Counter;
  readonly sentBytes: Counter;
  readonly idleClients: Counter;
}

/** Proxies must not cache responses, because the next one may differ. */
const noCacheHeaders = {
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
  readonly client: Client;
  /** Aborts when the client disconnects or is idle for too long. */
  readonly signal: AbortSignal;
  readonly onIdle: () => void;
  /** The headers of every response. */
  readonly headers: Readonly<Record<string, string>>;
  /** The request's labels for logs and metrics. Set by its handler. */
  labels: { readonly route: string; readonly relativePath?: string; readonly storageName?: string | undefined };
  /** Responds to a request that failed before its response began. Its handler may replace it; by default it sends a line of text. */
  sendError: (failure: HttpError, error: unknown) => void | Promise<void>;
  /** Undefined until the request is authorized. */
  principal?: Principal;
  /** Whether this node could not look up which repository the address means. */
  isUnresolved?: boolean;
  /** The status to count for an error that was sent inside a 200 response, so that git shows it. */
  errorStatus?: number;
}

/** Runs git and LFS requests: detects idle and disconnected clients, records metrics and logs. */
export class Exchanges {
  readonly metrics: GatewayMetrics;
  readonly #permits: Semaphore;
  readonly #publicPermits: Semaphore;
  readonly #eventStreamPermits: Semaphore;
  readonly #closing = sharedAbortController();
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #running = new Set<Promise<void>>();

  constructor(options: GatewayOptions, deps: GatewayDeps) {
    this.#options = options;
    this.#deps = deps;
    this.metrics = gatewayMetrics(deps.metrics);
    this.#permits = new Semaphore(options.maxRequests, options.maxRequests);
    this.#publicPermits = new Semaphore(options.maxRequests, options.maxRequests);
    this.#eventStreamPermits = new Semaphore(options.maxEventStreams);
  }

  /** Runs one request. `serve` responds to it, and never rejects. */
  run(
    incoming: Pick<Exchange, "request" | "response" | "client">,
    lastOnConnection: boolean,
    serve: (exchange: Exchange) => Promise<void>,
  ): Promise<void> {
    const running = this.#run(incoming, lastOnConnection, serve).finally(() => this.#running.delete(running));
    this.#running.add(running);
    return running;
  }

  /** Aborts when the listener closes. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** The number of open event streams. */
  get openEventStreams(): number {
    return this.#eventStreamPermits.held;
  }

  closeEventStreams(): void {
    this.#closing.abort(new CodedError("node_unavailable", "the node is stopping"));
  }

  /** Resolves when no request is being served. */
  async settled(): Promise<void> {
    await Promise.all(this.#running);
  }

  /** Waits until a request that works on a repository may run. Errors: `limit_exceeded`, the signal's reason. */
  acquirePermit({ signal }: Exchange): Promise<Disposable> {
    return this.#permits.acquire(signal);
  }

  /**
   * Acquires a permit for a route that needs no authorization. The permits are separate from git's, so that slow anonymous clients cannot
   * block git. Errors: `limit_exceeded`, the signal's reason.
   */
  acquirePublicPermit({ signal }: Exchange): Promise<Disposable> {
    return this.#publicPermits.acquire(signal);
  }

  /** Acquires a permit for an event stream, without waiting. Errors: `limit_exceeded`. */
  acquireEventStreamPermit(): Disposable {
    const permit = this.#eventStreamPermits.tryAcquire();
    if (permit) return permit;
    const fields = { limit: this.#options.maxEventStreams };
    throw new CodedError("limit_exceeded", "too many open event streams on this node", fields, { retryAfterMs: 10_000 });
  }

  /** The body of a request, inflated if it is compressed. */
  body({ request, onIdle }: Exchange): AsyncIterable<Uint8Array> {
    return requestBody(request, { ...this.#options, onIdle }, this.#deps.clock);
  }

  /** Streams the body of a response, and counts its bytes. See `sendResponse`. */
  async send(
    { response, signal, onIdle }: Exchange,
    headers: Exchange["headers"],
    chunks: AsyncIterable<Uint8Array>,
    options: Pick<SendOptions, "status" | "trailers">,
  ): Promise<void> {
    const { idleTimeoutMs } = this.#options;
    this.metrics.sentBytes.add(
      await sendResponse(response, headers, chunks, { ...options, idleTimeoutMs, onIdle, signal }, this.#deps.clock),
    );
  }

  /** Ends a request that failed: with an error response if that is still possible, else by closing the connection. Never rejects. */
  async fail(exchange: Exchange, error: unknown): Promise<void> {
    const { response, signal, labels, principal } = exchange;
    const { logger } = this.#deps;
    const hasLeft = signal.aborted || CodedError.is(error, "cancelled");
    if (hasLeft || response.headersSent) {
      logger[hasLeft ? "debug" : "error"]("an HTTP response was cut off", { error, ...labels });
      response.destroy();
      return;
    }
    const failure = httpError(error, labels.relativePath ?? "", labels.storageName, principal);
    if (failure.status === 500) logger.error("HTTP request failed", { error, ...labels });
    try {
      await exchange.sendError(failure, error);
    } catch {
      response.destroy();
    }
  }

  async #run(
    { request, response, client }: Pick<Exchange, "request" | "response" | "client">,
    lastOnConnection: boolean,
    serve: (exchange: Exchange) => Promise<void>,
  ): Promise<void> {
    const { clock, logger } = this.#deps;
    const startedMs = clock.monotonic();
    const ended = sharedAbortController();
    const exchange: Exchange = {
      request,
      response,
      client,
      signal: ended.signal,
      onIdle: () => {
        this.metrics.idleClients.add();
        ended.abort(new CodedError("deadline_exceeded", "client idle timeout"));
        response.destroy();
      },
      headers: { ...noCacheHeaders, "Gitaly-Node": this.#options.nodeName, ...(lastOnConnection ? { Connection: "close" } : {}) },
      labels: { route: "none" },
      sendError: ({ status, message, headers }) => sendText(exchange, status, message, headers),
    };
    response.on("close", () => {
      if (!response.writableFinished) ended.abort(new CodedError("cancelled", "the client disconnected"));
    });
    response.on("error", () => {});
    this.metrics.inFlight.add(1);
    await serve(exchange);
    discardBody(request, { maxBytes: maxDiscardedBytes, timeoutMs: this.#options.idleTimeoutMs }, clock);
    const { route, relativePath } = exchange.labels;
    const status = response.writableEnded ? (exchange.errorStatus ?? response.statusCode) : 0;
    const seconds = (clock.monotonic() - startedMs) / 1000;
    this.metrics.inFlight.add(-1);
    this.metrics.requests.add(1, { route, status });
    this.metrics.seconds.observe(seconds, { route });
    logger.debug("git request over HTTP", { route, relativePath, status, seconds });
  }
}

/**
 * Drains the rest of a request body, so that a client that is still sending can read the response and the connection stays usable.
 * Disconnects a client that sends more than `maxBytes`, or for longer than `timeoutMs`.
 */
function discardBody(request: IncomingMessage, limits: { maxBytes: number; timeoutMs: number }, clock: Clock): void {
  if (request.complete || request.destroyed) {
    request.resume();
    return;
  }
  const timer = clock.timer(limits.timeoutMs, () => request.destroy());
  let bytes = 0;
  request.on("data", (chunk: Uint8Array) => {
    bytes += chunk.length;
    if (bytes > limits.maxBytes) request.destroy();
  });
  request.on("close", () => timer[Symbol.dispose]());
  request.on("end", () => timer[Symbol.dispose]());
  request.on("error", () => {});
  // An earlier reader may have paused the stream.
  request.resume();
}

/** Defines the gateway's metrics. */
function gatewayMetrics(metrics: Metrics): GatewayMetrics {
  const labels = ["route", "status"];
  return {
    requests: metrics.counter("gitaly_cluster_http_requests_total", "Git requests over HTTP; status 0: aborted", labels),
    seconds: metrics.histogram(
      "gitaly_cluster_http_request_seconds",
      "Time from a git request's headers to the end of its response",
      ["route"],
      [0.005, 0.02, 0.1, 0.5, 2, 10, 60, 600],
    ),
    inFlight: metrics.gauge("gitaly_cluster_http_requests_in_flight", "Git requests over HTTP in flight or queued"),
    redirects: metrics.counter("gitaly_cluster_http_redirects_total", "Ref advertisement requests redirected to an owner"),
    relays: metrics.counter("gitaly_cluster_http_relays_total", "Git requests relayed to an owner, by whether it accepted them", [
      "result",
    ]),
    sentBytes: metrics.counter("gitaly_cluster_http_sent_bytes_total", "Bytes of responses to git requests"),
    idleClients: metrics.counter("gitaly_cluster_http_idle_clients_total", "Connections closed by the client idle timeout"),
  };
}
