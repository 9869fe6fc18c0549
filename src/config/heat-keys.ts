import { key } from "./key-spec.ts";
import { integer } from "./values.ts";

/** The keys for hot repositories, those with many concurrent reads. */
export const heatKeys = {
  "cluster.hot_reads": key(
    "integer",
    integer(0, 100_000),
    "A repository is hot, and gets more owners, while its average concurrent reads on one node exceed this; `0`: never.",
    8,
  ),
  "cluster.hot_replicas": key("integer", integer(1, 1000), "Maximum owners of a hot repository.", 8),
} as const;
