import { type Clock, CodedError } from "../../base/index.ts";
import type { Metrics } from "../../observability/index.ts";
import { checkGrpcToken, grpcToken, signingSecret, type TokenVerdict } from "./grpc-token.ts";

export interface GrpcAccessOptions {
  /** The secret that callers must know. */
  readonly token: string;
  /** Admits every call, and only counts those that would be rejected. */
  readonly transitioning: boolean;
}

interface GrpcAccessDeps {
  readonly clock: Clock;
  readonly metrics: Metrics;
}

/** Authenticates gRPC calls. */
export interface GrpcAccess {
  /** Whether the service with this full name needs no authentication. */
  isPublic(service: string): boolean;
  /** Checks a call's `authorization` header. Returns the error that ends the call, or undefined if it is admitted. */
  refusalOf(authorization: string | undefined): CodedError | undefined;
  /**
   * A fresh token for relaying an admitted call, whose own `authorization` may have expired in a queue. It has the same form of the secret.
   * Undefined while authentication is not enforced.
   */
  tokenToRelay(authorization?: string): string | undefined;
}

/** Load balancers and service managers run health checks without a token. */
const publicService = "grpc.health.v1.Health";

const statusOf = { missing: "unauthenticated", wrong: "denied" } as const;

/** Admits callers that prove knowledge of the cluster's token. Counts the results under Gitaly's metric names. */
export function createGrpcAccess({ token, transitioning }: GrpcAccessOptions, { clock, metrics }: GrpcAccessDeps): GrpcAccess {
  const checked = metrics.counter("gitaly_authentications_total", "Calls by authentication result.", ["enforced", "status"]);
  const errors = metrics.counter("gitaly_authentication_errors_total", "Calls that failed authentication.", ["version", "error"]);
  const count = (verdict: TokenVerdict) => {
    const status = verdict.kind === "right" ? (transitioning ? "would be ok" : "ok") : statusOf[verdict.kind];
    checked.add(1, { enforced: String(!transitioning), status });
    if (verdict.kind === "wrong") errors.add(1, { version: verdict.version, error: verdict.reason });
  };
  return {
    isPublic: (service) => service === publicService,
    tokenToRelay: (authorization) => (transitioning ? undefined : grpcToken(signingSecret(authorization, token) ?? token, clock.now())),
    refusalOf: (authorization) => {
      const verdict = checkGrpcToken(authorization, token, clock.now());
      count(verdict);
      if (verdict.kind === "right" || transitioning) return undefined;
      if (verdict.kind === "missing") return new CodedError("unauthenticated", "authentication required");
      return new CodedError("permission_denied", `permission denied: ${verdict.reason}`);
    },
  };
}
