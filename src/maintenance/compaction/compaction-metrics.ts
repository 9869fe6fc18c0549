import type { Counter, Histogram, Metrics } from "../../observability/index.ts";

/** The metrics that the compactor writes. */
export interface CompactionMetrics {
  readonly steps: Counter;
  readonly seconds: Histogram;
}

/** Defines the compactor's metrics. `status` is read at each scrape. */
export function compactionMetrics(
  metrics: Metrics,
  status: () => { readonly running: number; readonly waiting: number },
): CompactionMetrics {
  metrics.gauge("gitaly_maintenance_compactions_running", "Compactions in progress", [], (gauge) => gauge.set(status().running));
  metrics.gauge("gitaly_maintenance_compactions_waiting", "Repositories queued for compaction on this node", [], (gauge) =>
    gauge.set(status().waiting),
  );
  return {
    steps: metrics.counter(
      "gitaly_maintenance_compactions_total",
      "Compaction steps by kind (merge, repack, graph, refs) and outcome (done, overtaken, failed)",
      ["kind", "outcome"],
    ),
    seconds: metrics.histogram(
      "gitaly_maintenance_compaction_seconds",
      "Duration of one compaction step",
      ["kind"],
      [0.05, 0.2, 1, 5, 30, 120, 600, 3600],
    ),
  };
}
