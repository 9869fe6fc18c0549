import type { IncomingMessage } from "node:http";
import { type Caller, CodedError, type RepositoryName } from "../../base/index.ts";
import { type AdmittedRequest, type IncomingRequest, localRead, type RoutePolicy } from "../../policy/admission/index.ts";
import { type Operation, type Principal, readCredentials, relayHeader } from "../../policy/auth/index.ts";
import { asSentBy, type Client } from "./client.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import { unresolvedHeader } from "./forwarder.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import type { RepositoryLocator } from "./repository-url.ts";

/** What a handler tells about a request, besides its route's policy. */
export interface HttpTarget extends Partial<Pick<IncomingRequest, "acquirePermit">> {
  /** The repositories that the address can mean. */
  readonly names: readonly RepositoryName[];
  /** What the audit log calls the request. */
  readonly action: string;
  /** Required if the route is routed. See `IncomingRequest.forward`. */
  readonly forward?: (repository: RepositoryName) => Promise<boolean>;
}

/** Takes HTTP requests through the pipeline. */
export class Admission {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
  }

  /** The name in a URL, unresolved. */
  nameOf({ storageName = this.#options.storageNames[0] ?? "", path }: RepositoryLocator): RepositoryName {
    return { storageName, relativePath: path };
  }

  /** See `Pipeline.run`. */
  async run(
    policy: RoutePolicy,
    target: HttpTarget,
    exchange: Exchange,
    serve: (admitted: AdmittedRequest) => Promise<void>,
  ): Promise<void> {
    const { request, response, client, signal } = exchange;
    const isRelayed = request.headers[relayHeader] !== undefined;
    const incoming: IncomingRequest = {
      ...this.#sender(request, client, target.action, signal),
      // The relaying node has resolved the name, and its credential holds for no other.
      names: isRelayed ? target.names.slice(0, 1) : target.names,
      authorize: async (operation) => {
        exchange.principal = await this.#authorize(request, client, operation, signal);
        // A relaying node sends the body only after 100 Continue.
        if (isRelayed) response.writeContinue();
        return exchange.principal;
      },
      forward: async (repository, principal, isResolved) => {
        exchange.isUnresolved = !isResolved;
        exchange.principal = principal as Principal;
        return (await target.forward?.(repository)) ?? false;
      },
      acquirePermit: target.acquirePermit ?? (() => this.#exchanges.acquirePermit(exchange)),
      markStale: (seconds) => void (response.headersSent || response.setHeader("Gitaly-Stale", seconds)),
    };
    await this.#deps.pipeline.run(policy, incoming, serve).catch((error: unknown) => {
      // The holder of a token must not be able to tell a missing repository from another one.
      const isUnknown = request.headers[unresolvedHeader] !== undefined && exchange.principal?.repositoryId === undefined;
      if (!isUnknown || !CodedError.is(error, "repository_not_found")) throw error;
      throw new CodedError("store_unavailable", "the node cannot look up this name now; use the repository's full name, or retry");
    });
  }

  /** Authorizes a request that a route of the server itself serves, such as `/metrics`. Errors: those of `HttpAccess.admit`. */
  async admitToNode(request: IncomingMessage, client: Client, action: string, signal: AbortSignal): Promise<void> {
    const incoming: IncomingRequest = {
      ...this.#sender(request, client, action, signal),
      names: [],
      authorize: (operation) => this.#authorize(request, client, operation, signal),
      forward: async () => false,
      acquirePermit: () => undefined,
      markStale: () => {},
    };
    await this.#deps.pipeline.run(localRead, incoming, async () => {});
  }

  #sender({ headers: { authorization } }: IncomingMessage, { address }: Client, action: string, signal: AbortSignal) {
    const user = readCredentials(authorization)?.user ?? "";
    const caller: Caller = { user, protocol: "http", address, action };
    return { caller, hasCredentials: authorization !== undefined, signal, maxStalenessMs: undefined };
  }

  async #authorize(incoming: IncomingMessage, client: Client, operation: Operation, signal: AbortSignal): Promise<Principal> {
    const { access } = this.#deps;
    const { repository } = operation;
    const request = asSentBy(client, incoming);
    if (!repository) return await access.admitToNode(request, signal, operation.access);
    const principal = await access.admit(request, operation, signal);
    if (!this.#options.storageNames.includes(repository.storageName))
      throw new CodedError("not_found", "this node has no storage of that name");
    return principal;
  }
}
