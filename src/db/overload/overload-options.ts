/** Protects the primary from reads while replicas are missing. Shares are shares of the primary's `poolSize` unless stated otherwise. */
export interface OverloadOptions {
  /** Reads that fall back to the primary may be this share of all reads, measured over ten seconds. 1: no limit. Default 0.2. */
  readonly fallbackShare: number;
  /** Fall-back reads may always reach this rate, even in a process with few reads. Default 5 per second. */
  readonly fallbackMinPerSecond: number;
  /** Fall-back reads never exceed this rate. Default Infinity. */
  readonly fallbackMaxPerSecond: number;
  /** Fall-back reads that may start at once after a quiet time. If one second's limit is higher, that applies. Default 20. */
  readonly fallbackBurst: number;
  /** Share of connections that fall-back reads may use at the same time. Default 0.25. */
  readonly fallbackSlotShare: number;
  /** A fall-back read waits this long for its turn before it is refused. Default 250 ms. */
  readonly fallbackWaitMs: number;
  /** Share of connections reserved for writes. Sticky reads may use the others. Default 0.2. */
  readonly writeSlotShare: number;
  /** Maximum number of fall-back reads that wait for their budget. Further ones are refused at once. Default 200. */
  readonly maxQueuedReads: number;
  /**
   * Lowers the limit of fall-back reads while the primary fails or has no free connection: by half each second, down to
   * a tenth. Default true.
   */
  readonly adaptive: boolean;
  /**
   * Returns the number of processes that use this primary, including this one. `fallbackMinPerSecond`,
   * `fallbackMaxPerSecond` and `fallbackBurst` then apply to all of them together, and each gets an equal part. Called
   * at each use. Default 1.
   */
  readonly sharedBy: () => number;
  /** Retries may be this share of the requests of the last ten seconds, in addition to `minRetries`. Default 0.1. */
  readonly retryShare: number;
  /** Retries that are always allowed within ten seconds. Default 100. */
  readonly minRetries: number;
}

export const defaultOverloadOptions: OverloadOptions = {
  fallbackShare: 0.2,
  fallbackMinPerSecond: 5,
  fallbackMaxPerSecond: Number.POSITIVE_INFINITY,
  fallbackBurst: 20,
  fallbackSlotShare: 0.25,
  fallbackWaitMs: 250,
  writeSlotShare: 0.2,
  maxQueuedReads: 200,
  adaptive: true,
  sharedBy: () => 1,
  retryShare: 0.1,
  minRetries: 100,
};

/** How the primary's connections are distributed. Reads of both kinds get at least one. So do writes if there are two or more. */
export interface ReadSlots {
  /** For all reads together. */
  readonly reads: number;
  readonly fallback: number;
}

/** Distributes `poolSize` connections. */
export function readSlots(poolSize: number, { fallbackSlotShare, writeSlotShare }: OverloadOptions): ReadSlots {
  const reserved = poolSize > 1 ? Math.max(1, Math.round(poolSize * writeSlotShare)) : 0;
  const reads = Math.max(1, poolSize - reserved);
  return { reads, fallback: Math.min(reads, Math.max(1, Math.floor(poolSize * fallbackSlotShare))) };
}
