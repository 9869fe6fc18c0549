import type { Metrics } from "../../observability/index.ts";

/** What read leases did on this node since it started. */
interface LeaseCounts {
  readonly hits: number;
  readonly misses: number;
  readonly recallsConfirmed: number;
  readonly recallsUnconfirmed: number;
  readonly recallsReceived: number;
  readonly revocationsSent: number;
  readonly revocationsReceived: number;
}

/** Counts for both the status and the metrics. */
export interface LeaseCounters {
  readonly counts: LeaseCounts;
  add(name: keyof LeaseCounts): void;
}

/** Defines the metrics of read leases. */
export function leaseCounters(metrics: Metrics): LeaseCounters {
  const reads = metrics.counter(
    "gitaly_storage_lease_reads_total",
    "Reads on a node with a read lease, by result (hit: no request to the object store; miss)",
    ["result"],
  );
  const recalls = metrics.counter(
    "gitaly_storage_lease_recalls_total",
    "Recalls of read leases between nodes, by result (confirmed or unconfirmed by the holder; received by this node)",
    ["result"],
  );
  const revocations = metrics.counter(
    "gitaly_storage_lease_revocations_total",
    "Revocations of read leases, by direction (sent: of another node's lease; received: of this node's)",
    ["direction"],
  );
  const series = {
    hits: [reads, { result: "hit" }],
    misses: [reads, { result: "miss" }],
    recallsConfirmed: [recalls, { result: "confirmed" }],
    recallsUnconfirmed: [recalls, { result: "unconfirmed" }],
    recallsReceived: [recalls, { result: "received" }],
    revocationsSent: [revocations, { direction: "sent" }],
    revocationsReceived: [revocations, { direction: "received" }],
  } as const;
  const counts = {
    hits: 0,
    misses: 0,
    recallsConfirmed: 0,
    recallsUnconfirmed: 0,
    recallsReceived: 0,
    revocationsSent: 0,
    revocationsReceived: 0,
  };
  return {
    counts,
    add: (name) => {
      const [counter, labels] = series[name];
      counter.add(1, labels);
      counts[name]++;
    },
  };
}
