import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { CodedError, unmapIpv4Host } from "../../base/index.ts";
import { type HttpAuthenticator, type Operation, type Principal, readCredentials, tokenUserName } from "./http-authenticator.ts";
import { RelayCredentials, relayHeader } from "./http-relay-credentials.ts";
import type { RepositoryTokens } from "./http-repository-tokens.ts";
import { type HttpAuth, type HttpAuthenticatorDeps, openHttpAuthenticator } from "./open-http-authenticator.ts";

export interface HttpAccessOptions {
  /** The node's host names, besides `localhost`. They apply only without `auth`. */
  readonly names: readonly string[];
  /** Undefined disables authentication and authorization. */
  readonly auth: HttpAuth | undefined;
  /** Accepted beside the secret of the method `token`. */
  readonly secondSecret?: string | undefined;
  /** Secrets shared by all nodes of the cluster. With them, a node trusts the principals that another has authenticated. */
  readonly relayKeys: readonly string[];
  /** Further such secrets, which some nodes may lack. This node does not sign with them. */
  readonly unsentRelayKeys?: readonly string[];
}

export interface HttpAccessDeps extends HttpAuthenticatorDeps {
  readonly tokens: RepositoryTokens;
}

/** The parts of a request that access control depends on. */
export interface HttpRequest {
  readonly method?: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly socket: { readonly remoteAddress?: string | undefined };
}

const maxNameLength = 200;

/** Authenticates and authorizes HTTP requests. */
export class HttpAccess {
  readonly #names: ReadonlySet<string>;
  readonly #tokens: RepositoryTokens;
  readonly #relays: RelayCredentials;
  readonly #authenticator: HttpAuthenticator | undefined;

  private constructor(
    { names, relayKeys, unsentRelayKeys }: HttpAccessOptions,
    { tokens, clock }: HttpAccessDeps,
    authenticator: HttpAuthenticator | undefined,
  ) {
    this.#names = new Set(names.map((name) => name.toLowerCase()));
    this.#tokens = tokens;
    this.#relays = new RelayCredentials(relayKeys, clock, unsentRelayKeys);
    this.#authenticator = authenticator;
  }

  /** Errors: `bad_config` if the password file cannot be read. */
  static async open(options: HttpAccessOptions, deps: HttpAccessDeps): Promise<HttpAccess> {
    return new HttpAccess(options, deps, options.auth && (await openHttpAuthenticator(options.auth, options.secondSecret, deps)));
  }

  /** Whether authentication is enabled. */
  get requiresAuth(): boolean {
    return this.#authenticator !== undefined;
  }

  /** The password hashes by user that apply now. Undefined without a password file. */
  async passwordHashes(): Promise<ReadonlyMap<string, string> | undefined> {
    return await this.#authenticator?.passwordHashes?.();
  }

  /**
   * Rejects cross-site browser requests. A foreign page cannot know a password, so a node with authentication accepts any host name.
   * Errors: `permission_denied`.
   */
  checkSite({ headers }: Pick<HttpRequest, "headers">): void {
    checkSite(headers, this.#authenticator ? undefined : this.#names);
  }

  /**
   * Admits or rejects a request. The caller that opens the repository must then compare its id with the principal's `repositoryId`. Errors:
   * those of `HttpAuthenticator.admit`.
   */
  async admit(request: HttpRequest, operation: Operation, signal: AbortSignal): Promise<Principal> {
    const relayed = request.headers[relayHeader];
    if (relayed !== undefined) return this.#relays.read(String(relayed), request.method ?? "", operation);
    const credentials = readCredentials(request.headers.authorization);
    const address = unmapIpv4Host(request.socket.remoteAddress ?? "");
    const principal = (user = "") => ({ user: user.slice(0, maxNameLength), address });
    if (!this.#authenticator) return principal(credentials?.user);
    const grant = credentials && this.#tokens.read(credentials.password);
    if (!grant) {
      const { user, maxPackBytes } = await this.#authenticator.admit({ ...operation, credentials, address }, signal);
      return { ...principal(user), ...(maxPackBytes !== undefined && { maxPackBytes }) };
    }
    if (operation.access === "write" && !grant.write) throw new CodedError("permission_denied", "this token is read-only");
    // The token's holder can claim any user name.
    return { ...principal(`token:${tokenUserName(credentials)}`), repositoryId: grant.repositoryId };
  }

  /** Authorizes a user who was authenticated by an SSH key. Errors: those of `HttpAuthenticator.admit`. */
  async admitSshUser(user: string, address: string, operation: Operation, signal: AbortSignal): Promise<Principal> {
    const identity = (await this.#authenticator?.admit({ ...operation, credentials: undefined, address, sshUser: user }, signal)) ?? {
      user,
    };
    return { ...identity, address };
  }

  /** Admits or rejects a request about the node itself. Errors: those of `admit`. */
  async admitToNode(request: HttpRequest, signal: AbortSignal, access: Operation["access"] = "read"): Promise<Principal> {
    const principal = await this.admit(request, { access }, signal);
    if (principal.repositoryId !== undefined) throw new CodedError("permission_denied", "this token is for a repository, not for the node");
    return principal;
  }

  /**
   * The headers with which another node admits the same principal without authenticating again. Undefined if the nodes share no secret, so
   * that this node has to serve the request itself.
   */
  relayHeaders({ method = "" }: HttpRequest, operation: Operation, principal: Principal): Readonly<Record<string, string>> | undefined {
    const credential = this.#relays.create(principal, method, operation);
    return credential === undefined ? undefined : { [relayHeader]: credential };
  }
}

/**
 * Rejects cross-site browser requests, including DNS rebinding: a site's owner can point its name at this node after a browser has loaded a
 * page from it. The browser then treats the node as same-origin, and only the `Host` header reveals it. `names` are the node's host names;
 * undefined allows any. Errors: `permission_denied`.
 */
export function checkSite({ host, origin }: IncomingHttpHeaders, names: ReadonlySet<string> | undefined): void {
  // Every browser sends the header.
  if (host !== undefined && names !== undefined && !isOwnName(hostName(host), names)) {
    throw new CodedError(
      "permission_denied",
      "this host name is not allowed; use the node's IP address, or ask its operator to add the name to http.names",
    );
  }
  if (origin !== undefined && !(URL.canParse(origin) && new URL(origin).host === host?.toLowerCase())) {
    throw new CodedError("permission_denied", "cross-site request rejected; a proxy in front of the node must preserve the Host header");
  }
}

/** The normalized name or address in a `Host` header. "" if it is malformed. */
function hostName(host: string): string {
  const [, address, name = ""] = /^(?:\[([\da-f:.]+)\]|([^:[\]]+?)\.?)(?::\d{0,5})?$/i.exec(host) ?? [];
  return (address ?? name).toLowerCase();
}

function isOwnName(name: string, names: ReadonlySet<string>): boolean {
  return name === "localhost" || isIP(name) !== 0 || names.has(name);
}
