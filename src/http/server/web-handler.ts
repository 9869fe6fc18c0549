import { CodedError, type KnownRepository, wrongRepositoryError } from "../../base/index.ts";
import { type AdmittedRequest, gitNames } from "../../policy/admission/index.ts";
import type { WebRequest, WebResponse, WebRoute, WebSite } from "../site/index.ts";
import type { Admission, HttpTarget } from "./admission.ts";
import { asSentBy } from "./client.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder } from "./forwarder.ts";
import type { GatewayDeps } from "./gateway-options.ts";
import { parseCloneUrl, parseWebUrl, type WebUrl } from "./web-url.ts";

interface RouteMatch {
  readonly site: WebSite;
  readonly route: WebRoute;
}

/** Default headers of a site's responses: browsers run no scripts and load no subresources for them. */
const securityHeaders = {
  "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Referrer-Policy": "same-origin",
  "X-Content-Type-Options": "nosniff",
};

/** Serves pages and the JSON API, or forwards the request to an owner of the repository. */
export class WebHandler {
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #forwarder: Forwarder;
  readonly #admission: Admission;

  constructor(deps: GatewayDeps, exchanges: Exchanges, forwarder: Forwarder, admission: Admission) {
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#forwarder = forwarder;
    this.#admission = admission;
  }

  /** Whether a site has a route for a request. */
  has(method: string, { path, locator }: WebUrl): boolean {
    return this.#find(method, path, locator !== undefined) !== undefined;
  }

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    const { method = "", headers } = exchange.request;
    let site = this.#deps.sites?.at(-1);
    let about: Pick<WebRequest, "repository" | "path"> = { repository: undefined, path: "" };
    exchange.sendError = async (failure) => {
      const page = (await site?.errorResponse(failure, { ...about, headers, basePath: exchange.client.basePath })) ?? {
        body: `${failure.message}\n`,
      };
      await this.#send({ ...page, status: failure.status, headers: { ...page.headers, ...failure.headers } }, exchange);
    };
    const url = parseWebUrl(target) ?? parseCloneUrl(target);
    const found = url && this.#find(method, url.path, url.locator !== undefined);
    if (!url || !found) throw new CodedError("not_found", "not found");
    const { locator, path, query } = url;
    const { route } = found;
    site = found.site;
    about = { repository: locator && this.#admission.nameOf(locator), path };
    exchange.labels = {
      route: route.isEventStream ? "news" : "web",
      ...(locator && { relativePath: locator.path, storageName: locator.storageName }),
    };
    const named: HttpTarget = {
      names: about.repository ? gitNames(about.repository) : [],
      action: locator ? `${method} /-/${routeName(path)}` : `${method} ${path === "" ? "/" : `/-/${path}`}`,
      forward: (repository) => {
        const operation = {
          access: route.policy.access === "write" ? "write" : "read",
          repository,
          redirected: locator?.redirected ?? false,
        } as const;
        return this.#forwarder.forward(
          operation,
          `-/${path}${query === "" ? "" : `?${query}`}`,
          exchange,
          method === "GET" || method === "HEAD",
        );
      },
      acquirePermit: () => this.#acquirePermit(route, exchange),
    };
    await this.#admission.run(route.policy, named, exchange, async (admitted) => {
      await this.#send(await route.serve(this.#requestOf(url, admitted, exchange)), exchange);
    });
  }

  #find(method: string, path: string, hasRepository: boolean): RouteMatch | undefined {
    for (const site of this.#deps.sites ?? []) {
      const route = site.find(method, path, hasRepository);
      if (route) return { site, route };
    }
    return undefined;
  }

  async #acquirePermit({ isEventStream, policy: { access } }: WebRoute, exchange: Exchange): Promise<Disposable> {
    if (isEventStream) return this.#exchanges.acquireEventStreamPermit();
    return await (access === "anything" ? this.#exchanges.acquirePublicPermit(exchange) : this.#exchanges.acquirePermit(exchange));
  }

  #requestOf(url: WebUrl, admitted: AdmittedRequest, exchange: Exchange): WebRequest {
    const { request, client, signal } = exchange;
    const authorize = async (access: "read" | "write", name: KnownRepository) => {
      const { repositoryId } = await this.#deps.access.admit(asSentBy(client, request), { access, repository: name }, signal);
      if (repositoryId !== undefined && repositoryId !== name.id) throw wrongRepositoryError();
    };
    return {
      ...admitted,
      method: request.method ?? "",
      path: url.path,
      query: new URLSearchParams(url.query),
      headers: request.headers,
      requiresAuth: this.#deps.access.requiresAuth,
      baseUrl: client.baseUrl,
      basePath: client.basePath,
      closing: this.#exchanges.closing,
      body: () => this.#exchanges.body(exchange),
      create: (policy, name, work) => {
        // The request holds a permit of the listener already.
        const named = { names: [name], action: admitted.caller.action ?? "", acquirePermit: () => undefined };
        return this.#admission.run(policy, named, exchange, async (context) => {
          if (context.repository?.id === undefined) return await work(context);
          const error = wrongRepositoryError();
          context.onDenied(error);
          throw error;
        });
      },
      may: async (access, name) => {
        try {
          await authorize(access, name);
          return true;
        } catch (error) {
          // Anonymous clients see only what is public.
          const isAnonymous = CodedError.is(error, "unauthenticated") && request.headers.authorization === undefined;
          if (isAnonymous || CodedError.is(error, "permission_denied")) return false;
          throw error;
        }
      },
    };
  }

  async #send({ status = 200, headers = {}, body }: WebResponse, exchange: Exchange): Promise<void> {
    const { request, response } = exchange;
    const responseHeaders = { ...exchange.headers, ...securityHeaders, ...headers };
    if (typeof body === "string" || body instanceof Uint8Array) {
      const bytes = typeof body === "string" ? Buffer.from(body) : body;
      response.writeHead(status, { ...responseHeaders, "Content-Length": String(bytes.length) });
      response.end(request.method === "HEAD" ? undefined : bytes);
      this.#exchanges.metrics.sentBytes.add(bytes.length);
      return;
    }
    const chunks = request.method === "HEAD" ? discardChunks(body) : body;
    await this.#exchanges.send(exchange, responseHeaders, chunks, { status });
  }
}

/** Starts and closes the body iterator, so that it releases its source. */
async function* discardChunks(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of body) {
    yield chunk.subarray(0, 0);
    return;
  }
}

/** A repository's page or API operation, without the revision and file path that may follow. */
function routeName(path: string): string {
  return path.split("/", path.startsWith("api/") ? 2 : 1).join("/");
}
