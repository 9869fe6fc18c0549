import type { IncomingMessage } from "node:http";
import { CodedError, commaList, type KnownRepository, type RepositoryName } from "../../base/index.ts";
import { type GitService, refusal } from "../../git/index.ts";
import { gitNames, localRead, type RoutePolicy, readPolicy, writePolicy } from "../../policy/admission/index.ts";
import type { Admission } from "./admission.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder } from "./forwarder.ts";
import type { GatewayDeps } from "./gateway-options.ts";
import type { HttpError } from "./http-error.ts";
import { parseRepositoryUrl, type RepositoryUrl } from "./repository-url.ts";
import { type SendOptions, sendText } from "./send-response.ts";

const advertisementPolicies: Readonly<Record<GitService, RoutePolicy>> = {
  "git-upload-pack": readPolicy("SmartHTTPService/InfoRefsUploadPack"),
  "git-receive-pack": { ...writePolicy("SmartHTTPService/InfoRefsReceivePack"), audit: "request" },
};
const transferPolicies: Readonly<Record<GitService, RoutePolicy>> = {
  "git-upload-pack": readPolicy("SmartHTTPService/PostUploadPack"),
  "git-receive-pack": writePolicy("SmartHTTPService/PostReceivePack"),
};

/** Serves git's smart HTTP requests, or forwards them to an owner of the repository. */
export class GitHandler {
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

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    const url = parseRepositoryUrl(target);
    if (!url) throw new CodedError("not_found", "not found");
    const { route, redirected } = url;
    const { request } = exchange;
    exchange.labels = { route, relativePath: url.path, storageName: url.storageName };
    if (route !== "info/refs") exchange.sendError = (failure) => sendGitError(route, failure, exchange);
    // HTTP/1.0 has no trailers, so the push would end with an error although it was applied.
    if (request.httpVersion === "1.0") delete request.headers[consistencyHeader.toLowerCase()];
    const service = route === "info/refs" ? new URLSearchParams(url.query).get("service") : route;
    const access = service === "git-receive-pack" ? "write" : "read";
    const named = { names: gitNames(this.#admission.nameOf(url)), action: route };
    const problem = problemWith(route, request);
    if (problem || !isGitService(service)) {
      const [status, message, headers] = problem ?? [403, "service not served here; git-upload-pack and git-receive-pack are"];
      return await this.#admission.run({ ...localRead, access }, named, exchange, async () => sendText(exchange, status, message, headers));
    }
    const isAdvertisement = route === "info/refs";
    const tail = isAdvertisement ? `info/refs?service=${service}` : route;
    const forward = (repository: RepositoryName) =>
      this.#forwarder.forward({ access, repository, redirected }, tail, exchange, isAdvertisement);
    const policy = (isAdvertisement ? advertisementPolicies : transferPolicies)[service];
    await this.#admission.run(policy, { ...named, forward }, exchange, async ({ repository, ...context }) => {
      const { smartHttp } = this.#deps;
      const name = repository as KnownRepository;
      const gitRequest = { ...context, name, gitProtocol: protocolVersion(request.headers["git-protocol"]) };
      if (isAdvertisement)
        return await this.#send(exchange, `application/x-${service}-advertisement`, await smartHttp.infoRefs(service, gitRequest));
      const body = this.#exchanges.body(exchange);
      const push = service === "git-receive-pack";
      const chunks = await (push ? smartHttp.receivePack(gitRequest, body) : smartHttp.uploadPack(gitRequest, body));
      await this.#send(exchange, `application/x-${service}-result`, chunks, push ? this.#trailers(name, exchange) : undefined);
    });
  }

  /** The catalog is updated only after the response. The trailer carries a token that gives the client read-your-writes there. */
  #trailers(name: RepositoryName, { request, signal }: Exchange): SendOptions["trailers"] {
    const { consistency } = this.#deps;
    const header = request.headers[consistencyHeader.toLowerCase()];
    if (!consistency || header === undefined) return undefined;
    const tokens = commaList(String(header));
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
    const headers = { ...exchange.headers, "Content-Type": contentType, ...(trailers && { Trailer: consistencyHeader }) };
    await this.#exchanges.send(exchange, headers, chunks, trailers ? { trailers } : {});
  }
}

/** Name of the request header and of the response trailer. */
const consistencyHeader = "Gitaly-Consistency";

/** The response to a request with the wrong method or content type. */
function problemWith(
  route: RepositoryUrl["route"],
  { method = "", headers }: IncomingMessage,
): readonly [status: number, message: string, headers?: Record<string, string>] | undefined {
  const methods = route === "info/refs" ? ["GET", "HEAD"] : ["POST"];
  if (!methods.includes(method)) return [405, "method not allowed", { Allow: methods.join(", ") }];
  const type = `application/x-${route}-request`;
  return route === "info/refs" || headers["content-type"] === type ? undefined : [415, `content type is not ${type}`];
}

/** Git shows no text beside an error status once it has the refs, so messages that say what to do go into a 200 response. */
function sendGitError(service: GitService, { status, code, message, headers }: HttpError, exchange: Exchange): void {
  const needsExplaining = code === "corrupt" || code === "artifact_missing" || code === "outcome_unknown";
  if (((code === "limit_exceeded" && status !== 503) || needsExplaining) && exchange.principal) {
    exchange.errorStatus = status;
    exchange.response.writeHead(200, { ...exchange.headers, ...headers, "Content-Type": `application/x-${service}-result` });
    exchange.response.end(refusal(service, message));
  } else sendText(exchange, status, message, headers);
}

function isGitService(text: string | null | undefined): text is GitService {
  return text === "git-upload-pack" || text === "git-receive-pack";
}

/** The highest protocol version in a `Git-Protocol` header; "" if it names none. */
export function protocolVersion(header: string | string[] | undefined): "" | "version=1" | "version=2" {
  const requested = [header ?? []].flat().join(":").split(":");
  if (requested.includes("version=2")) return "version=2";
  return requested.includes("version=1") ? "version=1" : "";
}
