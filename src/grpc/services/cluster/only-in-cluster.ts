import { CodedError } from "../../../base/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Wraps the handler of a call that only makes sense in a cluster. Outside a cluster, the call fails with `failed_precondition`. */
export function onlyInCluster<Handler>({ standalone }: Pick<ServicesDeps, "standalone">, handler: Handler): Handler | (() => never) {
  if (!standalone) return handler;
  return () => {
    throw new CodedError(
      "failed_precondition",
      "this node is not part of a cluster: it serves the storages of its configuration on its own",
    );
  };
}
