import type { IncomingHttpHeaders } from "node:http";
import { finished } from "node:stream/promises";
import { abortable, CodedError, linkSignals, Semaphore, sharedAbortController, startDeadline } from "../../base/index.ts";
import { isGone } from "../../routing/index.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type OwnerCall, OwnerConnections } from "./owner-call.ts";
import type { Owner } from "./owner-urls.ts";
import { ownerUrl } from "./repository-url.ts";
import { watchTransfer } from "./watch-transfer.ts";

/** A request as relayed to an owner. */
export interface RelayedRequest {
  /** The path of the repository. */
  readonly path: string;
  /** What follows it in the URL. */
  readonly tail: string;
  /** Proves to the owner which principal this node has authorized. */
  readonly headers: Readonly<Record<string, string>>;
}

/** An owner that does not accept a request within this time is skipped. A busy one may take several hundred milliseconds. */
const acceptTimeoutMs = 3000;

const lost = "the connection to the serving node was lost";
/** The requests with a body that change nothing. */
const readWithBody = /^(?:git-upload-pack|info\/lfs\/\w+\/(?:batch|verify))(?:\?|$)/;

/** Only these request headers are relayed. */
const requestHeaders = ["Accept", "Git-Protocol", "Gitaly-Consistency", "If-None-Match", "If-Range", "Range", "User-Agent"];
const bodyHeaders = ["Content-Type", "Content-Length", "Content-Encoding", "Upload-Offset"];
const responseHeaders = [
  ...["Accept-Ranges", "Allow", "Content-Disposition", "Content-Range", "Content-Type", "ETag", "Gitaly-Node", "Gitaly-Stale"],
  ...["Link", "Location", "Retry-After", "Trailer", "Tus-Resumable", "Upload-Length", "Upload-Offset"],
  ...["Content-Security-Policy", "Cross-Origin-Resource-Policy", "Referrer-Policy", "X-Content-Type-Options"],
];

/** Relays requests to the repository's owners and their responses back to the clients, with backpressure. */
export class Relay implements Disposable {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #connections: OwnerConnections;
  /**
   * Without one, this node serves the request itself. Separate from the permits of locally served requests: two nodes that wait for each
   * other's permits would deadlock.
   */
  readonly #permits: Semaphore;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#connections = new OwnerConnections(deps.tls ?? (() => ({})));
    this.#permits = new Semaphore(options.maxRequests);
  }

  /**
   * Relays the request to the first of `owners` that accepts it. False if none does: then nothing was sent or read, and this node has to
   * serve the request. Errors, if the owner is lost before it responds: `node_unavailable` for a read, else `outcome_unknown`.
   */
  async forward(relayed: RelayedRequest, owners: readonly Owner[], exchange: Exchange): Promise<boolean> {
    using permit = this.#permits.tryAcquire();
    if (!permit) return false;
    this.#connections.follow(this.#deps.view());
    for (const owner of owners) {
      const result = await this.#forwardTo(owner, relayed, exchange);
      this.#exchanges.metrics.relays.add(1, { result });
      if (result === "answered") return true;
      this.#deps.logger.warn("an owner did not accept a relayed request", { owner: owner.name, relativePath: relayed.path });
    }
    return false;
  }

  async #forwardTo(
    { name, baseUrl }: Owner,
    { path, tail, headers }: RelayedRequest,
    exchange: Exchange,
  ): Promise<"answered" | "not_taken"> {
    const { request, response, signal } = exchange;
    const { method = "GET" } = request;
    // Node writes the body of a GET as it is, without a length, so the owner would read it as the next request on the connection.
    const hasBody = method !== "GET" && method !== "HEAD";
    const relayedHeaders: Record<string, string> = {
      // Node gives some methods no framing of their own.
      ...(hasBody && request.headers["content-length"] === undefined && { "Transfer-Encoding": "chunked" }),
      ...pickHeaders(hasBody ? [...requestHeaders, ...bodyHeaders] : requestHeaders, request.headers),
    };
    const traceparent = this.#deps.tracer?.traceparent;
    if (traceparent !== undefined) relayedHeaders["Traceparent"] = traceparent;
    const call = await this.#offer(ownerUrl(baseUrl, path, tail), method, { ...relayedHeaders, ...headers }, signal);
    if (!call) return "not_taken";
    const dead = sharedAbortController();
    using running = linkSignals(signal, dead.signal);
    using _watch = watchTransfer(exchange, call.request, this.#options.idleTimeoutMs, this.#deps.clock, () => {
      const status = this.#deps.view().members.find((member) => member.name === name)?.status ?? "left";
      if (isGone(status)) dead.abort(new Error("the owner was declared failed"));
    });
    try {
      // Not a pipeline, which would close the client's connection if the owner responds early.
      if (hasBody) request.pipe(call.request);
      else call.request.end();
      const ownerResponse = await abortable(call.response, running.signal);
      response.writeHead(ownerResponse.statusCode ?? 502, { ...exchange.headers, ...pickHeaders(responseHeaders, ownerResponse.headers) });
      ownerResponse.pipe(response, { end: false });
      await finished(ownerResponse, { signal: running.signal });
      response.addTrailers(ownerResponse.trailers as Record<string, string>);
      await finished(response.end(), { signal: running.signal });
      return "answered";
    } catch (cause) {
      if (signal.aborted || response.headersSent) throw cause;
      // A request without a body can safely be retried on another node.
      if (!hasBody) return "not_taken";
      if (readWithBody.test(tail)) throw new CodedError("node_unavailable", `${lost}; try again`, {}, { cause });
      throw new CodedError("outcome_unknown", `outcome unknown: ${lost}; check whether the write was applied`, {}, { cause });
    } finally {
      request.unpipe(call.request);
      // No-op if both sides have finished: the connection is reused then.
      call.request.destroy();
    }
  }

  async #offer(
    url: string,
    method: string,
    headers: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<OwnerCall | undefined> {
    using deadline = startDeadline(this.#deps.clock, acceptTimeoutMs, signal);
    const call = await this.#connections.offer(url, { method, headers }, deadline.signal);
    signal.throwIfAborted();
    return call;
  }

  [Symbol.dispose](): void {
    this.#connections[Symbol.dispose]();
  }
}

function pickHeaders(names: readonly string[], headers: IncomingHttpHeaders): Record<string, string> {
  return Object.fromEntries(
    names.flatMap((name) => (headers[name.toLowerCase()] === undefined ? [] : [[name, String(headers[name.toLowerCase()])]])),
  );
}
