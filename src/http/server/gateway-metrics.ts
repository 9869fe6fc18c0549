import type { Counter, Gauge, Histogram, Metrics } from "../../observability/index.ts";

/** The metrics that the gateway writes. */
export interface GatewayMetrics {
  readonly requests: Counter;
  readonly seconds: Histogram;
  readonly inFlight: Gauge;
  readonly redirects: Counter;
  readonly relays: Counter;
  readonly sentBytes: Counter;
  readonly idleClients: Counter;
}

/** Defines the gateway's metrics. */
export function gatewayMetrics(metrics: Metrics): GatewayMetrics {
  const labels = ["route", "status"];
  return {
    requests: metrics.counter("gitaly_cluster_http_requests_total", "Git requests over HTTP; status 0: aborted", labels),
    seconds: metrics.histogram(
      "gitaly_cluster_http_request_seconds",
      "Time from a git request's headers to the end of its response",
      ["route"],
      [0.005, 0.02, 0.1, 0.5, 2, 10, 60, 600],
    ),
    inFlight: metrics.gauge("gitaly_cluster_http_requests_in_flight", "Git requests over HTTP in flight or queued"),
    redirects: metrics.counter("gitaly_cluster_http_redirects_total", "Ref advertisement requests redirected to an owner"),
    relays: metrics.counter("gitaly_cluster_http_relays_total", "Git requests relayed to an owner, by whether it accepted them", [
      "result",
    ]),
    sentBytes: metrics.counter("gitaly_cluster_http_sent_bytes_total", "Bytes of responses to git requests"),
    idleClients: metrics.counter("gitaly_cluster_http_idle_clients_total", "Connections closed by the client idle timeout"),
  };
}
