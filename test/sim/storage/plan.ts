import type { Random } from "../../../src/base/index.ts";

/** What a client may do. */
export type Deed =
  | "push"
  | "compact"
  | "prune"
  | "merge ref tables"
  | "fork"
  | "remove"
  | "create"
  | "restore"
  | "set HEAD"
  | "set expiry"
  | "expire"
  | "collect"
  | "read";

/** What one history is like. */
export interface Plan {
  readonly theme: string;
  readonly nodes: number;
  readonly clients: number;
  /** Deeds of each client. */
  readonly deeds: number;
  readonly weights: Readonly<Partial<Record<Deed, number>>>;
  readonly paths: readonly string[];
  readonly refs: readonly string[];
  readonly failure: number;
  readonly delay: number;
  /** Chance per step that a node crashes, pauses or restarts, or that time jumps. */
  readonly events: number;
  /**
   * Without time, every grace period has always passed: whatever the collector may do at some time, it may do at once. What the newest
   * generations need must be safe all the same.
   */
  readonly timeless: boolean;
  /** Whether the first repository has seen collections, so that its packs may go as soon as nothing names them. */
  readonly aged: boolean;
  /** Whether requests have the timeouts and retries of a real node. */
  readonly managed: boolean;
  /** Whether some records are written in the format of an older version. */
  readonly hasOldNodes: boolean;
  /** Whether the store loses one marker or tombstone. */
  readonly losesMarker: boolean;
  /** Whether clocks violate what read leases assume. Then a leased read may be stale, and nothing else. */
  readonly breaksClocks?: boolean;
}

/** So long that keys hold only its digest. */
const longPath = `forks/${"long-".repeat(40)}name`;
const shortRefs = ["refs/heads/main", "refs/heads/dev", "refs/tags/v1"];
const themes: Readonly<Record<string, Pick<Plan, "weights" | "paths"> & { readonly refs?: readonly string[] }>> = {
  pushes: { weights: { push: 10, read: 3, "set HEAD": 1 }, paths: ["a"], refs: [...shortRefs, "refs/heads/dev/x"] },
  packs: { weights: { push: 6, compact: 3, collect: 4, read: 1 }, paths: ["a"] },
  prunes: { weights: { push: 8, prune: 4, compact: 2, collect: 1, restore: 1 }, paths: ["a"] },
  forks: { weights: { fork: 6, collect: 6, compact: 4, push: 1, remove: 1 }, paths: ["a", "b", "c", "d"] },
  networks: { weights: { fork: 6, collect: 5, compact: 1, push: 4, remove: 3, read: 1 }, paths: ["a", "b", longPath] },
  lives: { weights: { push: 5, remove: 3, create: 4, restore: 2, expire: 2, "set expiry": 2, collect: 3, read: 2 }, paths: ["a"] },
  everything: {
    weights: {
      ...{ push: 8, compact: 2, prune: 1, "merge ref tables": 1, fork: 2, remove: 1, create: 1, restore: 1, "set HEAD": 1 },
      ...{ "set expiry": 1, expire: 1, collect: 3, read: 2 },
    },
    paths: ["a", "b", "c"],
  },
};
/** Ref names so long that a push of a few fills a stored ref table which later pushes leave alone. */
const hugeRefs = Array.from({ length: 16 }, (_, i) => `refs/heads/${String.fromCharCode(97 + i).repeat(4000)}`);

export const themeNames: readonly string[] = [...Object.keys(themes), "ref tables"];

/** Chooses what a history is like. */
export function choosePlan(random: Random, theme?: string): Plan {
  const names = Object.keys(themes);
  const chosen = theme ?? (random.int(100) === 0 ? "ref tables" : (names[random.int(names.length)] as string));
  const {
    weights,
    paths,
    refs = shortRefs,
  } = themes[chosen] ?? {
    weights: { push: 12, "merge ref tables": 4, collect: 1 } as Plan["weights"],
    paths: ["a"],
    refs: hugeRefs,
  };
  const calm = random.int(5) === 0;
  const hasOldNodes = random.int(8) === 0;
  return {
    theme: chosen,
    nodes: 1 + random.int(3),
    clients: 2 + random.int(4),
    deeds: 2 + random.int(5),
    ...{ paths, refs, hasOldNodes },
    // A record of the older format does not say that it is a restore, so the refs in it could not be explained.
    weights: hasOldNodes ? { ...weights, restore: 0 } : weights,
    failure: calm ? 0 : ([0.01, 0.05, 0.2][random.int(3)] as number),
    delay: [0, 0.05, 0.2][random.int(3)] as number,
    events: calm ? 0 : ([0.002, 0.01, 0.03][random.int(3)] as number),
    timeless: random.int(2) === 0,
    aged: random.int(2) === 0,
    managed: random.int(4) === 0,
    losesMarker: random.int(3) === 0,
  };
}
