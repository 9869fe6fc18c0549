import { relayHeader, type Visitor } from "../access/index.ts";
import { type Caller, CodedError, type KnownRepository, otherRepository } from "../base/index.ts";
import type { WebAnswer, WebRequest, WebRoute, WebSite } from "../web/index.ts";
import { clientBaseUrl } from "./client-url.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder, PlacedOperation } from "./forwarder.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { httpError } from "./http-error.ts";
import { noteDecision } from "./note-decision.ts";
import { sendAnswer } from "./send-answer.ts";
import { parseWebUrl, type WebUrl } from "./web-url.ts";

interface Found {
  readonly site: WebSite;
  readonly route: WebRoute;
}

/** A site's answers have these headers unless it sets them itself: a browser runs nothing of them and loads nothing for them. */
const carefulHeaders = {
  "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Referrer-Policy": "same-origin",
  "X-Content-Type-Options": "nosniff",
};

/** Serves pages and the JSON API, or lets an owner of the repository do so. */
export class WebHandler {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #forwarder: Forwarder;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges, forwarder: Forwarder) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#forwarder = forwarder;
  }

  /** Whether a site has a route for a request. */
  has(method: string, { path, place }: WebUrl): boolean {
    return this.#find(method, path, place !== undefined) !== undefined;
  }

  /** Serves one request whose raw target is `target`. Never rejects. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    const { method = "" } = exchange.request;
    let url: WebUrl | undefined;
    let found: Found | undefined;
    try {
      url = parseWebUrl(target);
      found = url && this.#find(method, url.path, url.place !== undefined);
      if (!url || !found) throw new CodedError("not_found", "not found");
      exchange.about = { route: found.route.endless ? "news" : "web", ...(url.place && { relativePath: url.place.path }) };
      const { place } = url;
      if (place) await this.#serveRepository(found.route, url, this.#forwarder.operationOn(place, accessOf(found.route)), exchange);
      else await this.#serveNode(found.route, url, exchange);
    } catch (error) {
      await this.#fail(error, url, found?.site ?? this.#deps.sites?.at(-1), exchange);
    }
  }

  #find(method: string, path: string, ofRepository: boolean): Found | undefined {
    for (const site of this.#deps.sites ?? []) {
      const route = site.find(method, path, ofRepository);
      if (route) return { site, route };
    }
    return undefined;
  }

  async #serveNode(route: WebRoute, url: WebUrl, exchange: Exchange): Promise<void> {
    const { access, audit } = this.#deps;
    const { request, signal } = exchange;
    const wish = { access: accessOf(route), action: `${request.method} ${url.path === "" ? "/" : `/-/${url.path}`}` };
    let isAdmitted = false;
    try {
      if (route.access !== "anything") await access.admitToNode(request, signal, route.access);
      isAdmitted = true;
      await this.#answer(route, this.#requestOf(url, undefined, exchange), exchange);
    } catch (error) {
      // A page for everybody may find out that the password is wrong.
      if (!isAdmitted || CodedError.is(error, "unauthenticated")) noteDecision(audit, wish, exchange, error);
      throw error;
    }
  }

  async #serveRepository(route: WebRoute, url: WebUrl, operation: PlacedOperation, exchange: Exchange): Promise<void> {
    const { request, signal } = exchange;
    const { repository } = operation;
    const wish = { access: operation.access, repository, action: `${request.method} /-/${url.path.split("/")[0]}` };
    try {
      exchange.visitor = await this.#deps.access.admit(request, operation, signal);
      if (!this.#options.storageNames.includes(repository.storageName)) {
        throw new CodedError("not_found", "this node has no storage of that name");
      }
      // The node that relays the request sends its body only now.
      if (request.headers[relayHeader] !== undefined) exchange.response.writeContinue();
      const tail = `-/${url.path}${url.query === "" ? "" : `?${url.query}`}`;
      const isRead = request.method === "GET" || request.method === "HEAD";
      if (await this.#forwarder.sendElsewhere(operation, tail, exchange, isRead)) return;
      const name = { ...repository, id: exchange.visitor.repositoryId };
      await this.#answer(route, this.#requestOf(url, name, exchange), exchange);
      // Whoever begins a write notes it.
      if (operation.access === "read") noteDecision(this.#deps.audit, wish, exchange);
    } catch (error) {
      if (operation.access === "read" || !exchange.visitor) noteDecision(this.#deps.audit, wish, exchange, error);
      throw error;
    }
  }

  async #answer(route: WebRoute, request: WebRequest, exchange: Exchange): Promise<void> {
    using _place = await this.#placeFor(route, exchange);
    await this.#send(await route.serve(request), exchange);
  }

  async #placeFor({ endless, access }: WebRoute, exchange: Exchange): Promise<Disposable> {
    if (endless) return this.#exchanges.takeEndlessPlace();
    return await (access === "anything" ? this.#exchanges.takeOpenPlace(exchange) : this.#exchanges.takePlace(exchange));
  }

  #requestOf(url: WebUrl, repository: KnownRepository | undefined, exchange: Exchange): WebRequest {
    const { request, signal, visitor } = exchange;
    const callerOf = (who?: Visitor): Caller => ({
      user: "",
      ...who,
      protocol: "http",
      action: `${request.method} /-/${url.path.split("/")[0]}`,
    });
    const admit = async (access: "read" | "write", name: KnownRepository) => {
      const admitted = await this.#deps.access.admit(request, { access, repository: name }, signal);
      if (admitted.repositoryId !== undefined && admitted.repositoryId !== name.id) throw otherRepository();
      return callerOf(admitted);
    };
    return {
      method: request.method ?? "",
      repository,
      path: url.path,
      query: new URLSearchParams(url.query),
      headers: request.headers,
      caller: callerOf(visitor),
      isGuarded: this.#deps.access.isGuarded,
      baseUrl: clientBaseUrl(request, this.#options.advertisedUrl),
      signal,
      closing: this.#exchanges.closing,
      body: () => this.#exchanges.body(exchange),
      admit,
      may: async (access, name) => {
        try {
          await admit(access, name);
          return true;
        } catch (error) {
          // Who shows no password sees what is open to everybody.
          const isStranger = CodedError.is(error, "unauthenticated") && request.headers.authorization === undefined;
          if (isStranger || CodedError.is(error, "permission_denied")) return false;
          throw error;
        }
      },
    };
  }

  async #send({ status = 200, headers = {}, body }: WebAnswer, exchange: Exchange): Promise<void> {
    const { request, response, signal, onIdle } = exchange;
    const all = { ...exchange.headers, ...carefulHeaders, ...headers };
    if (typeof body === "string" || body instanceof Uint8Array) {
      const bytes = typeof body === "string" ? Buffer.from(body) : body;
      response.writeHead(status, { ...all, "Content-Length": String(bytes.length) });
      response.end(request.method === "HEAD" ? undefined : bytes);
      this.#exchanges.metrics.sentBytes.add(bytes.length);
      return;
    }
    const chunks = request.method === "HEAD" ? noneOf(body) : body;
    const options = { status, idleTimeoutMs: this.#options.idleTimeoutMs, onIdle, signal };
    this.#exchanges.metrics.sentBytes.add(await sendAnswer(response, all, chunks, options, this.#deps.clock));
  }

  async #fail(error: unknown, url: WebUrl | undefined, site: WebSite | undefined, exchange: Exchange): Promise<void> {
    const { request, response, signal, visitor } = exchange;
    const { place, path = "" } = url ?? {};
    const fields = { error, path, relativePath: place?.path };
    if (signal.aborted || response.headersSent) {
      this.#deps.logger[signal.aborted ? "debug" : "error"]("the response to a web request was cut off", fields);
      response.destroy();
      return;
    }
    const { status, message, headers } = httpError(error, place?.path ?? "", place?.storageName, visitor);
    if (status === 500) this.#deps.logger.error("a web request failed", fields);
    const repository = place && this.#forwarder.operationOn(place, "read").repository;
    const answer = (await site?.explain({ status, message }, { repository, path, headers: request.headers })) ?? { body: `${message}\n` };
    await this.#send({ ...answer, status, headers: { ...answer.headers, ...headers } }, exchange);
  }
}

function accessOf({ access }: WebRoute): "read" | "write" {
  return access === "write" ? "write" : "read";
}

/** Begins and ends the body, so that what it reads from is closed. */
async function* noneOf(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of body) {
    yield chunk.subarray(0, 0);
    return;
  }
}
