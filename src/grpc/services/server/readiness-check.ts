import type { ResponseOf } from "../../server/index.ts";
import type { NodeCheck, ServicesDeps } from "../services-deps.ts";

/** ReadinessCheck: whether this node can serve. It responds from memory, so it ignores the request's timeout. */
export function readinessCheck(deps: Pick<ServicesDeps, "node">) {
  return async (): Promise<ResponseOf<"ReadinessCheck">> => {
    const { state, checks } = deps.node.state();
    const failed: NodeCheck[] = checks.filter((check) => !check.ok);
    if (state !== "ready") failed.unshift({ name: "state", ok: false, message: `the node is ${state}` });
    if (failed.length === 0) return { okResponse: {}, Result: "okResponse" };
    return {
      failureResponse: { failedChecks: failed.map(({ name, message }) => ({ name, errorMessage: message })) },
      Result: "failureResponse",
    };
  };
}
