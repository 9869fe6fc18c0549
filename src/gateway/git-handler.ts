import { type Operation, relayHeader } from "../access/index.ts";
import { CodedError, commaList, type RepositoryName } from "../base/index.ts";
import { type GitService, refusal } from "../git/index.ts";
import type { SmartHttpRequest } from "../repository/index.ts";
import type { Exchange, Exchanges, GitMethod } from "./exchanges.ts";
import type { Forwarder, PlacedOperation } from "./forwarder.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { httpError } from "./http-error.ts";
import { noteDecision } from "./note-decision.ts";
import { protocolVersion } from "./protocol-version.ts";
import { parseRepositoryUrl, type RepositoryUrl } from "./repository-url.ts";
import { type SendOptions, sendAnswer } from "./send-answer.ts";
import { sendText } from "./send-text.ts";

/** Serves the requests of git over HTTP, or lets an owner of the repository do so. */
export class GitHandler {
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

  /** Serves one request whose raw target is `target`. Never rejects. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    let url: RepositoryUrl | undefined;
    try {
      url = parseRepositoryUrl(target);
      if (!url) throw new CodedError("not_found", "not found");
      exchange.about = { route: url.route, relativePath: url.path };
      // HTTP/1.0 has no trailers, so the push would end with an error although it counts.
      if (exchange.request.httpVersion === "1.0") delete exchange.request.headers[consistencyHeader.toLowerCase()];
      exchange.visitor = await this.#deps.access.admit(exchange.request, this.#operationOf(url), exchange.signal);
      if (!this.#options.storageNames.includes(this.#nameOf(url).storageName)) {
        throw new CodedError("not_found", "this node has no storage of that name");
      }
      // The node that relays the request sends its body only now.
      if (exchange.request.headers[relayHeader] !== undefined) exchange.response.writeContinue();
      await this.#answer(url, exchange);
    } catch (error) {
      this.#fail(error, url, exchange);
    }
  }

  async #answer(url: RepositoryUrl, exchange: Exchange): Promise<void> {
    const { request } = exchange;
    const methods = url.route === "info/refs" ? ["GET", "HEAD"] : ["POST"];
    if (!methods.includes(request.method ?? "")) return sendText(exchange, 405, "method not allowed", { Allow: methods.join(", ") });
    if (url.route === "info/refs") return this.#infoRefs(url, exchange);
    if (request.headers["content-type"] !== `application/x-${url.route}-request`) {
      return sendText(exchange, 415, `content type is not application/x-${url.route}-request`);
    }
    if (await this.#forwarder.sendElsewhere(this.#operationOf(url), url.route, exchange, false)) return;
    const body = this.#exchanges.body(exchange);
    const push = url.route === "git-receive-pack";
    using _place = await this.#takePlace(url, exchange, push ? "PostReceivePack" : "PostUploadPack");
    const { smartHttp } = this.#deps;
    const asked = this.#asked(url, exchange);
    const chunks = await (push ? smartHttp.receivePack(asked, body) : smartHttp.uploadPack(asked, body));
    await this.#send(exchange, `application/x-${url.route}-result`, chunks, push ? this.#trailers(this.#nameOf(url), exchange) : undefined);
  }

  async #infoRefs(url: RepositoryUrl, exchange: Exchange): Promise<void> {
    const service = new URLSearchParams(url.query).get("service");
    if (!isGitService(service)) return sendText(exchange, 403, "service not served here; git-upload-pack and git-receive-pack are");
    if (await this.#forwarder.sendElsewhere(this.#operationOf(url), `info/refs?service=${service}`, exchange, true)) return;
    using _place = await this.#takePlace(url, exchange, service === "git-upload-pack" ? "InfoRefsUploadPack" : "InfoRefsReceivePack");
    const chunks = await this.#deps.smartHttp.infoRefs(service, this.#asked(url, exchange));
    await this.#send(exchange, `application/x-${service}-advertisement`, chunks);
  }

  /** Once a request has its place, whoever opens the repository writes to the audit log. */
  async #takePlace(url: RepositoryUrl, exchange: Exchange, method: GitMethod): Promise<Disposable> {
    try {
      return await this.#exchanges.takePlace(exchange, method);
    } catch (error) {
      this.#noteRefusal(url, exchange, error);
      throw error;
    }
  }

  #noteRefusal(url: RepositoryUrl, exchange: Exchange, error: unknown): void {
    const wish = { access: accessOf(url), repository: this.#nameOf(url), action: url.route };
    noteDecision(this.#deps.audit, wish, exchange, error);
  }

  #operationOf(url: RepositoryUrl): PlacedOperation {
    return this.#forwarder.operationOn(url, accessOf(url));
  }

  #nameOf(url: RepositoryUrl): RepositoryName {
    return this.#operationOf(url).repository;
  }

  #asked(url: RepositoryUrl, { request, response, signal, visitor }: Exchange): SmartHttpRequest {
    return {
      name: { ...this.#nameOf(url), id: visitor?.repositoryId },
      gitProtocol: protocolVersion(request.headers["git-protocol"]),
      signal,
      caller: { user: "", ...visitor, protocol: "http", action: url.route },
      onStale: (staleMs) => response.setHeader("Gitaly-Stale", Math.ceil(staleMs / 1000)),
    };
  }

  /** The catalog lists a push only after the response. The trailer has a token with which the client sees its push there. */
  #trailers(name: RepositoryName, { request, signal }: Exchange): SendOptions["trailers"] {
    const { consistency } = this.#deps;
    const given = request.headers[consistencyHeader.toLowerCase()];
    if (!consistency || given === undefined) return undefined;
    const tokens = commaList(String(given));
    return async () => {
      const token = await consistency(name, tokens, signal);
      return token === undefined ? {} : { [consistencyHeader]: token };
    };
  }

  async #send(
    exchange: Exchange,
    contentType: string,
    chunks: AsyncIterable<Uint8Array>,
    trailers: SendOptions["trailers"] = undefined,
  ): Promise<void> {
    const { response, signal, onIdle } = exchange;
    const headers = { ...exchange.headers, "Content-Type": contentType, ...(trailers && { Trailer: consistencyHeader }) };
    const options = { idleTimeoutMs: this.#options.idleTimeoutMs, onIdle, signal, ...(trailers && { trailers }) };
    this.#exchanges.metrics.sentBytes.add(await sendAnswer(response, headers, chunks, options, this.#deps.clock));
  }

  #fail(error: unknown, url: RepositoryUrl | undefined, exchange: Exchange): void {
    const { response, signal } = exchange;
    if (url && !exchange.visitor) this.#noteRefusal(url, exchange, error);
    const fields = { error, route: url?.route, relativePath: url?.path };
    if (signal.aborted || response.headersSent) {
      if (signal.aborted) this.#deps.logger.debug("git request over HTTP was aborted", fields);
      else this.#deps.logger.error("a response to git was cut off", fields);
      response.destroy();
      return;
    }
    const { status, message, headers } = httpError(error, url?.path ?? "", url?.storageName, exchange.visitor);
    if (status === 500) this.#deps.logger.error("git request over HTTP failed", fields);
    // Git shows no text beside an error status once it has the refs, and these messages say what to do.
    const isDamage = CodedError.is(error, "corrupt") || CodedError.is(error, "artifact_missing");
    if ((status === 429 || isDamage) && exchange.visitor && isGitService(url?.route)) {
      if (isDamage) exchange.failedWith = status;
      response.writeHead(200, { ...exchange.headers, ...headers, "Content-Type": `application/x-${url?.route}-result` });
      response.end(refusal(url.route, message));
    } else sendText(exchange, status, message, headers);
  }
}

/** Name of the request header and of the response trailer. */
const consistencyHeader = "Gitaly-Consistency";

function accessOf({ route, query }: RepositoryUrl): Operation["access"] {
  const service = route === "info/refs" ? new URLSearchParams(query).get("service") : route;
  return service === "git-receive-pack" ? "write" : "read";
}

function isGitService(text: string | null | undefined): text is GitService {
  return text === "git-upload-pack" || text === "git-receive-pack";
}
