import type { FastifyInstance } from "fastify";
import type { Clock, MemoryBudget, Placement, RepositoryName } from "../../base/index.ts";
import type { LfsService } from "../../lfs/index.ts";
import type { ClientTls } from "../../network/index.ts";
import type { Logger, MetricsRegistry, Tracer } from "../../observability/index.ts";
import type { Pipeline } from "../../policy/admission/index.ts";
import type { HttpAccess } from "../../policy/auth/index.ts";
import type { SmartHttp } from "../../repository/index.ts";
import type { MemberView, ReadSpread } from "../../routing/index.ts";
import type { StoredFile, WebSite } from "../site/index.ts";

export interface GatewayOptions {
  /** The value of the response header `Gitaly-Node`. */
  readonly nodeName: string;
  /** The storages of this node. A URL without a storage name means the first one. */
  readonly storageNames: readonly string[];
  /** The URL that others reach this node by, if one is configured. */
  readonly advertisedUrl: string | undefined;
  /** The networks of the proxies whose `X-Forwarded-*` headers apply, such as `10.0.0.0/8`. */
  readonly trustedProxies: readonly string[];
  /**
   * How requests reach an owner of the repository. `redirect` redirects anonymous clients and relays other requests, because git forgets a
   * redirect that follows a 401. `relay` relays all of them.
   */
  readonly http: "redirect" | "relay";
  /** Whether `/metrics` is served here. */
  readonly metricsRoute: boolean;
  /** The connection is closed if the client neither sends nor reads a byte for this long. */
  readonly idleTimeoutMs: number;
  /** Maximum inflated size of a compressed request body. */
  readonly maxInflatedBytes: number;
  /** Maximum concurrent git requests. The same number may queue; further ones are rejected. */
  readonly maxRequests: number;
  /** Maximum concurrent event streams, such as a page's live updates. Further ones are rejected. */
  readonly maxEventStreams: number;
  /** Maximum size of the request line and headers together. */
  readonly maxHeaderBytes: number;
  /** An idle connection is closed after this time. Git keeps one open while it packs objects. */
  readonly keepAliveTimeoutMs: number;
}

export const defaultGatewayOptions: Omit<GatewayOptions, "nodeName" | "storageNames"> = {
  advertisedUrl: undefined,
  trustedProxies: [],
  http: "redirect",
  metricsRoute: true,
  idleTimeoutMs: 120_000,
  maxInflatedBytes: 1024 ** 3,
  maxRequests: 512,
  maxEventStreams: 64,
  maxHeaderBytes: 16 * 1024,
  keepAliveTimeoutMs: 75_000,
};

export interface GatewayDeps {
  readonly access: HttpAccess;
  readonly pipeline: Pipeline;
  /** What the JSON bodies of LFS draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  readonly smartHttp: SmartHttp;
  readonly lfs: () => LfsService;
  /**
   * Opens a stored object for a client with a signed URL. Undefined if the node issues no signed URLs. Errors: `permission_denied`,
   * `not_found`.
   */
  readonly openObject?: (path: string, query: URLSearchParams, signal: AbortSignal) => Promise<StoredFile>;
  readonly view: () => MemberView;
  /** TLS settings for connections to other nodes. Default: the system's CAs, and no client certificate. */
  readonly tls?: () => ClientTls;
  /** Where the repository is served. */
  readonly placementOf: (path: string) => Placement;
  /** Chooses the owners that reads are sent to. Default: the first one. */
  readonly spread?: ReadSpread | undefined;
  readonly ready: () => { readonly ready: boolean; readonly reason: string };
  /**
   * Returns the consistency token for a client that has pushed to `name`. `clientTokens` are the tokens that the client sent. Undefined if
   * the node issues none, which is the default.
   */
  readonly consistency?: (name: RepositoryName, clientTokens: readonly string[], signal: AbortSignal) => Promise<string | undefined>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Undefined if tracing is disabled. */
  readonly tracer?: Tracer | undefined;
  /** Pages and APIs. The first one with a matching route serves the request. Default: none. */
  readonly sites?: readonly WebSite[];
  /** Registers additional routes. A route whose path ends like a git request is never reached. */
  readonly extraRoutes?: (app: FastifyInstance) => void | Promise<void>;
}
