import { hourMs, key } from "./key-spec.ts";
import { duration, integer, size } from "./values.ts";

/** The keys for warm-up, in which a node prefetches repositories before it takes them over. */
export const warmUpKeys = {
  "cluster.warm_up_timeout": key(
    "duration",
    duration(0, 24 * hourMs),
    "Warm-up timeout: how long a joining node may prefetch repositories before it enters the ring; `0s`: no warm-up.",
    "5m",
  ),
  "cluster.warm_up_max_bytes": key(
    "size",
    size,
    "Maximum total size of the prefetched repositories, most recently used first.",
    undefined,
    {
      unset: "half of `cache.max_bytes`",
    },
  ),
  "cluster.warm_up_rate": key("size", size, "Average bandwidth limit for all prefetching, in bytes per second; `0`: no limit.", "100MiB"),
  "cluster.warm_up_parallel": key("integer", integer(1, 16), "Number of repositories to prefetch concurrently.", 4),
} as const;
