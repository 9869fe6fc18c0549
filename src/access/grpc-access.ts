import { type Clock, CodedError } from "../base/index.ts";
import type { Metrics } from "../observability/index.ts";
import { checkGrpcToken, grpcToken, type TokenVerdict } from "./grpc-token.ts";

export interface GrpcAccessOptions {
  /** The secret that callers must know. */
  readonly token: string;
  /** Lets every call through, and only counts those that would be refused. */
  readonly transitioning: boolean;
}

interface GrpcAccessDeps {
  readonly clock: Clock;
  readonly metrics: Metrics;
}

/** Decides which gRPC calls may go on. */
export interface GrpcAccess {
  /** Whether everyone may call the service with this full name. */
  isOpen(service: string): boolean;
  /** Takes the header `authorization` of a call. Returns the error with which the call ends, or undefined if it may go on. */
  refusalOf(authorization: string | undefined): CodedError | undefined;
  /** A new token for relaying a call that was admitted, whose own may have expired in a queue. Undefined if admission proves nothing. */
  tokenToRelay(): string | undefined;
}

/** Load balancers and service managers ask for a node's health, and have no token. */
const openService = "grpc.health.v1.Health";

const statusOf = { missing: "unauthenticated", wrong: "denied" } as const;

/** Admits callers that prove to know the cluster's token. Counts them under the names of Gitaly's metrics. */
export function createGrpcAccess({ token, transitioning }: GrpcAccessOptions, { clock, metrics }: GrpcAccessDeps): GrpcAccess {
  const checked = metrics.counter("gitaly_authentications_total", "Calls by authentication result.", ["enforced", "status"]);
  const errors = metrics.counter("gitaly_authentication_errors_total", "Calls that failed authentication.", ["version", "error"]);
  const count = (verdict: TokenVerdict) => {
    const status = verdict.kind === "right" ? (transitioning ? "would be ok" : "ok") : statusOf[verdict.kind];
    checked.add(1, { enforced: String(!transitioning), status });
    if (verdict.kind === "wrong") errors.add(1, { version: verdict.version, error: verdict.reason });
  };
  return {
    isOpen: (service) => service === openService,
    tokenToRelay: () => (transitioning ? undefined : grpcToken(token, clock.now())),
    refusalOf: (authorization) => {
      const verdict = checkGrpcToken(authorization, token, clock.now());
      count(verdict);
      if (verdict.kind === "right" || transitioning) return undefined;
      if (verdict.kind === "missing") return new CodedError("unauthenticated", "authentication required");
      return new CodedError("permission_denied", `permission denied: ${verdict.reason}`);
    },
  };
}
