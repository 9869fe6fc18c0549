import { status } from "@grpc/grpc-js";
import type { Metrics } from "../../../observability/index.ts";
import { codeName } from "../errors.ts";
import type { CallObserver } from "../interceptors/observe.ts";
import type { RpcMethod } from "../server-call.ts";

const methodLabels = ["grpc_type", "grpc_service", "grpc_method"] as const;
const buckets = [0.001, 0.005, 0.025, 0.1, 0.5, 1, 10, 30, 60, 300, 1500];

/** Counts and times calls under the metric names of gRPC servers in Go. */
export function metrics(registry: Metrics): (method: RpcMethod) => CallObserver {
  const started = registry.counter("grpc_server_started_total", "Calls started.", methodLabels);
  const handled = registry.counter("grpc_server_handled_total", "Calls completed, by status code.", [...methodLabels, "grpc_code"]);
  const received = registry.counter("grpc_server_msg_received_total", "Request messages received.", methodLabels);
  const sent = registry.counter("grpc_server_msg_sent_total", "Response messages sent.", methodLabels);
  const seconds = registry.histogram("grpc_server_handling_seconds", "Call duration.", methodLabels, buckets);
  return ({ type, service, shortName }) => {
    const labels = { grpc_type: type, grpc_service: service, grpc_method: shortName };
    const okLabels = { ...labels, grpc_code: codeName(status.OK) };
    return {
      started: () => started.add(1, labels),
      ended: (call, { code, tookMs }) => {
        handled.add(1, code === status.OK ? okLabels : { ...labels, grpc_code: codeName(code) });
        received.add(call.received, labels);
        sent.add(call.sent, labels);
        seconds.observe(tookMs / 1000, labels);
      },
    };
  };
}
