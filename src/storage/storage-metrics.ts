import type { Counter, Histogram, Metrics } from "../observability/index.ts";

/** The metrics of commits. */
export interface StorageMetrics {
  readonly commits: Counter;
  readonly racesLost: Counter;
  readonly groupSize: Histogram;
}

/** Defines the metrics of commits, or finds them if they exist. */
export function storageMetrics(metrics: Metrics): StorageMetrics {
  return {
    commits: metrics.counter("gitaly_storage_commits_total", "Generation writes by this node, by outcome (won, unknown, failed).", [
      "outcome",
    ]),
    racesLost: metrics.counter("gitaly_storage_races_lost_total", "Generation writes that lost to a concurrent writer."),
    groupSize: metrics.histogram("gitaly_storage_commit_group_size", "Pushes committed by one generation.", [], [1, 2, 4, 8, 16, 32, 64]),
  };
}
