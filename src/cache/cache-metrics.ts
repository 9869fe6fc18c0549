import type { Counter, Gauge, Histogram, Metrics } from "../observability/index.ts";

/** The metrics that the cache writes. */
export interface CacheMetrics {
  readonly hits: Counter;
  readonly misses: Counter;
  readonly evictions: Counter;
  readonly evictedBytes: Counter;
  readonly damaged: Counter;
  readonly adopted: Counter;
  readonly fillsInFlight: Gauge;
  readonly fillSeconds: Histogram;
  readonly fillBytes: Counter;
}

/** Defines the cache's metrics. `sizeBytes` is read at each scrape. */
export function cacheMetrics(metrics: Metrics, sizeBytes: () => number): CacheMetrics {
  metrics.gauge("gitaly_cluster_cache_bytes", "Bytes of artifacts on local disk", [], (gauge) => gauge.set(sizeBytes()));
  return {
    hits: metrics.counter("gitaly_cluster_cache_hits_total", "Cache hits: repository snapshots whose packs were all on local disk"),
    misses: metrics.counter(
      "gitaly_cluster_cache_misses_total",
      "Cache misses: repository snapshots that needed a download from the object store",
    ),
    evictions: metrics.counter("gitaly_cluster_cache_evictions_total", "Artifacts evicted from the cache"),
    evictedBytes: metrics.counter("gitaly_cluster_cache_evicted_bytes_total", "Bytes evicted from the cache"),
    damaged: metrics.counter("gitaly_cluster_cache_damaged_total", "Cached artifacts removed because of a checksum mismatch"),
    adopted: metrics.counter("gitaly_cluster_cache_adopted_total", "Pushed packs that the cache kept, so that no download is needed"),
    fillsInFlight: metrics.gauge("gitaly_cluster_cache_fills_in_flight", "Artifact downloads in flight"),
    fillSeconds: metrics.histogram(
      "gitaly_cluster_cache_fill_seconds",
      "Time to download one artifact from the object store",
      [],
      [0.005, 0.02, 0.1, 0.5, 2, 10, 60, 300],
    ),
    fillBytes: metrics.counter("gitaly_cluster_cache_fill_bytes_total", "Bytes downloaded from the object store"),
  };
}
