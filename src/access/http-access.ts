import type { IncomingHttpHeaders } from "node:http";
import { CodedError, plainHost } from "../base/index.ts";
import { nameBeside, readCredentials } from "./http-credentials.ts";
import type { HttpGuard, Operation, Visitor } from "./http-guard.ts";
import { RelayCredentials, relayHeader } from "./http-relay-credentials.ts";
import type { RepositoryTokens } from "./http-repository-tokens.ts";
import { checkSite } from "./http-site.ts";
import { type HttpAuth, type HttpGuardDeps, openHttpGuard } from "./open-http-guard.ts";

export interface HttpAccessOptions {
  /** The host names that the node is known by, besides `localhost`. They count only without `auth`. */
  readonly names: readonly string[];
  /** Undefined: everybody may do everything. */
  readonly auth: HttpAuth | undefined;
  /** Secrets that all nodes of the cluster share. With them, the nodes believe each other whom they have let in. */
  readonly relayKeys: readonly string[];
}

export interface HttpAccessDeps extends HttpGuardDeps {
  readonly tokens: RepositoryTokens;
}

/** The parts of a request that decide. */
export interface HttpRequest {
  readonly method?: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly socket: { readonly remoteAddress?: string | undefined };
}

const maxNameLength = 200;

/** Decides who may do what over HTTP. */
export class HttpAccess {
  readonly #names: ReadonlySet<string>;
  readonly #tokens: RepositoryTokens;
  readonly #relays: RelayCredentials;
  readonly #guard: HttpGuard | undefined;

  private constructor({ names, relayKeys }: HttpAccessOptions, { tokens, clock }: HttpAccessDeps, guard: HttpGuard | undefined) {
    this.#names = new Set(names.map((name) => name.toLowerCase()));
    this.#tokens = tokens;
    this.#relays = new RelayCredentials(relayKeys, clock);
    this.#guard = guard;
  }

  /** Errors: `bad_config` if the password file cannot be read. */
  static async open(options: HttpAccessOptions, deps: HttpAccessDeps): Promise<HttpAccess> {
    return new HttpAccess(options, deps, options.auth && (await openHttpGuard(options.auth, deps)));
  }

  /** Whether somebody has to let visitors in. */
  get isGuarded(): boolean {
    return this.#guard !== undefined;
  }

  /**
   * Refuses requests that a browser sends for a page of another site. A page cannot know a password, so a node that asks for one answers to every
   * name. Errors: `permission_denied`.
   */
  checkSite({ headers }: Pick<HttpRequest, "headers">): void {
    checkSite(headers, this.#guard ? undefined : this.#names);
  }

  /**
   * Lets a request in, or refuses it. Whoever opens the repository must then compare its id with that of the visitor. Errors: those of
   * `HttpGuard.admit`.
   */
  async admit(request: HttpRequest, operation: Operation, signal: AbortSignal): Promise<Visitor> {
    const relayed = request.headers[relayHeader];
    if (relayed !== undefined) return this.#relays.read(String(relayed), request.method ?? "", operation);
    const credentials = readCredentials(request.headers.authorization);
    const address = plainHost(request.socket.remoteAddress ?? "");
    const visitor = (user = "") => ({ user: user.slice(0, maxNameLength), address });
    if (!this.#guard) return visitor(credentials?.user);
    const grant = credentials && this.#tokens.read(credentials.password);
    if (!grant) {
      const { user, maxPackBytes } = await this.#guard.admit({ ...operation, credentials, address }, signal);
      return { ...visitor(user), ...(maxPackBytes !== undefined && { maxPackBytes }) };
    }
    if (operation.access === "write" && !grant.write) throw new CodedError("permission_denied", "this token is read-only");
    // Anybody who has the token can give any name with it.
    return { ...visitor(`token:${nameBeside(credentials)}`), repositoryId: grant.repositoryId };
  }

  /** Decides about a user whom a key of SSH has proved. Errors: those of `HttpGuard.admit`. */
  async admitSshUser(user: string, address: string, operation: Operation, signal: AbortSignal): Promise<Visitor> {
    const guest = (await this.#guard?.admit({ ...operation, credentials: undefined, address, sshUser: user }, signal)) ?? { user };
    return { ...guest, address };
  }

  /** Lets a request about the node itself in, or refuses it. Errors: those of `admit`. */
  async admitToNode(request: HttpRequest, signal: AbortSignal, access: Operation["access"] = "read"): Promise<Visitor> {
    const visitor = await this.admit(request, { access }, signal);
    if (visitor.repositoryId !== undefined) throw new CodedError("permission_denied", "this token is for a repository, not for the node");
    return visitor;
  }

  /**
   * The headers with which another node lets the same visitor in without asking again. Undefined if the nodes share no secret, so that this node
   * has to serve the request itself.
   */
  relayHeaders({ method = "" }: HttpRequest, operation: Operation, visitor: Visitor): Readonly<Record<string, string>> | undefined {
    const credential = this.#relays.create(visitor, method, operation);
    return credential === undefined ? undefined : { [relayHeader]: credential };
  }
}
