import { simRandom } from "../../support/base/sim-random.ts";
import { type Fault, wholeClusterFaults } from "../faults.ts";
import { textOf } from "../job.ts";
import type { Scene } from "../storage/scene.ts";
import type { World } from "../world.ts";
import { faultsOf } from "./cluster-faults.ts";
import { chooseClusterPlan } from "./cluster-plan.ts";
import { ClusterWorld } from "./cluster-world.ts";
import { Workload } from "./workload.ts";

/** Plays one history of a whole cluster. The scene's ledger has the first broken rule. */
export async function playCluster(seed: number, theme: string | undefined, traced: boolean): Promise<Scene> {
  const random = simRandom(seed);
  const world = new ClusterWorld(seed, chooseClusterPlan(random, theme), random, traced);
  const { plan, scene, gossip } = world;
  scene.coverage.add(`theme ${plan.theme}`);
  try {
    const faults = await world.start();
    for (const [at, path] of plan.paths.slice(0, 2).entries()) await gossip.clock.until(create(world, at, path));
    const choosePath = () => plan.paths[random.int(plan.paths.length)] as string;
    await runUnderFaults(world, faults, new Workload(world, { choosePath, awareShare: 0.5 }));
    if (scene.ledger.violation === undefined) await world.finish(faults);
  } catch (error) {
    scene.ledger.break(textOf(error));
  } finally {
    await gossip.stop();
  }
  for (const chain of scene.ledger.chains.values()) {
    for (const { generation } of chain) scene.coverage.add(`generation: ${generation.change?.kind}`);
  }
  return scene;
}

async function create({ nodes, scene }: ClusterWorld, at: number, path: string): Promise<void> {
  const node = nodes[at];
  await node?.client.change("create", [], new Map(), (actor) =>
    node.storage.create(path, { objectFormat: "sha1", head: "refs/heads/main", actor }, scene.signal),
  );
}

/** Starts random faults for the plan's duration, or until a rule is broken. Then stops the workload. */
export async function runUnderFaults(world: ClusterWorld, faults: World, workload: Workload): Promise<void> {
  using _workload = workload;
  const { plan, scene, gossip, random } = world;
  const kinds = faultsOf(world);
  Object.assign(scene.faults, { failure: plan.failure, delay: plan.delay, silence: plan.failure > 0 });
  const endMs = gossip.clock.monotonic() + plan.durationMs;
  while (gossip.clock.monotonic() < endMs && scene.ledger.violation === undefined) {
    await gossip.run(Math.min(random.float() * 2 * plan.faultPauseMs, endMs - gossip.clock.monotonic() + 1));
    const fault = kinds[random.int(kinds.length)] as Fault;
    if (wholeClusterFaults.includes(fault) && random.int(2) === 0) continue;
    scene.coverage.add(`fault: ${fault.name}`);
    scene.trace(() => `fault: ${fault.name}`);
    faults.begin(fault);
  }
}
