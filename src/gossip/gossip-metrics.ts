import type { Counter, Metrics } from "../observability/index.ts";
import type { MemberRecord } from "./member-event.ts";

/** Counters of the gossip part. */
export interface GossipMetrics {
  readonly packets: Counter;
  readonly packetBytes: Counter;
  readonly dropped: Counter;
  readonly probes: Counter;
  readonly exchanges: Counter;
  readonly events: Counter;
  readonly refutations: Counter;
}

/** Registers the metrics. The gauges read `sources` at each scrape. */
export function gossipMetrics(
  metrics: Metrics,
  sources: { nodes: () => readonly Pick<MemberRecord, "state">[]; queueLength: () => number; healthScore: () => number },
): GossipMetrics {
  metrics.gauge("gitaly_cluster_gossip_members", "Known members by state", ["state"], (gauge) => {
    const counts = { alive: 0, suspect: 0, dead: 0, left: 0 };
    for (const { state } of sources.nodes()) counts[state]++;
    for (const [state, count] of Object.entries(counts)) gauge.set(count, { state });
  });
  metrics.gauge("gitaly_cluster_gossip_queue_length", "Messages in the gossip queue", [], (gauge) => gauge.set(sources.queueLength()));
  metrics.gauge("gitaly_cluster_gossip_health_score", "Local health score of the failure detector; 0 is healthy", [], (gauge) =>
    gauge.set(sources.healthScore()),
  );
  return {
    packets: metrics.counter("gitaly_cluster_gossip_packets_total", "Gossip datagrams sent and received", ["direction"]),
    packetBytes: metrics.counter("gitaly_cluster_gossip_packet_bytes_total", "Bytes of gossip datagrams sent and received", ["direction"]),
    dropped: metrics.counter(
      "gitaly_cluster_gossip_dropped_total",
      "Dropped gossip messages, packets and streams, by reason (malformed, label, decrypt, network, foreign, cluster, invalid, full, busy, ended, wrong_node)",
      ["reason"],
    ),
    probes: metrics.counter("gitaly_cluster_gossip_probes_total", "Probes of members by result (direct, stream, failed, refused)", [
      "result",
    ]),
    exchanges: metrics.counter("gitaly_cluster_gossip_exchanges_total", "Push/pull exchanges by side and result (ok, refused, failed)", [
      "side",
      "result",
    ]),
    events: metrics.counter("gitaly_cluster_gossip_events_total", "Membership events by type", ["type"]),
    refutations: metrics.counter("gitaly_cluster_gossip_refutations_total", "Suspicions and death reports about this node that it refuted"),
  };
}
