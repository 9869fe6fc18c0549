import { status } from "@grpc/grpc-js";
import type { Clock } from "../../../base/index.ts";
import { callStatusOf } from "../errors.ts";
import type { Interceptor, RpcMethod, ServerCall } from "../server-call.ts";

const periodic = new Set(
  ["Status", "Probe", "DialBack", "DigestSettings", "RecallLease", "Bootstrap"].map(
    (method) => `gitaly_gossip.v1.ClusterService/${method}`,
  ),
);

export interface CallOutcome {
  readonly code: status;
  /** Undefined if the call succeeded. */
  readonly error: unknown;
  /** Milliseconds since 1970. */
  readonly startedAtMs: number;
  readonly tookMs: number;
}

/** Observes the calls of one method. */
export interface CallObserver {
  started?(): void;
  ended(call: ServerCall, outcome: CallOutcome): void;
}

/** Notifies observers when a call starts and ends. */
export function observe(clock: Clock, observers: readonly ((method: RpcMethod) => CallObserver)[]): Interceptor {
  return (method, next) => {
    const methodObservers = observers.map((observer) => observer(method));
    return async (call) => {
      const startedAtMs = clock.now();
      const startedMs = clock.monotonic();
      const notifyEnded = (code: status, error: unknown) => {
        const outcome = { code, error, startedAtMs, tookMs: clock.monotonic() - startedMs };
        for (const observer of methodObservers) observer.ended(call, outcome);
      };
      for (const observer of methodObservers) observer.started?.();
      try {
        await next(call);
      } catch (error) {
        notifyEnded(callStatusOf(error, call.correlationId).code, error);
        throw error;
      }
      notifyEnded(status.OK, undefined);
    };
  };
}

/** Whether a method reports the node's status or is routine between nodes. Such calls are frequent, and their responses rarely change. */
export function isStatusMethod({ name, service }: RpcMethod): boolean {
  return service.startsWith("grpc.") || periodic.has(name);
}
