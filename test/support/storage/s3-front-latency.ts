import { setTimeout as delay } from "node:timers/promises";
import type { FrontRequest } from "./s3-front.ts";

/** The speed of one connection. */
export const cloudBytesPerSecond = 80e6;
const readLatencyMs: Readonly<Record<string, number>> = { GET: 20, HEAD: 20, LIST: 35 };
const writeLatencyMs = 45;

export interface RequestCounts {
  readonly requests: number;
  /** The length of the longest chain of requests in which each began after the one before had ended. */
  readonly roundTrips: number;
}

/** Whether a request renews a read lease, which a node does on a timer whatever its clients do. */
export function isLeaseRenewal({ operation, key }: FrontRequest): boolean {
  return operation === "GET" && /\/leases\/[^/]+\/revoked$/.test(key);
}

/** Gives the requests to an S3 front the latency of a cloud store, and counts them, except for lease renewals. */
export class CloudLatency {
  #counts = { requests: 0, roundTrips: 0 };

  /** For `S3FrontOptions.hold`. */
  readonly hold = async (request: FrontRequest): Promise<void> => {
    const counts = this.#counts;
    const depth = counts.roundTrips + 1;
    await delay((readLatencyMs[request.operation] ?? writeLatencyMs) + (request.bodyBytes / cloudBytesPerSecond) * 1000);
    if (isLeaseRenewal(request)) return;
    counts.requests++;
    counts.roundTrips = Math.max(counts.roundTrips, depth);
  };

  /** Counts the requests that began and ended since the last call. */
  takeCounts(): RequestCounts {
    const counts = { ...this.#counts };
    this.#counts = { requests: 0, roundTrips: 0 };
    return counts;
  }
}
