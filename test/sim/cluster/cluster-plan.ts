import type { Random } from "../../../src/base/index.ts";
import type { Plan } from "../storage/plan.ts";

/** What one history of a cluster is like. */
export interface ClusterPlan extends Plan {
  readonly replicas: number;
  /** Virtual time with clients and faults. */
  readonly durationMs: number;
  /** Mean pauses between the starts of two reads, two other operations, and two faults. */
  readonly readPauseMs: number;
  readonly deedPauseMs: number;
  readonly faultPauseMs: number;
  /** Which faults there are besides those of the store. */
  readonly faults: "all" | "leases" | "churn" | "departures";
  /** Whether clients disconnect. That makes a node read the outbox, which would hide a late takeover. */
  readonly disconnects: boolean;
  /** The share of processes that run the release before read leases. */
  readonly oldShare: number;
  /** How many repositories a node serves under its lease. */
  readonly maxGrants: number;
  /** Undefined if no garbage is collected. */
  readonly gcIntervalMs: number | undefined;
}

const busy = { push: 12, read: 3, "set HEAD": 1 };
const themes: Readonly<Record<string, Partial<ClusterPlan>>> = {
  pushes: {},
  leases: { faults: "leases", faultPauseMs: 4000 },
  evictions: { faults: "leases", maxGrants: 1, paths: ["a", "b"], replicas: 3, deedPauseMs: 150, delay: 0.2, faultPauseMs: 20_000 },
  "broken clocks": { faults: "leases", breaksClocks: true, faultPauseMs: 4000 },
  upgrades: { oldShare: 0.3, faults: "churn", faultPauseMs: 5000 },
  // Nothing else fails, so that notifications have a deadline.
  departures: {
    faults: "departures",
    disconnects: false,
    faultPauseMs: 1500,
    failure: 0,
    delay: 0,
    readPauseMs: 1000,
    deedPauseMs: 700,
    gcIntervalMs: undefined,
  },
  everything: {
    paths: ["a", "b", "c"],
    weights: { ...busy, prune: 1, fork: 2, remove: 1, create: 2, restore: 1, "set expiry": 1, collect: 1 },
  },
};

export const clusterThemes: readonly string[] = Object.keys(themes);

/** Chooses what a history is like. */
export function chooseClusterPlan(random: Random, theme?: string): ClusterPlan {
  const oneOf = <T>(values: readonly T[]) => values[random.int(values.length)] as T;
  const chosen = theme ?? oneOf(clusterThemes);
  return {
    theme: chosen,
    ...{ nodes: 3 + random.int(3), replicas: 1 + random.int(3), paths: ["a"], weights: busy },
    refs: ["refs/heads/main", "refs/heads/dev", "refs/tags/v1"],
    ...{ durationMs: 40_000, readPauseMs: 50, deedPauseMs: oneOf([300, 1000, 3000]), faultPauseMs: 8000, faults: "all" },
    ...{ failure: oneOf([0, 0.01, 0.05]), delay: oneOf([0, 0.02, 0.1]), timeless: random.int(2) === 0, gcIntervalMs: 15_000 },
    ...{ disconnects: true, oldShare: 0, maxGrants: 100, managed: true },
    // These steer only the simulator of the storage alone.
    ...{ clients: 0, deeds: 0, events: 0, aged: false, hasOldNodes: false, losesMarker: false },
    ...themes[chosen],
  };
}
