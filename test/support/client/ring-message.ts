import type { WatchRingResponse__Output } from "../../../src/proto/gen/gitaly_gossip/v1/WatchRingResponse.ts";
import { Ring } from "../../../src/ring/index.ts";
import { memberOf } from "../grpc/rpc-nodes.ts";

/** What `WatchRing` says of a ring of these nodes. Each is at NAME:1. */
export function ringMessageOf(
  names: readonly string[],
  { replicas = 1, suspects = [] as readonly string[] } = {},
): WatchRingResponse__Output {
  const ring = new Ring(
    names.map((name) => ({ name, weight: 1 })),
    { replicas },
  );
  const sites = names.map((name) => ({
    ...memberOf(name, `${name}:1`),
    loadPercent: 0,
    status: suspects.includes(name) ? "suspect" : "ready",
  }));
  return { ringFingerprint: ring.fingerprint, replicas, hashSeed: "0", sites };
}
