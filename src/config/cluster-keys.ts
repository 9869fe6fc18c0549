import { defaultStorageName } from "../base/index.ts";
import { listenerSyntax } from "./addresses.ts";
import { hourMs, key } from "./key-spec.ts";
import { duration, encryptionKey, flag, integer, list, listenAddress, oneOf, peerAddress, size, text, uint64, weight } from "./values.ts";

/** The keys for membership, gossip, the ring, warm-up and hot repositories. */
export const clusterKeys = {
  "cluster.enabled": key("boolean", flag, "Whether the node is part of a cluster; false in standalone mode (`[[storage]]`).", true),
  "cluster.join_addrs": key(
    "list",
    list(peerAddress),
    "Members to join through: `HOST[:PORT]`, or `https://HOST[:PORT]` for TLS (default port 8075), or `gossip://HOST[:PORT]` (default port 7946).",
    [],
    { flag: "join-addr" },
  ),
  "cluster.gossip_addr": key("address", listenAddress(listenerSyntax.gossip), "Gossip listen address, for UDP and TCP.", "127.0.0.1:7946", {
    flag: "gossip-addr",
  }),
  "cluster.gossip_port": key("integer", integer(0, 65535), "Overrides only the port of `cluster.gossip_addr`.", undefined, {
    unset: "the port of `cluster.gossip_addr`",
  }),
  "cluster.replicas": key("integer", integer(1, 1000), "How many nodes serve one repository.", undefined, {
    unset: "what the cluster uses, 1 for a first node",
  }),
  "cluster.weight": key("number", weight, "Share of repositories relative to the other nodes.", 1),
  "cluster.adapt_weight": key(
    "boolean",
    flag,
    "Whether an overloaded node lowers its weight, to no less than a quarter, while other nodes have spare capacity.",
    true,
  ),
  "cluster.zone": key(
    "string",
    text(64),
    "Name of the failure zone. The owners of a repository are spread over the zones, and clients prefer to read in their own.",
    undefined,
    { unset: "none" },
  ),
  "cluster.hash_seed": key("integer", uint64, "Seed of the ring's hash; the same on every node.", undefined, {
    unset: "what the cluster uses, 0 for a first node",
  }),
  "cluster.storage_name": key(
    "string",
    text(64).regex(/^\w[\w.-]*$/, "must consist of letters, digits, `_`, `-` and `.`"),
    "The name of the cluster's storage in gRPC requests, as in GitLab's settings; set it on every node.",
    defaultStorageName,
  ),
  "cluster.label": key("string", text(255), "Label that gossip packets of this cluster carry; the same on every node.", undefined, {
    unset: "none",
  }),
  "cluster.encryption_keys": key(
    "secrets",
    list(encryptionKey),
    "Keys that encrypt gossip, as `gitaly keygen` generates them; the same on every node. The first encrypts, all decrypt.",
    [],
  ),
  "cluster.encryption": key(
    "string",
    oneOf("required", "preferred", "accepted"),
    "Gossip encryption mode. `preferred`: plaintext is accepted too. `accepted`: plaintext is sent, and both are accepted. Use these two to enable encryption node by node.",
    "required",
  ),
  "cluster.require_id": key("boolean", flag, "Refuses gossip members that do not send a cluster id.", false),
  "cluster.gossip_preset": key("string", oneOf("lan", "wan", "local"), "Timing of the failure detector.", "lan"),
  "cluster.suspicion_multiplier": key(
    "integer",
    integer(1, 100),
    "Multiplier of the suspicion timeout, after which a suspect member is declared failed.",
    undefined,
    {
      unset: "the preset's, 4 for `lan`",
    },
  ),
  "cluster.suspicion_max_multiplier": key(
    "integer",
    integer(1, 100),
    "Upper bound of the suspicion timeout, as a multiple of it.",
    undefined,
    {
      unset: "the preset's, 6 for `lan`",
    },
  ),
  "cluster.probe_interval": key("duration", duration(10, hourMs), "Time between probes.", undefined, {
    unset: "the preset's, 1s for `lan`",
  }),
  "cluster.probe_timeout": key("duration", duration(1, hourMs), "Probe timeout.", undefined, {
    unset: "the preset's, 500ms for `lan`",
  }),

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

  "cluster.hot_reads": key(
    "integer",
    integer(0, 100_000),
    "A repository is hot, and gets more owners, while its average concurrent reads on one node exceed this; `0`: never.",
    8,
  ),
  "cluster.hot_replicas": key("integer", integer(1, 1000), "Maximum owners of a hot repository.", 8),
} as const;
