import type { IncomingHttpHeaders } from "node:http";
import { finished } from "node:stream/promises";
import { abortable, type Clock, CodedError, linkSignals, Semaphore, sharedAbortController, startDeadline } from "../base/index.ts";
import type { ClientTls } from "../network/index.ts";
import type { Logger, Tracer } from "../observability/index.ts";
import { isGone, type MemberView } from "../routing/index.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import { type OwnerCall, OwnerConnections } from "./owner-call.ts";
import type { Owner } from "./owner-urls.ts";
import { ownerUrl } from "./repository-url.ts";
import { watchTransfer } from "./watch-transfer.ts";

export interface RelayOptions {
  readonly idleTimeoutMs: number;
  /** Requests that are passed on at once. This node serves further ones itself. */
  readonly maxRequests: number;
}

interface RelayDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly tracer?: Tracer | undefined;
  readonly view: () => MemberView;
  readonly tls?: () => ClientTls;
}

/** A request as an owner gets it. */
export interface RelayedRequest {
  /** The path of the repository. */
  readonly path: string;
  /** What follows it in the URL. */
  readonly tail: string;
  /** Shows the owner whom this node has let in. */
  readonly headers: Readonly<Record<string, string>>;
}

/** An owner that does not take a request within this time is passed over. A busy one may take some hundred milliseconds. */
const patienceMs = 3000;

/** Everything else in a request is for this node alone. */
const requestHeaders = ["Accept", "Git-Protocol", "Gitaly-Consistency", "If-None-Match", "If-Range", "Range", "User-Agent"];
const bodyHeaders = ["Content-Type", "Content-Length", "Content-Encoding"];
const answerHeaders = [
  ...["Accept-Ranges", "Allow", "Content-Disposition", "Content-Range", "Content-Type", "ETag", "Gitaly-Node", "Gitaly-Stale"],
  ...["Link", "Location", "Retry-After", "Trailer"],
  ...["Content-Security-Policy", "Cross-Origin-Resource-Policy", "Referrer-Policy", "X-Content-Type-Options"],
];

/** Passes requests on to nodes that own the repository, and their answers back to the clients, as fast as both sides read. */
export class Relay implements Disposable {
  readonly #options: RelayOptions;
  readonly #deps: RelayDeps;
  readonly #exchanges: Exchanges;
  readonly #connections: OwnerConnections;
  /** Not the places of requests that this node serves: two nodes that wait for each other's places would never go on. */
  readonly #places: Semaphore;

  constructor(options: RelayOptions, deps: RelayDeps, exchanges: Exchanges) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#connections = new OwnerConnections(deps.tls ?? (() => ({})));
    this.#places = new Semaphore(options.maxRequests);
  }

  /**
   * Lets the first of `owners` that takes the request answer it. False if none does: then nothing was sent or read, and this node has to serve the
   * request. Errors: `node_unavailable` if the owner goes away before it answers.
   */
  async pass(relayed: RelayedRequest, owners: readonly Owner[], exchange: Exchange): Promise<boolean> {
    using place = this.#places.tryAcquire();
    if (!place) return false;
    for (const owner of owners) {
      const result = await this.#passTo(owner, relayed, exchange);
      this.#exchanges.metrics.relays.add(1, { result });
      if (result === "answered") return true;
      this.#deps.logger.warn("an owner did not accept a relayed request", { owner: owner.name, relativePath: relayed.path });
    }
    return false;
  }

  async #passTo({ name, baseUrl }: Owner, { path, tail, headers }: RelayedRequest, exchange: Exchange): Promise<"answered" | "not_taken"> {
    const { request, response, signal } = exchange;
    const { method = "GET" } = request;
    // Node writes the body of a GET as it is, without a length, so the owner would read it as the next request on the connection.
    const hasBody = method !== "GET" && method !== "HEAD";
    const passedOn: Record<string, string> = {
      // Node gives some methods no framing of their own.
      ...(hasBody && request.headers["content-length"] === undefined && { "Transfer-Encoding": "chunked" }),
      ...picked(hasBody ? [...requestHeaders, ...bodyHeaders] : requestHeaders, request.headers),
    };
    const traceparent = this.#deps.tracer?.traceparent;
    if (traceparent !== undefined) passedOn["Traceparent"] = traceparent;
    const call = await this.#offer(ownerUrl(baseUrl, path, tail), method, { ...passedOn, ...headers }, signal);
    if (!call) return "not_taken";
    const dead = sharedAbortController();
    using running = linkSignals(signal, dead.signal);
    using _watch = watchTransfer(exchange, call.request, this.#options.idleTimeoutMs, this.#deps.clock, () => {
      const status = this.#deps.view().members.find((member) => member.name === name)?.status ?? "left";
      if (isGone(status)) dead.abort(new Error("the owner was declared failed"));
    });
    try {
      // Not a pipeline, which would close the client's connection if the owner answers early.
      if (hasBody) request.pipe(call.request);
      else call.request.end();
      const answer = await abortable(call.answer, running.signal);
      response.writeHead(answer.statusCode ?? 502, { ...exchange.headers, ...picked(answerHeaders, answer.headers) });
      answer.pipe(response, { end: false });
      await finished(answer, { signal: running.signal });
      response.addTrailers(answer.trailers as Record<string, string>);
      await finished(response.end(), { signal: running.signal });
      return "answered";
    } catch (cause) {
      if (signal.aborted || response.headersSent) throw cause;
      // Nothing is lost if another node answers a request without a body.
      if (!hasBody) return "not_taken";
      const message = "the connection to the serving node was lost; after a push, fetch to see whether it was applied";
      throw new CodedError("node_unavailable", message, {}, { cause });
    } finally {
      request.unpipe(call.request);
      // Does nothing if both sides have sent everything: the connection is kept then.
      call.request.destroy();
    }
  }

  async #offer(
    url: string,
    method: string,
    headers: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<OwnerCall | undefined> {
    using patience = startDeadline(this.#deps.clock, patienceMs, signal);
    const call = await this.#connections.offer(url, { method, headers }, patience.signal);
    signal.throwIfAborted();
    return call;
  }

  [Symbol.dispose](): void {
    this.#connections[Symbol.dispose]();
  }
}

function picked(names: readonly string[], headers: IncomingHttpHeaders): Record<string, string> {
  return Object.fromEntries(
    names.flatMap((name) => (headers[name.toLowerCase()] === undefined ? [] : [[name, String(headers[name.toLowerCase()])]])),
  );
}
