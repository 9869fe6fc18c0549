import { type Clock, CodedError } from "../../base/index.ts";
import type { HealthCheckRequest__Output } from "../../proto/gen/grpc/health/v1/HealthCheckRequest.ts";
import type { HealthCheckResponse } from "../../proto/gen/grpc/health/v1/HealthCheckResponse.ts";
import type { CallContext, ServiceHandlers } from "./handler.ts";
import type { NodeState } from "./interceptors/availability.ts";

export interface HealthDeps {
  readonly state: () => NodeState;
  readonly clock: Clock;
  /** Names of all services of the server. */
  readonly services: () => readonly string[];
}

/** `Watch` polls the node's state at this interval. */
const watchIntervalMs = 500;

/**
 * `grpc.health.v1.Health`. A ready node reports SERVING. A draining or withdrawn node still takes requests but reports NOT_SERVING.
 */
export function healthService(deps: HealthDeps): ServiceHandlers {
  const known = (service: string) => service === "" || deps.services().includes(service);
  const current = () => {
    const { state, withdrawn = false } = deps.state();
    return state === "ready" && !withdrawn ? "SERVING" : "NOT_SERVING";
  };
  return {
    Check: async ({ service }: HealthCheckRequest__Output): Promise<HealthCheckResponse> => {
      if (!known(service)) throw new CodedError("not_found", "unknown service", { service: service.slice(0, 200) });
      return { status: current() };
    },
    Watch: async function* ({ service }: HealthCheckRequest__Output, call: CallContext): AsyncGenerator<HealthCheckResponse> {
      let reported: string | undefined;
      for (;;) {
        const status = known(service) ? current() : "SERVICE_UNKNOWN";
        if (status !== reported) yield { status };
        reported = status;
        await deps.clock.sleep(watchIntervalMs, call.signal);
      }
    },
  };
}
