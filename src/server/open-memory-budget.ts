import { getHeapStatistics } from "node:v8";
import { MemoryBudget } from "../base/index.ts";
import type { Metrics } from "../observability/index.ts";

/** The budget of a process for buffered requests: half of its heap limit. Caches and responses need the rest. */
export function openMemoryBudget(metrics: Metrics): MemoryBudget {
  const budget = new MemoryBudget(Math.floor(getHeapStatistics().heap_size_limit / 2));
  metrics.gauge("gitaly_request_memory_bytes", "Estimated memory that large buffered requests hold", [], (gauge) =>
    gauge.set(budget.usedBytes),
  );
  metrics.gauge("gitaly_request_memory_limit_bytes", "Memory budget for buffered requests", [], (gauge) => gauge.set(budget.capacityBytes));
  return budget;
}
