import { simRandom } from "../support/base/sim-random.ts";
import { soundNetwork } from "../support/gossip/sim-network.ts";
import { bounds } from "./bounds.ts";
import { maxSpikeMs } from "./faults.ts";
import { formCluster } from "./form-cluster.ts";
import { type Scenario, scenarios } from "./scenarios.ts";
import { SimCluster } from "./sim-cluster.ts";
import { World } from "./world.ts";

export interface ScenarioRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly nodes: number;
  /** Virtual length of the run. The last phase ends within it; the quiet time after that phase may exceed it. */
  readonly minutes: number;
}

/** Real time: elapsed, and CPU time of this process. */
interface Spent {
  readonly wallMs: number;
  readonly cpuMs: number;
}

export interface ScenarioResult {
  /** Hash of all events and packets, equal for two runs with the same seed. */
  readonly digest: string;
  readonly virtualMs: number;
  /** Longest time of all phases from the end of the faults until every view was right. */
  readonly convergedMs: number;
  readonly phases: number;
  /** Number of times that a view declared a running member dead, with or without a fault. */
  readonly deaths: number;
  /** Number of these deaths without a recent fault. */
  readonly unprovokedDeaths: number;
  /** Real time until the cluster was formed, and after that. */
  readonly forming: Spent;
  readonly running: Spent;
}

export interface RunHooks {
  /** Called after the quiet time of each phase with the virtual time. */
  readonly onPhaseEnd?: (virtualMs: number) => void;
}

/** Size from which {@link formCluster} replaces simulated joins, which smaller runs test sufficiently. */
const quickFormingNodes = 100;

/** Returns the command that replays a run. */
export function commandOf({ scenario, seed, nodes, minutes }: ScenarioRun): string {
  return `npm run sim -- --scenario ${scenario} --seed ${seed} --nodes ${nodes} --minutes ${minutes}`;
}

/** Runs one scenario. If a checker or a bound fails, throws an error with the command that replays the run. */
export async function runScenario(run: ScenarioRun, hooks: RunHooks = {}): Promise<ScenarioResult> {
  const cluster = new SimCluster(run.seed, { records: false });
  try {
    return await runIn(cluster, run, hooks);
  } catch (error) {
    throw new Error(`scenario ${run.scenario} failed; replay it with: ${commandOf(run)}`, { cause: error });
  } finally {
    await cluster.stop();
  }
}

async function runIn(cluster: SimCluster, run: ScenarioRun, hooks: RunHooks): Promise<ScenarioResult> {
  const forming = stopwatch();
  const nodes = run.nodes < quickFormingNodes ? await cluster.startJoined(run.nodes) : await formCluster(cluster, run.nodes);
  await converge(cluster);
  // All members make their first push/pull within a minute. These exchanges count as part of forming the cluster.
  if (run.scenario === "calm") await cluster.run(60_000);
  const formed = forming();
  const running = stopwatch();
  const world = new World(cluster, simRandom(run.seed + 0x5eed), nodes);
  const endMs = cluster.clock.monotonic() + run.minutes * 60_000;
  const { phase, phaseMs } = scenarios[run.scenario];
  let convergedMs = 0;
  let phases = 0;
  for (let leftMs = endMs - cluster.clock.monotonic(); leftMs > 0; leftMs = endMs - cluster.clock.monotonic()) {
    await phase(world, Math.min(leftMs, phaseMs * (0.5 + world.random.float() / 2)));
    phases++;
    await world.endFaults();
    Object.assign(cluster.network.faults, soundNetwork);
    // Packets that were delayed by the faults are still on their way.
    await cluster.run(maxSpikeMs);
    if (run.scenario === "calm") continue;
    convergedMs = Math.max(convergedMs, await converge(cluster));
    // A probe that started during the faults may still fail and cause a suspicion, which is refuted.
    await cluster.run(bounds.longestProbeMs);
    await converge(cluster);
    await stayConverged(cluster);
    hooks.onPhaseEnd?.(cluster.clock.monotonic());
  }
  return {
    digest: cluster.trace.digest,
    virtualMs: Math.round(cluster.clock.monotonic()),
    convergedMs: Math.round(convergedMs),
    phases,
    deaths: cluster.falseDeaths.count,
    unprovokedDeaths: cluster.falseDeaths.unprovoked,
    forming: formed,
    running: running(),
  };
}

function stopwatch(): () => Spent {
  const startedMs = performance.now();
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    return { wallMs: Math.round(performance.now() - startedMs), cpuMs: Math.round((user + system) / 1000) };
  };
}

function converge(cluster: SimCluster): Promise<number> {
  return cluster.runUntil("every view is right", () => cluster.isConverged(), bounds.convergenceMs(cluster.nodes.size), 500);
}

/** Checks that the views stay right. */
async function stayConverged(cluster: SimCluster): Promise<void> {
  for (let passedMs = 0; passedMs < bounds.steadyMs; passedMs += 1000) {
    await cluster.run(1000);
    if (!cluster.isConverged()) throw new Error(`views diverged again\n${cluster.describe()}`);
  }
}
