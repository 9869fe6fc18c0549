import type { FastifyInstance } from "fastify";
import type { HttpAccess } from "../access/index.ts";
import type { Clock, Late, MemoryBudget, Placement, RepositoryName } from "../base/index.ts";
import type { LargeFileService } from "../lfs/index.ts";
import type { ClientTls } from "../network/index.ts";
import type { Logger, MetricsRegistry, Tracer } from "../observability/index.ts";
import type { Pipeline } from "../policy/index.ts";
import type { SmartHttp } from "../repository/index.ts";
import type { MemberView, ReadSpread } from "../routing/index.ts";
import type { Part, WebSite } from "../web/index.ts";

export interface GatewayOptions {
  /** The value of the response header `Gitaly-Node`. */
  readonly nodeName: string;
  /** The storages of this node. A URL without a storage name means the first one. */
  readonly storageNames: readonly string[];
  /** The URL that others reach this node by, if one is configured. */
  readonly advertisedUrl: string | undefined;
  /**
   * How requests get to an owner of the repository. `redirect` sends anonymous clients there, and passes other requests on, because git forgets a
   * redirect that follows a 401. `relay` passes all of them on.
   */
  readonly http: "redirect" | "relay";
  /** Whether `/metrics` is served here. */
  readonly metricsRoute: boolean;
  /** The connection is closed if the client neither sends nor reads a byte for this long. */
  readonly idleTimeoutMs: number;
  /** Largest size of a compressed request body after it is inflated. */
  readonly maxInflatedBytes: number;
  /** Git requests that run at once. As many again may wait; further ones are refused. */
  readonly maxRequests: number;
  /** Answers without an end that run at once, such as those that keep a page up to date. Further ones are refused. */
  readonly maxEndlessAnswers: number;
  /** Largest size of a request's first line and headers together. */
  readonly maxHeaderBytes: number;
  /** A connection without a request is closed after this time. Git keeps one open while it packs objects. */
  readonly keepAliveTimeoutMs: number;
}

export const defaultGatewayOptions: Omit<GatewayOptions, "nodeName" | "storageNames"> = {
  advertisedUrl: undefined,
  http: "redirect",
  metricsRoute: true,
  idleTimeoutMs: 120_000,
  maxInflatedBytes: 1024 ** 3,
  maxRequests: 512,
  maxEndlessAnswers: 64,
  maxHeaderBytes: 16 * 1024,
  keepAliveTimeoutMs: 75_000,
};

/** A file in a store. */
export interface StoredFile {
  readonly sizeBytes: number;
  read(part: Part): Promise<{ readonly body: AsyncIterable<Uint8Array> } & AsyncDisposable>;
}

export interface GatewayDeps {
  readonly access: HttpAccess;
  readonly pipeline: Pipeline;
  /** What the JSON bodies of LFS draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  readonly smartHttp: SmartHttp;
  readonly largeFiles: Pick<Late<LargeFileService>, "value">;
  /**
   * Opens an object of the store for a client that shows a signed URL. Undefined if the node gives out none. Errors: `permission_denied`,
   * `not_found`.
   */
  readonly openObject?: (path: string, query: URLSearchParams, signal: AbortSignal) => Promise<StoredFile>;
  readonly view: () => MemberView;
  /** How this node meets others over TLS. Default: it trusts whom the system trusts, and has no certificate. */
  readonly tls?: () => ClientTls;
  /** Where the repository is served. */
  readonly placementOf: (path: string) => Placement;
  /** Chooses the owners that reads are sent to. Default: the first one. */
  readonly spread?: ReadSpread | undefined;
  readonly ready: () => { readonly ready: boolean; readonly reason: string };
  /**
   * Returns the consistency token for a client that has pushed to `name`. `given` are the tokens that the client sent. Undefined if the node
   * issues none, which is the default.
   */
  readonly consistency?: (name: RepositoryName, given: readonly string[], signal: AbortSignal) => Promise<string | undefined>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Follows requests. Undefined while nobody wants traces. */
  readonly tracer?: Tracer | undefined;
  /** Pages and APIs. The first one that has a request's address answers it. Default: none. */
  readonly sites?: readonly WebSite[];
  /** Adds routes of other parts. A route whose path ends like a request of git is never reached. */
  readonly extraRoutes?: (app: FastifyInstance) => void | Promise<void>;
}
