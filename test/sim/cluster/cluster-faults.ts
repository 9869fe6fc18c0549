import { churnFaults, cutFaults, type Fault, faultsWithoutJumps, pauseFaults, plainFaults } from "../faults.ts";
import type { ClusterWorld } from "./cluster-world.ts";

/** Stops a node as its operator does, and starts it again. */
function drainOf(cluster: ClusterWorld): Fault {
  return async function drain(world) {
    const [slot] = world.take(1);
    if (!slot) return;
    const { membership, leases, process } = cluster.nodeOf(slot.node);
    process.clock.whenRunning(() => {
      membership.setState("draining");
      void leases.release();
    });
    await world.pause(3000, 1000);
    await world.cluster.leaving(slot.node);
    await world.cluster.crash(slot.node);
    await world.pause(10_000);
    await world.fill(slot, "same");
  };
}

/** Suspends a machine. If its wall clock stands still like the monotonic one, that breaks its lease. */
function suspension(stopsWallClock: boolean): Fault {
  return async function suspend(world) {
    const [slot] = world.take(1);
    if (!slot) return;
    const { cluster } = world;
    const { node } = slot;
    cluster.hold(node);
    // A suspended machine receives nothing, so no recall waits for it.
    const others = world.slots.map((other) => other.node.host).filter((host) => host !== node.host);
    for (const host of others) cluster.network.cutOneWay(host, node.host);
    const wake = cluster.network.clockOf(node.host).suspend(stopsWallClock);
    await world.pause(12_000, 5000);
    wake();
    await world.pause(2000, 2000);
    for (const host of others) cluster.network.mend(host, node.host);
    cluster.release(node);
    slot.busy = false;
  };
}

/** Moves a wall clock by up to five minutes. */
const clockStep: Fault = async (world) => {
  for (const { host } of world.pick(1))
    world.cluster.network.clockOf(host).setFaults({ wallOffsetMs: (world.random.float() - 0.5) * 600_000 });
};

/** The faults of a history. One that is listed twice is twice as frequent. */
export function faultsOf(cluster: ClusterWorld): readonly Fault[] {
  const { faults, breaksClocks = false } = cluster.plan;
  const churn = [...churnFaults.filter((fault) => plainFaults.includes(fault)), drainOf(cluster)];
  const suspensions = [suspension(breaksClocks), suspension(breaksClocks)];
  if (faults === "churn") return churn;
  return faults === "leases"
    ? [...cutFaults, ...cutFaults, ...pauseFaults, ...suspensions, drainOf(cluster)]
    : [...faultsWithoutJumps, ...churn, clockStep];
}
