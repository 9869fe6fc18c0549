import type { IncomingHttpHeaders } from "node:http";
import type { Code, KnownRepository, RepositoryName } from "../base/index.ts";
import type { AdmittedRequest, RequestContext, RoutePolicy } from "../policy/index.ts";

/** A request for a page or for the JSON API. */
export interface WebRequest extends AdmittedRequest {
  readonly method: string;
  /** What follows `/-/` in the URL, not decoded. "" stands for the start page. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  /** Whether the node checks passwords. */
  readonly isGuarded: boolean;
  /** What the client's URLs on this node begin with, for example `http://127.0.0.1:8076`. */
  readonly baseUrl: string;
  /** Aborts when the node stops. An answer without an end of its own ends then. */
  readonly closing: AbortSignal;
  /** The body, inflated if it is compressed. */
  body(): AsyncIterable<Uint8Array>;
  /** Takes the request through the pipeline again, to create the repository that its body names. Errors: those of `Pipeline.run`. */
  create(policy: RoutePolicy, name: RepositoryName, work: (context: RequestContext) => Promise<void>): Promise<void>;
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
  readonly policy: RoutePolicy;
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
  readonly code: Code;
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
