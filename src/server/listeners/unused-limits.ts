import { rpcNamesOf, type ServiceMap } from "../../grpc/server/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { CallLimitsOptions } from "../../policy/limits/index.ts";

/** Warns of limits for RPCs that this node does not serve, such as some of Gitaly's. */
export function warnOfUnusedLimits({ concurrency, rates }: CallLimitsOptions, services: ServiceMap, logger: Logger): void {
  const served = new Set(rpcNamesOf(services));
  const unused = new Set([...concurrency, ...rates].map(({ method }) => method).filter((method) => !served.has(method)));
  if (unused.size > 0) logger.warn("some limits have no effect, because this node does not serve their RPCs", { rpcs: [...unused] });
}
