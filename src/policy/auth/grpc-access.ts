import { type Clock, CodedError } from "../../base/index.ts";
import type { Metrics } from "../../observability/index.ts";
import { checkGrpcToken, grpcToken, signingSecret, type TokenVerdict, wrongSignature } from "./grpc-token.ts";
import { secondTokenCounter } from "./shared-secret.ts";

export interface GrpcAccessOptions {
  /** The secret that callers must know. */
  readonly token: string;
  /** Another secret that they may know instead. */
  readonly secondToken?: string | undefined;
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
   * A fresh token for relaying an admitted call, whose own `authorization` may have expired in a queue. It is signed with the first
   * token, in the caller's form if the caller used that one. Undefined while authentication is not enforced.
   */
  tokenToRelay(authorization?: string): string | undefined;
}

/** Load balancers and service managers run health checks without a token. */
const publicService = "grpc.health.v1.Health";

const statusOf = { missing: "unauthenticated", wrong: "denied" } as const;

/** Whether a node has refused a call because its token is missing or is another one, and not for its clock or for its user. */
export function isTokenRefusal(error: unknown): boolean {
  return CodedError.is(error, "unauthenticated") || (CodedError.is(error, "permission_denied") && error.message.endsWith(wrongSignature));
}

/** Admits callers that prove knowledge of the cluster's token. Counts the results under Gitaly's metric names. */
export function createGrpcAccess(options: GrpcAccessOptions, { clock, metrics }: GrpcAccessDeps): GrpcAccess {
  const { token, secondToken, transitioning } = options;
  const checked = metrics.counter("gitaly_authentications_total", "Calls by authentication result.", ["enforced", "status"]);
  const errors = metrics.counter("gitaly_authentication_errors_total", "Calls that failed authentication.", ["version", "error"]);
  const countSecond = secondTokenCounter(metrics, "grpc", secondToken);
  const verify = (authorization: string | undefined): TokenVerdict => {
    const first = checkGrpcToken(authorization, token, clock.now());
    if (secondToken === undefined || first.kind !== "wrong" || first.reason !== wrongSignature) return first;
    const second = checkGrpcToken(authorization, secondToken, clock.now());
    if (second.kind === "right") countSecond();
    return second;
  };
  const count = (verdict: TokenVerdict) => {
    const status = verdict.kind === "right" ? (transitioning ? "would be ok" : "ok") : statusOf[verdict.kind];
    checked.add(1, { enforced: String(!transitioning), status });
    if (verdict.kind === "wrong") errors.add(1, { version: verdict.version, error: verdict.reason });
  };
  return {
    isPublic: (service) => service === publicService,
    tokenToRelay: (authorization) => (transitioning ? undefined : grpcToken(signingSecret(authorization, token) ?? token, clock.now())),
    refusalOf: (authorization) => {
      const verdict = verify(authorization);
      count(verdict);
      if (verdict.kind === "right" || transitioning) return undefined;
      if (verdict.kind === "missing") return new CodedError("unauthenticated", "authentication required");
      return new CodedError("permission_denied", `permission denied: ${verdict.reason}`);
    },
  };
}
