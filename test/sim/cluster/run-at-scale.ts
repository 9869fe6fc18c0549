import { firstGeneration } from "../../../src/storage/records/first-generation.ts";
import { newestRecordFormat } from "../../../src/storage/records/formats.ts";
import { encodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import type { Scene } from "../storage/scene.ts";
import { chooseClusterPlan } from "./cluster-plan.ts";
import { ClusterWorld } from "./cluster-world.ts";
import { runUnderFaults } from "./run-cluster-history.ts";
import { Workload } from "./workload.ts";

export interface ScaleRun {
  readonly seed: number;
  readonly nodes: number;
  readonly repositories: number;
  /** Virtual minutes. */
  readonly minutes: number;
}

/** Shares of all reads, and requests to the store by kind. */
export interface ScaleResult {
  readonly reads: number;
  /** The node knew a generation of the repository, so it needed one GET at most. */
  readonly cacheHitRate: number;
  /** It needed none. */
  readonly leaseHitRate: number;
  readonly storeRequests: Readonly<Record<string, number>>;
  readonly events: Readonly<Record<string, number>>;
}

/**
 * Runs a large cluster under churn, with two reads a second and node, and a hundredth as many pushes. The popularity of repositories follows
 * Zipf's law. Throws if a rule is broken.
 */
export async function runAtScale({ seed, nodes, repositories, minutes }: ScaleRun): Promise<ScaleResult> {
  const random = simRandom(seed);
  const load = { durationMs: minutes * 60_000, readPauseMs: 500 / nodes, deedPauseMs: 50_000 / nodes, weights: { push: 1 } };
  const calm = { failure: 0, delay: 0, timeless: false, gcIntervalMs: undefined, faults: "churn", faultPauseMs: 120_000 } as const;
  const plan = { ...chooseClusterPlan(random, "pushes"), ...load, ...calm, nodes, replicas: 1, maxGrants: 10_000 };
  const world = new ClusterWorld(seed, plan, random, false);
  const { scene } = world;
  try {
    for (let i = 1; i <= repositories; i++) addRepository(scene, i);
    const faults = await world.start();
    const choosePath = () => pathOf(Math.floor((repositories + 1) ** random.float()));
    await runUnderFaults(world, faults, new Workload(world, { choosePath, awareShare: 1 }));
    await world.finish(faults);
  } finally {
    await world.gossip.stop();
  }
  if (scene.ledger.violation !== undefined) throw new Error(scene.ledger.violation);
  const count = (name: string) => scene.coverage.counts.get(name) ?? 0;
  const countsOf = (prefix: RegExp) => Object.fromEntries([...scene.coverage.counts].filter(([name]) => prefix.test(name)).sort());
  const reads = count("read: cold") + count("read: of a known repository");
  return {
    reads,
    cacheHitRate: count("read: of a known repository") / reads,
    leaseHitRate: count("leases: hits") / (count("leases: hits") + count("leases: misses")),
    storeRequests: countsOf(/^store request/),
    events: countsOf(/^(fault|leases|update)/),
  };
}

const pathOf = (i: number) => `group/project-${i}.git`;

function addRepository({ objects, ledger, schedule }: Scene, i: number): void {
  const id = i.toString(16).padStart(32, "0");
  const incarnation = { path: pathOf(i), n: 1, parentDigest: "", repoId: id, poolId: id, objectFormat: "sha1" } as const;
  const transaction = { txid: id, writer: "", writtenAtMs: schedule.nowMs, change: { kind: "create", actor: "" } };
  const { bytes } = encodeGeneration(firstGeneration(incarnation, transaction), newestRecordFormat);
  const key = slotKey(encodeRepositoryPath(incarnation.path), 1);
  objects.set(key, { bytes, lastModifiedMs: schedule.nowMs });
  ledger.created(key, bytes);
}
