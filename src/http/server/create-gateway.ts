import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { type FastifyInstance, fastify } from "fastify";
import { CodedError, startDeadline } from "../../base/index.ts";
import { Acceptor, type ListenerAddress, type NodeTls } from "../../network/index.ts";
import type { Tracer } from "../../observability/index.ts";
import { relayHeader } from "../../policy/auth/index.ts";
import { Admission } from "./admission.ts";
import { asSentBy, type Client, clientResolver } from "./client.ts";
import { Connections } from "./connections.ts";
import { type Exchange, Exchanges } from "./exchanges.ts";
import { Forwarder } from "./forwarder.ts";
import { defaultGatewayOptions, type GatewayDeps, type GatewayOptions } from "./gateway-options.ts";
import { GitHandler } from "./git-handler.ts";
import { GoImportHandler, isGoImportRequest } from "./go-import-handler.ts";
import { httpError } from "./http-error.ts";
import { LfsHandler, lfsMediaType } from "./lfs-handler.ts";
import { ObjectHandler, objectRoute } from "./object-handler.ts";
import { Relay } from "./relay.ts";
import { parseLfsUrl, parseRepositoryUrl, splitTarget, traceInUrl, withMergedSlashes } from "./repository-url.ts";
import { WebHandler } from "./web-handler.ts";
import { isFromGit, parseCloneUrl, parseWebUrl } from "./web-url.ts";

/** Git over HTTP, with the node's health, readiness and metrics. Disposing destroys it. */
export interface Gateway extends AsyncDisposable {
  /** Starts to accept connections; port 0 picks a free port. Can be called again after an error. Errors: those of the platform. */
  listen(at: ListenerAddress): Promise<ListenerAddress>;
  /** Also accepts connections over TLS. Can be called again after an error. Errors: those of the platform. */
  listenForTls(at: ListenerAddress, tls: NodeTls): Promise<ListenerAddress>;
  /** Undefined while the listener accepts no connections. */
  readonly address: ListenerAddress | undefined;
  /** Requests in flight, excluding event streams. */
  readonly runningRequests: number;
  /** Stops accepting connections and resolves when all requests have finished. Aborts the remaining ones when `signal` aborts. */
  close(signal: AbortSignal): Promise<void>;
  /** Aborts all requests and closes the listener. */
  destroy(): Promise<void>;
}

/** Creates the HTTP listener. It accepts connections after `listen`. */
export async function createGateway(
  options: Partial<GatewayOptions> & Pick<GatewayOptions, "nodeName" | "storageNames">,
  deps: GatewayDeps,
): Promise<Gateway> {
  const gateway = new HttpGateway({ ...defaultGatewayOptions, ...options }, deps);
  await gateway.prepare();
  return gateway;
}

/** The route to which all requests of git are rewritten. `originalUrl` keeps the URL that the client sent. */
const gitRoute = "/-/git";
/** The same for git-lfs. */
const lfsRoute = "/-/lfs";
/** The same for pages and the JSON API. */
const webRoute = "/-/web";
/** The same for the `go` command. */
const goImportRoute = "/-/go-import";
/** These handlers authorize each request themselves, because they know whether it reads or writes. */
const selfAuthorizingRoutes: readonly (string | undefined)[] = [gitRoute, lfsRoute, webRoute, goImportRoute];
/** Routes without authentication: they reveal nothing sensitive, or the URL is signed. */
const publicRoutes: readonly (string | undefined)[] = ["/-/health", "/-/ready", objectRoute];

/** Timeout for authenticating a node-level request. */
const admitTimeoutMs = 10_000;

function noSchemas(): never {
  throw new TypeError("the routes take no schemas");
}

class HttpGateway implements Gateway {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #app: FastifyInstance;
  readonly #exchanges: Exchanges;
  readonly #relay: Relay;
  readonly #forwarder: Forwarder;
  readonly #admission: Admission;
  readonly #web: WebHandler;
  readonly #clientOf: (request: IncomingMessage) => Client;
  readonly #connections = new Connections();
  readonly #tlsAcceptor = new Acceptor((socket) => void this.#app.server.emit("connection", socket));
  #closing = false;

