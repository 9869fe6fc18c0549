import type { IncomingMessage } from "node:http";
import type { Operation } from "../access/index.ts";
import type { RepositoryName } from "../base/index.ts";
import { clientBaseUrl, clientUrlHeader } from "./client-url.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type Owner, ownersElsewhere } from "./owner-urls.ts";
import type { Relay } from "./relay.ts";
import { ownerUrl } from "./repository-url.ts";
import { sendText } from "./send-text.ts";

/** Tells an owner that the relaying node could not look up the name, so that a missing repository may only lack its `.git`. */
export const unresolvedHeader = "gitaly-unresolved";

/** What a request does with the repository that its URL resolves to. */
export interface PlacedOperation extends Operation {
  readonly repository: RepositoryName;
  /** Whether another node has sent the request here. */
  readonly redirected: boolean;
}

/** Finds out which nodes should serve a request, and lets them. */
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
   * Lets an owner of the repository answer a request: redirects the client if it follows redirects of this kind of request, or passes the request
   * on. `tail` is the end of the request's URL. False if this node has to answer.
   */
  async sendElsewhere(operation: PlacedOperation, tail: string, exchange: Exchange, isFollowed: boolean): Promise<boolean> {
    const mayRedirect = isFollowed && this.#mayRedirect(exchange.request);
    const owners = this.#owners(operation, mayRedirect);
    const [owner] = mayRedirect ? owners : [];
    if (!owner) return await this.#passOn(owners, operation, tail, exchange);
    this.#exchanges.metrics.redirects.add();
    const location = ownerUrl(owner.baseUrl, operation.repository.relativePath, tail, this.#deps.tracer?.traceparent);
    sendText(exchange, 307, "this repository is served by another node", { Location: location });
    return true;
  }

  /**
   * Relays a request that any node can serve, if this node has withdrawn from the ring and so may not reach the store. The owner authenticates
   * the client itself, because only the body says what access an LFS request needs. False if this node has to serve the request.
   */
  async relayIfWithdrawn(operation: PlacedOperation, tail: string, exchange: Exchange): Promise<boolean> {
    const { self, members } = this.#deps.view();
    if (!members.some(({ name, status, weight }) => name === self && status === "ready" && weight === 0)) return false;
    const { authorization } = exchange.request.headers;
    const headers = authorization === undefined ? {} : { Authorization: authorization };
    return await this.#relay.pass({ path: operation.repository.relativePath, tail, headers }, this.#owners(operation, false), exchange);
  }

  /** Git forgets a redirect that comes after it was asked for a password. */
  #mayRedirect({ headers }: IncomingMessage): boolean {
    if (this.#options.http === "relay" || this.#deps.access.isGuarded || headers.authorization !== undefined) return false;
    return String(headers["gitaly-redirect"]).toLowerCase() !== "never";
  }

  /** The nodes that should serve the request instead of this one. What this node passes on costs it the same network, so an owner keeps that. */
  #owners({ access: kind, repository, redirected }: PlacedOperation, mayMove: boolean): readonly Owner[] {
    const { view, placementOf, spread } = this.#deps;
    const request = { name: repository, redirected, kind, placement: placementOf(repository.relativePath), mayMove };
    return ownersElsewhere(view(), request, spread);
  }

  async #passOn(owners: readonly Owner[], operation: PlacedOperation, tail: string, exchange: Exchange): Promise<boolean> {
    const { request, visitor } = exchange;
    if (owners.length === 0 || !visitor) return false;
    const credential = this.#deps.access.relayHeaders(request, operation, visitor);
    if (credential === undefined) return false;
    // Pages have commands with the address of the repository, and the client may not reach the owner.
    const headers = {
      ...credential,
      ...(exchange.isUnresolved && { [unresolvedHeader]: "1" }),
      [clientUrlHeader]: clientBaseUrl(request, this.#options.advertisedUrl),
    };
    return await this.#relay.pass({ path: operation.repository.relativePath, tail, headers }, owners, exchange);
  }
}
