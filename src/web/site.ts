import type { IncomingHttpHeaders } from "node:http";
import type { Caller, KnownRepository } from "../base/index.ts";

/** A request for a page or for the JSON API. */
export interface WebRequest {
  readonly method: string;
  /** Undefined if the request is about the node. */
  readonly repository: KnownRepository | undefined;
  /** What follows `/-/` in the URL, not decoded. "" stands for the start page. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  /** Who asks, as far as the node knows. */
  readonly caller: Caller;
  /** Whether the node checks passwords. */
  readonly isGuarded: boolean;
  /** What the client's URLs on this node begin with, for example `http://127.0.0.1:8076`. */
  readonly baseUrl: string;
  readonly signal: AbortSignal;
  /** Aborts when the node stops. An answer without an end of its own ends then. */
  readonly closing: AbortSignal;
  /** The body, inflated if it is compressed. */
  body(): AsyncIterable<Uint8Array>;
  /** Lets the caller do this too, and says who that is. Errors: `unauthenticated`, `permission_denied`, `node_unavailable` if nobody can decide now. */
  admit(access: "read" | "write", repository: KnownRepository): Promise<Caller>;
  /** Whether the caller may do this too. Errors: `unauthenticated` for a wrong password, `node_unavailable` if nobody can decide now. */
  may(access: "read" | "write", repository: KnownRepository): Promise<boolean>;
}

/** The response to a `WebRequest`. */
export interface WebAnswer {
  /** Default: 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** An iterator that has begun is always ended, so it can close what it reads from. */
  readonly body: string | Uint8Array | AsyncIterable<Uint8Array>;
}

/** How one kind of request is answered. */
export interface WebRoute {
  /**
   * What the caller must be allowed to do with the repository, or with the node. `anything`: everybody may ask, and `serve` decides what each
   * caller sees.
   */
  readonly access: "read" | "write" | "anything";
  /**
   * The answer has no end of its own: it goes on until the client leaves or `closing` aborts. Few of them run at once, and nobody waits for them.
   * Default: false.
   */
  readonly endless?: boolean;
  readonly serve: (request: WebRequest) => Promise<WebAnswer>;
}

/** Why a request got no answer of its route. */
export interface WebFailure {
  readonly status: number;
  /** One line that says what to do. */
  readonly message: string;
}

/** Pages or an API that the HTTP listener serves beside git. */
export interface WebSite {
  /**
   * Finds the route of a request. Undefined if the address belongs to another part of the node. `path` is that of `WebRequest`;
   * `ofRepository` says whether a repository's path stands before it.
   */
  find(method: string, path: string, ofRepository: boolean): WebRoute | undefined;
  /** The answer to a request that failed or was refused. `request` lacks what was not known by then. */
  explain(failure: WebFailure, request: Pick<WebRequest, "repository" | "path" | "headers">): Promise<WebAnswer>;
}
