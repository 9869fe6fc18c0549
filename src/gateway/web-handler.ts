import { CodedError, type KnownRepository, otherRepository } from "../base/index.ts";
import { type AdmittedRequest, gitNames } from "../policy/index.ts";
import type { WebAnswer, WebRequest, WebRoute, WebSite } from "../web/index.ts";
import type { Admission, HttpTarget } from "./admission.ts";
import { clientBaseUrl } from "./client-url.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder } from "./forwarder.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { sendAnswer } from "./send-answer.ts";
import { parseCloneUrl, parseWebUrl, type WebUrl } from "./web-url.ts";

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
  readonly #admission: Admission;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges, forwarder: Forwarder, admission: Admission) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#forwarder = forwarder;
    this.#admission = admission;
  }

  /** Whether a site has a route for a request. */
  has(method: string, { path, place }: WebUrl): boolean {
    return this.#find(method, path, place !== undefined) !== undefined;
  }

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    const { method = "", headers } = exchange.request;
    let site = this.#deps.sites?.at(-1);
    let about: Pick<WebRequest, "repository" | "path"> = { repository: undefined, path: "" };
    exchange.sendError = async (failure) => {
      const answer = (await site?.explain(failure, { ...about, headers })) ?? { body: `${failure.message}\n` };
      await this.#send({ ...answer, status: failure.status, headers: { ...answer.headers, ...failure.headers } }, exchange);
    };
    const url = parseWebUrl(target) ?? parseCloneUrl(target);
    const found = url && this.#find(method, url.path, url.place !== undefined);
    if (!url || !found) throw new CodedError("not_found", "not found");
    const { place, path, query } = url;
    const { route } = found;
    site = found.site;
    about = { repository: place && this.#admission.nameOf(place), path };
    exchange.about = { route: route.endless ? "news" : "web", ...(place && { relativePath: place.path, storageName: place.storageName }) };
    const named: HttpTarget = {
      names: about.repository ? gitNames(about.repository) : [],
      action: place ? `${method} /-/${path.split("/")[0]}` : `${method} ${path === "" ? "/" : `/-/${path}`}`,
      forward: (repository) => {
        const operation = {
          access: route.policy.access === "write" ? "write" : "read",
          repository,
          redirected: place?.redirected ?? false,
        } as const;
        return this.#forwarder.sendElsewhere(
          operation,
          `-/${path}${query === "" ? "" : `?${query}`}`,
          exchange,
          method === "GET" || method === "HEAD",
        );
      },
      acquirePermit: () => this.#placeFor(route, exchange),
    };
    await this.#admission.run(route.policy, named, exchange, async (admitted) => {
      await this.#send(await route.serve(this.#requestOf(url, admitted, exchange)), exchange);
    });
  }

  #find(method: string, path: string, ofRepository: boolean): Found | undefined {
    for (const site of this.#deps.sites ?? []) {
      const route = site.find(method, path, ofRepository);
      if (route) return { site, route };
    }
    return undefined;
  }

  async #placeFor({ endless, policy: { access } }: WebRoute, exchange: Exchange): Promise<Disposable> {
    if (endless) return this.#exchanges.takeEndlessPlace();
    return await (access === "anything" ? this.#exchanges.takeOpenPlace(exchange) : this.#exchanges.takePlace(exchange));
  }

  #requestOf(url: WebUrl, admitted: AdmittedRequest, exchange: Exchange): WebRequest {
    const { request, signal } = exchange;
    const authorize = async (access: "read" | "write", name: KnownRepository) => {
      const { repositoryId } = await this.#deps.access.admit(request, { access, repository: name }, signal);
      if (repositoryId !== undefined && repositoryId !== name.id) throw otherRepository();
    };
    return {
      ...admitted,
      method: request.method ?? "",
      path: url.path,
      query: new URLSearchParams(url.query),
      headers: request.headers,
      isGuarded: this.#deps.access.isGuarded,
      baseUrl: clientBaseUrl(request, this.#options.advertisedUrl),
      closing: this.#exchanges.closing,
      body: () => this.#exchanges.body(exchange),
      create: (policy, name, work) => {
        // The request holds a permit of the listener already.
        const named = { names: [name], action: admitted.caller.action ?? "", acquirePermit: () => undefined };
        return this.#admission.run(policy, named, exchange, async (context) => {
          if (context.repository?.id === undefined) return await work(context);
          const error = otherRepository();
          context.onDenied(error);
          throw error;
        });
      },
      may: async (access, name) => {
        try {
          await authorize(access, name);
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
}

/** Begins and ends the body, so that what it reads from is closed. */
async function* noneOf(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of body) {
    yield chunk.subarray(0, 0);
    return;
  }
}
