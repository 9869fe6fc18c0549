import { neverAborted } from "../../../src/base/index.ts";
import { churnFaults, cutFaults, type Fault, faultsWithoutJumps, pauseFaults, plainFaults } from "../faults.ts";
import type { ClusterWorld } from "./cluster-world.ts";

/** Stops a node as its operator does, and starts it again. */
function drainOf(cluster: ClusterWorld): Fault {
  return async function drain(world) {
    const [slot] = world.take(1);
    if (!slot) return;
    const node = cluster.nodeOf(slot.node);
    node.process.clock.whenRunning(() => node.drain());
    await world.pause(3000, 1000);
    await world.cluster.leaving(slot.node);
    await world.cluster.crash(slot.node);
    await world.pause(10_000);
    await world.fill(slot, "same");
  };
}

const deliveryDeadlineMs = 15_000;

/** Nodes go for good, one event at a time. The hooks must be notified of their pushes in time. */
function departureOf(whole: ClusterWorld): Fault {
  const { log, receiver, scene } = whole;
  let isRunning = false;
  return async function departure(world) {
    if (isRunning) return;
    isRunning = true;
    const { cluster, random } = world;
    const kind = (["one is killed", "one is drained", "all are replaced"] as const)[random.int(3)];
    scene.coverage.add(`departure: ${kind}`);
    const slots = world.take(kind === "all are replaced" ? world.slots.length : 1);
    const nodes = slots.map(({ node }) => node);
    for (const node of kind === "one is drained" ? nodes : []) {
      // It leaves failed deliveries behind.
      receiver.refused.add(node.name);
      await cluster.clock.sleep(2000, neverAborted);
      whole.nodeOf(node).drain();
      await cluster.clock.sleep(1000, neverAborted);
      await cluster.leaving(node);
    }
    await Promise.all(nodes.map((node) => cluster.crash(node)));
    // The new nodes have never heard of the old ones.
    if (kind === "all are replaced") for (const slot of slots) await world.fill(slot, "renamed");
    await cluster.clock.sleep(deliveryDeadlineMs, neverAborted);
    log.checkNotified(
      `within ${deliveryDeadlineMs} ms after ${kind}`,
      nodes.map(({ name }) => name),
    );
    for (const slot of slots) if (!slot.node.running) await world.fill(slot, "renamed");
    isRunning = false;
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
  if (faults === "departures") return [departureOf(cluster)];
  const churn = [...churnFaults.filter((fault) => plainFaults.includes(fault)), drainOf(cluster)];
  const suspensions = [suspension(breaksClocks), suspension(breaksClocks)];
  if (faults === "churn") return churn;
  return faults === "leases"
    ? [...cutFaults, ...cutFaults, ...pauseFaults, ...suspensions, drainOf(cluster)]
    : [...faultsWithoutJumps, ...churn, clockStep];
}
