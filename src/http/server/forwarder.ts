import type { RepositoryName } from "../../base/index.ts";
import type { Operation } from "../../policy/auth/index.ts";
import { requestedPlacement } from "../../routing/index.ts";
import { clientUrlHeader } from "./client.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type Owner, type RoutingRequest, remoteOwners } from "./owner-urls.ts";
import type { Relay, RelayedRequest } from "./relay.ts";
import { ownerUrl } from "./repository-url.ts";
import { sendText } from "./send-response.ts";

/** Tells an owner that the relaying node could not look up the name, so that a missing repository may only lack its `.git`. */
export const unresolvedHeader = "gitaly-unresolved";

/** What a request does with the repository that its URL resolves to. */
export interface RoutedOperation extends Operation {
  readonly repository: RepositoryName;
  /** Whether another node has sent the request here. */
  readonly redirected: boolean;
}

type Placed = Pick<RoutingRequest, "placement" | "zone">;

/** Routes requests to a repository's owners, by redirect or relay. */
export class Forwarder {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #relay: Relay;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges, relay: Relay) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#relay = relay;
  }

  /**
   * Forwards a request to an owner of the repository: by redirect if the client follows redirects for this kind of request, otherwise by
   * relay. `tail` is the end of the request's URL. False if this node has to serve the request.
   */
  async forward(operation: RoutedOperation, tail: string, exchange: Exchange, followsRedirects: boolean): Promise<boolean> {
    const mayRedirect = followsRedirects && this.#mayRedirect(exchange);
    const owners = this.#owners(operation, this.#placement(operation, exchange), mayRedirect);
    const [owner] = mayRedirect ? owners : [];
    if (!owner) return await this.#relayToOwners(owners, operation, tail, exchange);
    this.#exchanges.metrics.redirects.add();
    const location = ownerUrl(owner.baseUrl, operation.repository.relativePath, tail, this.#deps.tracer?.traceparent);
    sendText(exchange, 307, "this repository is served by another node", { Location: location });
    return true;
  }

  /**
   * Relays a request that any node can serve, if this node has withdrawn from the ring and so may not reach the store. The owner gets the
   * client's credentials, because only the body says what access an LFS request needs. False if this node has to serve the request.
   */
  async relayIfWithdrawn(operation: RoutedOperation, tail: string, exchange: Exchange): Promise<boolean> {
    // First, so that every node rejects the same routing headers.
    const placed = this.#placement(operation, exchange);
    const { self, members } = this.#deps.view();
    if (!members.some(({ name, status, weight }) => name === self && status === "ready" && weight === 0)) return false;
    const { authorization } = exchange.request.headers;
    const headers = authorization === undefined ? {} : { Authorization: authorization };
    // Only a proxy's client must stay on its URL. Any other gets the owner's, and sends its transfers there.
    const signed = exchange.client.isBehindTrustedProxy ? this.#relayHeaders(operation, exchange) : undefined;
    const relayed = { path: operation.repository.relativePath, tail, headers: { ...headers, ...signed } };
    return await this.#relay.forward(relayed, this.#owners(operation, placed, false), exchange);
  }

  /** Git forgets a redirect that follows a 401, and a proxy's clients must stay on its URL. */
  #mayRedirect({ request: { headers }, client }: Exchange): boolean {
    if (client.isBehindTrustedProxy) return false;
    if (this.#options.http === "relay" || this.#deps.access.requiresAuth || headers.authorization !== undefined) return false;
    return String(headers["gitaly-redirect"]).toLowerCase() !== "never";
  }

  /** The headers choose only the node, never the content, so no response needs `Vary`. Errors: `invalid_argument`. */
  #placement({ access: kind, repository }: RoutedOperation, { request: { headers } }: Exchange): Placed {
    const { view, placementOf } = this.#deps;
    return requestedPlacement({ headers, term: "header", kind }, placementOf(repository.relativePath), view());
  }

  /**
   * The nodes that should serve the request instead of this one. Relaying costs as much bandwidth as serving, so an owner does not relay.
   */
  #owners({ access: kind, repository, redirected }: RoutedOperation, placed: Placed, mayMove: boolean): readonly Owner[] {
    const { view, spread } = this.#deps;
    return remoteOwners(view(), { name: repository, redirected, kind, ...placed, mayMove }, spread);
  }

  async #relayToOwners(owners: readonly Owner[], operation: RoutedOperation, tail: string, exchange: Exchange): Promise<boolean> {
    const headers = owners.length === 0 ? undefined : this.#relayHeaders(operation, exchange);
    if (!headers) return false;
    return await this.#relay.forward({ path: operation.repository.relativePath, tail, headers }, owners, exchange);
  }

  /** What tells an owner who the client is. Undefined if the nodes share no secret. */
  #relayHeaders(operation: RoutedOperation, { request, principal, client, isUnresolved }: Exchange): RelayedRequest["headers"] | undefined {
    const credential = principal && this.#deps.access.relayHeaders(request, operation, principal);
    // Pages show commands with the repository's URL, and the client may not be able to reach the owner.
    return credential && { ...credential, ...(isUnresolved && { [unresolvedHeader]: "1" }), [clientUrlHeader]: client.baseUrl };
  }
}
