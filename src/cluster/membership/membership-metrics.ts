import type { Metrics } from "../../observability/index.ts";
import type { MemberViews } from "./member-view.ts";

/** Digits of the ring's fingerprint that fit into a metric without loss. */
const fingerprintDigits = 12;

/** Defines the metrics of the cluster as this node sees it. `views` is read at each scrape. */
export function membershipMetrics(metrics: Metrics, views: MemberViews): void {
  metrics.gauge("gitaly_cluster_members", "Members in this node's view, by status", ["status"], (gauge) => {
    for (const status of ["warming", "ready", "draining", "alive", "suspect", "failed", "left"]) {
      gauge.set(views.current.members.filter((known) => known.status === status).length, { status });
    }
  });
  metrics.gauge("gitaly_cluster_ring_nodes", "Nodes that own repositories, as this node sees it", [], (gauge) =>
    gauge.set(views.current.ring.sites.length),
  );
  metrics.gauge(
    "gitaly_cluster_ring_fingerprint",
    "A number for the ring that this node sees; equal rings have equal numbers",
    [],
    (gauge) => gauge.set(Number.parseInt(views.current.ring.fingerprint.slice(0, fingerprintDigits), 16)),
  );
}
