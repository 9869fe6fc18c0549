import { status } from "@grpc/grpc-js";
import type { Tracer } from "../../../observability/index.ts";
import { callStatusOf, codeName, RedirectStatus } from "../errors.ts";
import { type Interceptor, metadataText } from "../server-call.ts";
import { isStatusMethod } from "./observe.ts";

/** Statuses that show a fault of the node, not of the caller. */
const faults: ReadonlySet<status> = new Set([
  ...[status.UNKNOWN, status.DEADLINE_EXCEEDED, status.UNIMPLEMENTED],
  ...[status.INTERNAL, status.UNAVAILABLE, status.DATA_LOSS],
]);

/** Traces each call, in the caller's trace or a new one. */
export function trace(tracer: Tracer): Interceptor {
  return (method, next) => {
    if (isStatusMethod(method)) return next;
    return (call) => {
      // A client sends the same correlation id to every node that it tries.
      const traceContext = { traceparent: metadataText(call.metadata, "traceparent"), traceId: call.correlationId };
      return tracer.serve({ name: method.name, ...traceContext }, async (span) => {
        const failure = await next(call).then(
          () => undefined,
          (error: unknown) => ({ error }),
        );
        const code = failure ? callStatusOf(failure.error, call.correlationId).code : status.OK;
        span.set({ "gitaly.repository": call.repository?.relativePath, "rpc.grpc.status_code": codeName(code) });
        if (!failure) return;
        if (failure.error instanceof RedirectStatus) span.set({ "gitaly.redirected": true });
        if (!faults.has(code)) span.end();
        throw failure.error;
      });
    };
  };
}
