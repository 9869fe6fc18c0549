import type { IncomingHttpHeaders } from "node:http";
import type { Code, KnownRepository, RepositoryName } from "../../base/index.ts";
import type { AdmittedRequest, RequestContext, RoutePolicy } from "../../policy/admission/index.ts";

/** A request for a page or for the JSON API. */
export interface WebRequest extends AdmittedRequest {
  readonly method: string;
  /** What follows `/-/` in the URL, not decoded. "" stands for the start page. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  /** Whether the node requires authentication. */
  readonly requiresAuth: boolean;
  /** The base URL under which the client reaches this node, for example `http://127.0.0.1:8076`. */
  readonly baseUrl: string;
  /** The path of `baseUrl`, with which every link starts: "" at the root, or for example `/git`. */
  readonly basePath: string;
  /** Aborts when the node stops. Event streams must end then. */
  readonly closing: AbortSignal;
  /** The body, inflated if it is compressed. */
  body(): AsyncIterable<Uint8Array>;
  /** Takes the request through the pipeline again, to create the repository that its body names. Errors: those of `Pipeline.run`. */
  create(policy: RoutePolicy, name: RepositoryName, work: (context: RequestContext) => Promise<void>): Promise<void>;
  /**
   * Whether the caller has this access too. Errors: `unauthenticated` for a wrong password, `node_unavailable` if the authenticator is
   * unavailable.
   */
  may(access: "read" | "write", repository: KnownRepository): Promise<boolean>;
}

/** The response to a `WebRequest`. */
export interface WebResponse {
  /** Default: 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A started iterator is always closed, so it can release its source. */
  readonly body: string | Uint8Array | AsyncIterable<Uint8Array>;
}

/** Handles one kind of request. */
export interface WebRoute {
  readonly policy: RoutePolicy;
  /**
   * The response is an event stream: it runs until the client disconnects or `closing` aborts. Few may run at once, and draining does not
   * wait for them. Default: false.
   */
  readonly isEventStream?: boolean;
  readonly serve: (request: WebRequest) => Promise<WebResponse>;
}

/** The error of a failed request. */
export interface WebError {
  readonly status: number;
  readonly code: Code;
  /** One line that says what to do. */
  readonly message: string;
}

/** Pages or an API that the HTTP listener serves beside git. */
export interface WebSite {
  /**
   * Finds the route of a request. Undefined if the URL belongs to another part of the node. `path` is that of `WebRequest`; `hasRepository`
   * says whether a repository path precedes it.
   */
  find(method: string, path: string, hasRepository: boolean): WebRoute | undefined;
  /** The response to a failed or rejected request. `request` lacks what was not yet known at that point. */
  errorResponse(error: WebError, request: Pick<WebRequest, "repository" | "path" | "headers" | "basePath">): Promise<WebResponse>;
}