  constructor(options: GatewayOptions, deps: GatewayDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#clientOf = clientResolver(options);
    this.#exchanges = new Exchanges(options, deps);
    this.#relay = new Relay(options, deps, this.#exchanges);
    this.#forwarder = new Forwarder(options, deps, this.#exchanges, this.#relay);
    this.#admission = new Admission(options, deps, this.#exchanges);
    this.#web = new WebHandler(deps, this.#exchanges, this.#forwarder, this.#admission);
    this.#app = fastify({
      // No route has a schema, and the default compilers are slow to load.
      schemaController: { compilersFactory: { buildValidator: noSchemas, buildSerializer: noSchemas } },
      // A push may take any time. The handler's idle timer detects a client that stops sending.
      requestTimeout: 0,
      keepAliveTimeout: options.keepAliveTimeoutMs,
      // No timer runs while a client waits for the node. TCP keep-alive detects dead clients then.
      http: { maxHeaderSize: options.maxHeaderBytes, keepAlive: true, keepAliveInitialDelay: 60_000 },
      bodyLimit: Number.MAX_SAFE_INTEGER,
      rewriteUrl: ({ url = "/", method = "" }) => this.#routeOf(method, url),
      frameworkErrors: (_error, _request, reply) => {
        const headers = { "Content-Type": "text/plain; charset=utf-8", "Gitaly-Node": options.nodeName };
        reply.raw.writeHead(400, headers).end("malformed URL\n");
      },
      clientErrorHandler: (error, socket) => {
        const status = error.code === "HPE_HEADER_OVERFLOW" ? "431 Request Header Fields Too Large" : "400 Bad Request";
        const head = `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Type: text/plain; charset=utf-8\r\n`;
        // The client would read the message as part of a response in progress.
        if (socket.writable && !this.#connections.isResponding(socket))
          socket.end(`${head}Gitaly-Node: ${options.nodeName}\r\n\r\nmalformed request\n`);
        socket.destroySoon();
      },
    });
  }

  async prepare(): Promise<void> {
    const app = this.#app;
    app.removeAllContentTypeParsers();
    app.addContentTypeParser("*", (_request, payload, done) => done(null, payload));
    app.addHook("onRequest", async (request, reply) => {
      reply.header("Gitaly-Node", this.#options.nodeName);
      if (this.#closing) reply.header("Connection", "close");
      const { url: route } = request.routeOptions;
      if (publicRoutes.includes(route)) return;
      const client = this.#clientOf(request.raw);
      this.#deps.access.checkSite(asSentBy(client, request.raw));
      // A redirect, because a proxy's access rules must see the path that is served.
      // Nodes relay no such URL, and nothing has verified yet that a node sent the client's URL.
      const merged = request.headers[relayHeader] === undefined ? withMergedSlashes(request.originalUrl) : undefined;
      if (merged !== undefined) return await reply.redirect(client.baseUrl + merged, 307);
      if (selfAuthorizingRoutes.includes(route)) return;
      using deadline = startDeadline(this.#deps.clock, admitTimeoutMs);
      // The route is undefined if the node has no such address.
      await this.#admission.admitToNode(request.raw, client, `${request.method} ${route ?? ""}`.trimEnd(), deadline.signal);
    });
    app.setErrorHandler(async (error, request, reply) => {
      if (CodedError.is(error)) {
        const { status, message, headers } = httpError(error, "");
        const isLfs = request.routeOptions.url === lfsRoute;
        reply.code(status).headers(headers);
        return isLfs ? reply.type(lfsMediaType).send(JSON.stringify({ message })) : reply.type("text/plain").send(`${message}\n`);
      }
      const status = statusOf(error);
      if (status >= 500) this.#deps.logger.error("HTTP request failed", { error, route: request.routeOptions.url });
      return reply
        .code(status)
        .type("text/plain")
        .send(status >= 500 ? "internal error\n" : "bad request\n");
    });
    app.setNotFoundHandler(async (request, reply) => {
      if (this.#hasOwnRoute(request.url.split("?")[0] ?? "")) reply.code(405).header("Allow", "GET, HEAD");
      else reply.code(404);
      return reply.type("text/plain").send(reply.statusCode === 405 ? "method not allowed\n" : "not found\n");
    });
    this.#addNodeRoutes();
    await this.#deps.extraRoutes?.(app);
    const git = new GitHandler(this.#deps, this.#exchanges, this.#forwarder, this.#admission);
    const lfs = new LfsHandler(this.#deps, this.#exchanges, this.#forwarder, this.#admission);
    const objects = new ObjectHandler(this.#deps, this.#exchanges);
    const { tracer } = this.#deps;
    const handlers = [
      [gitRoute, git],
      [lfsRoute, lfs],
      [objectRoute, objects],
      [webRoute, this.#web],
      [goImportRoute, new GoImportHandler(this.#deps, this.#admission)],
    ] as const;
    for (const [route, handler] of handlers) {
      app.all(route, (request, reply) => {
        reply.hijack();
        const { originalUrl } = request;
        const incoming = { request: request.raw, response: reply.raw, client: this.#clientOf(request.raw) };
        void this.#exchanges.run(incoming, this.#closing, (exchange) => {
          const serve = () => handler.serve(originalUrl, exchange).catch((error: unknown) => this.#exchanges.fail(exchange, error));
          return tracer ? traceRequest(tracer, originalUrl, exchange, serve) : serve();
        });
      });
    }
    await app.ready();
    this.#connections.watch(app.server);
    app.server.on("checkContinue", (request: IncomingMessage, response: ServerResponse) => {
      // A relaying node holds back the body until its credential is verified.
      if (request.headers[relayHeader] === undefined) response.writeContinue();
      app.server.emit("request", request, response);
    });
  }

  /** The route that serves a request: that of a handler, or the request's own target. */
  #routeOf(method: string, target: string): string {
    if (isGoImportRequest(method, target)) return goImportRoute;
    const isWeb = () => {
      const url = parseWebUrl(target);
      return url !== undefined && this.#web.has(method, url);
    };
    if (!trueOrThrows(() => isFromGit(method, target)) && trueOrThrows(isWeb)) return webRoute;
    if (trueOrThrows(() => parseRepositoryUrl(target) !== undefined)) return gitRoute;
    if (trueOrThrows(() => parseLfsUrl(target) !== undefined)) return lfsRoute;
    const clone = method === "GET" || method === "HEAD" ? parseCloneUrl(target) : undefined;
    return clone && this.#web.has(method, clone) && !this.#hasOwnRoute(splitTarget(target).rawPath) ? webRoute : target;
  }

  #hasOwnRoute(path: string): boolean {
    // The router would treat other characters as a pattern.
    return /^[\w./-]+$/.test(path) && this.#app.hasRoute({ method: "GET", url: path });
  }

  get address(): ListenerAddress | undefined {
    const address = this.#app.server.address() as AddressInfo | null;
    return address ? { host: address.address, port: address.port } : undefined;
  }

  async listen(at: ListenerAddress): Promise<ListenerAddress> {
    const { server } = this.#app;
    server.listen({ host: at.host, port: at.port });
    // Rejects if the server emits an error.
    await once(server, "listening");
    return { host: at.host, port: (server.address() as AddressInfo).port };
  }

  async listenForTls(at: ListenerAddress, tls: NodeTls): Promise<ListenerAddress> {
    return { host: at.host, port: await this.#tlsAcceptor.listenForTls(at, tls, { protocol: "http/1.1", requiresClientCert: false }) };
  }

  get runningRequests(): number {
    return this.#connections.runningRequests - this.#exchanges.openEventStreams;
  }

  async close(signal: AbortSignal): Promise<void> {
    this.#closing = true;
    void this.#tlsAcceptor.stop();
    this.#exchanges.closeEventStreams();
    const { server } = this.#app;
    const closeAllConnections = () => server.closeAllConnections();
    if (signal.aborted) closeAllConnections();
    signal.addEventListener("abort", closeAllConnections, { once: true });
    try {
      const closed = server.listening ? once(server, "close") : undefined;
      if (server.listening) server.close();
      this.#connections.closeIdle();
      await closed;
      await this.#exchanges.settled();
      this.#relay[Symbol.dispose]();
      await this.#app.close();
      await this.#tlsAcceptor.destroy();
    } finally {
      signal.removeEventListener("abort", closeAllConnections);
    }
  }

  async destroy(): Promise<void> {
    await this.close(AbortSignal.abort());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.destroy();
  }

  #addNodeRoutes(): void {
    const noStore = { "Cache-Control": "no-store" };
    this.#app.get("/-/health", async (_request, reply) => reply.headers(noStore).type("text/plain").send("ok\n"));
    this.#app.get("/-/ready", async (_request, reply) => {
      const { ready, reason } = this.#deps.ready();
      return reply
        .headers(noStore)
        .code(ready ? 200 : 503)
        .send({ ready, reason });
    });
    if (!this.#options.metricsRoute) return;
    this.#app.get("/metrics", async (_request, reply) => {
      const { metrics } = this.#deps;
      return reply
        .headers(noStore)
        .type(metrics.contentType)
        .send(await metrics.expose());
    });
  }
}

/** Also true if `check` throws on a malformed URL, so that the handler responds with the reason. */
function trueOrThrows(check: () => boolean): boolean {
  try {
    return check();
  } catch {
    return true;
  }
}

function statusOf(error: unknown): number {
  const status = (error as { statusCode?: unknown }).statusCode;
  return typeof status === "number" && status >= 400 && status < 600 ? status : 500;
}

/** Runs `serve` for a request, in the trace of the node that redirected it here, in that of its client, or in a new one. */
async function traceRequest(tracer: Tracer, target: string, exchange: Exchange, serve: () => Promise<void>): Promise<void> {
  const { method = "", headers } = exchange.request;
  const header = headers["traceparent"];
  const traceparent = traceInUrl(target) ?? (typeof header === "string" ? header : undefined);
  await tracer.serve({ name: method, traceparent }, async (span) => {
    await serve();
    const { labels, response } = exchange;
    const status = response.writableEnded ? (exchange.errorStatus ?? response.statusCode) : 0;
    span.rename(`${method} ${labels.route}`);
    span.set({ "gitaly.repository": labels.relativePath, "http.response.status_code": status });
    // Status 0 means aborted, which is the normal end of an event stream.
    if ((status === 0 && labels.route !== "news") || status >= 500) span.end(status);
  });
}
