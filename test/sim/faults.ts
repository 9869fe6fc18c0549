import { soundNetwork, type Traffic } from "../support/gossip/sim-network.ts";
import { soundTime } from "../support/gossip/sim-process.ts";
import type { SimNode } from "./sim-node.ts";
import { type Return, seedName, type World } from "./world.ts";

/** A kind of fault, which starts, lasts for some time and reverts itself. */
export type Fault = (world: World) => Promise<void>;

/** Runs `fault` on nodes, which the checkers ignore until it ends. */
async function holding(world: World, nodes: readonly SimNode[], fault: () => Promise<void>): Promise<void> {
  for (const node of nodes) world.cluster.hold(node);
  try {
    await fault();
  } finally {
    for (const node of nodes) world.cluster.release(node);
  }
}

const oneOf = <T>(world: World, values: readonly T[]): T => values[world.random.int(values.length)] as T;
const traffics: readonly Traffic[] = ["all", "packets", "streams"];
const returns: readonly Return[] = ["same", "same", "moved", "renamed"];

/** Longest delay of a datagram in {@link weather}. */
export const maxSpikeMs = 2000;

/** Loses up to 30 % of all datagrams, duplicates, delays and reorders others. The checkers stay active during this fault. */
const weather: Fault = async (world) => {
  const { cluster, random } = world;
  Object.assign(cluster.network.faults, {
    loss: random.float() * 0.3,
    duplication: random.float() * 0.2,
    maxDelayMs: 1 + random.float() * 80,
    spikes: random.float() * 0.02,
    spikeMs: maxSpikeMs,
  });
  await world.pause(60_000);
  Object.assign(cluster.network.faults, soundNetwork);
};

/** Blocks packets between two nodes, in one or both directions. */
const cut: Fault = async (world) => {
  const { network } = world.cluster;
  const [a, b] = world.pick(2);
  if (!a || !b) return;
  await holding(world, [a, b], async () => {
    if (world.random.int(2) === 0) network.cut(a.host, b.host, oneOf(world, traffics));
    else network.cutOneWay(a.host, b.host, oneOf(world, traffics));
    await world.pause(120_000);
    network.mend(a.host, b.host);
  });
};

/** Blocks all packets from or to one node. */
const deaf: Fault = async (world) => {
  const { network } = world.cluster;
  const [node] = world.pick(1);
  if (!node) return;
  await holding(world, [node], async () => {
    const others = world.slots.map((slot) => slot.node.host).filter((host) => host !== node.host);
    const inward = world.random.int(2) === 0;
    const traffic = oneOf(world, traffics);
    for (const host of others) network.cutOneWay(inward ? host : node.host, inward ? node.host : host, traffic);
    await world.pause(90_000);
    for (const host of others) network.mend(host, node.host);
  });
};

/** Partitions the cluster, sometimes for longer than dead nodes are remembered. */
const partition: Fault = async (world) => {
  const { cluster, random, slots } = world;
  const hosts = slots.filter(() => random.int(2) === 0).map(({ node }) => node.host);
  cluster.holdAll(1);
  cluster.network.partition(hosts);
  await world.pause(150_000);
  cluster.network.joinGroups();
  cluster.holdAll(-1);
};

/** Pauses some processes. */
const pause: Fault = async (world) => {
  const { network } = world.cluster;
  const nodes = world.pick(world.share);
  await holding(world, nodes, async () => {
    for (const { host } of nodes) network.pause(host);
    await world.pause(60_000);
    for (const { host } of nodes) network.resume(host);
  });
};

/** Pauses a process repeatedly for short times. */
const stalls: Fault = async (world) => {
  const { network } = world.cluster;
  const [node] = world.pick(1);
  if (!node) return;
  await holding(world, [node], async () => {
    for (let i = 0; i < 10 && world.open && node.running; i++) {
      network.pause(node.host);
      await world.pause(oneOf(world, [400, 900, 2500, 7000]));
      network.resume(node.host);
      await world.pause(10_000);
    }
  });
};

/** Moves the wall clock by up to a day, which must have no effect. */
const clockJump: Fault = async (world) => {
  for (const { host } of world.pick(world.share)) {
    world.cluster.network.clockOf(host).setFaults({ wallOffsetMs: (world.random.float() - 0.5) * 2 * 86_400_000 });
  }
};

/** Makes clocks up to 5 % too fast or too slow, and timers up to 200 ms late. */
const clockDrift: Fault = async (world) => {
  const { network } = world.cluster;
  const hosts = world.pick(world.share).map(({ host }) => host);
  for (const host of hosts) {
    network.clockOf(host).setFaults({ rate: 0.95 + world.random.float() * 0.1, maxLateMs: world.random.float() * 200 });
  }
  await world.pause(120_000);
  for (const host of hosts) network.clockOf(host).setFaults(soundTime);
};

/** Crashes processes or machines and restarts them unchanged, at another address or with another name. */
const crash: Fault = async (world) => {
  await Promise.all(
    world.take(world.share).map(async (slot) => {
      await world.cluster.crash(slot.node, world.random.int(2) === 0);
      await world.pause(60_000);
      await world.fill(slot, oneOf(world, returns));
    }),
  );
};

/** Crashes a process and restarts it at once, before another member notices. */
const quickRestart: Fault = async (world) => {
  const [slot] = world.take(1);
  if (!slot) return;
  await world.cluster.crash(slot.node);
  await world.pause(2000);
  await world.fill(slot, oneOf(world, returns));
};

/** A member leaves and rejoins, as the same instance or as a new one. */
const leave: Fault = async (world) => {
  const [slot] = world.take(1);
  if (!slot) return;
  const { node } = slot;
  await world.cluster.leaving(node);
  await world.pause(60_000);
  if (!node.running || world.random.int(2) === 0) return world.fill(slot, oneOf(world, returns));
  slot.busy = false;
  await world.join(node, seedName);
};

/** Kills a member while it leaves, and starts a new one with its name at once. */
const killedInLeave: Fault = async (world) => {
  const [slot] = world.take(1);
  if (!slot) return;
  const leaving = world.cluster.leaving(slot.node);
  await world.pause(600);
  await world.cluster.crash(slot.node);
  await leaving;
  await world.fill(slot, oneOf(world, returns));
};

/** Members change their metadata, several times in a row. */
const metaUpdates: Fault = async (world) => {
  for (let i = 0; i < 5 && world.open; i++) {
    for (const node of world.pick(world.share)) {
      world.cluster.setMeta(
        node,
        Uint8Array.from({ length: world.random.int(64) }, () => world.random.int(256)),
      );
    }
    await world.pause(3000);
  }
};

/** Members send user messages. */
const userMessages: Fault = async (world) => {
  for (const node of world.pick(world.share)) for (let i = 0; i < 10; i++) node.member.broadcast(new Uint8Array(world.random.int(512)));
};

/** Restarts all members within a few seconds. */
const massRestart: Fault = async (world) => {
  await Promise.all(
    world.take(world.slots.length).map(async (slot) => {
      await world.pause(5000);
      await world.cluster.crash(slot.node);
      await world.pause(10_000);
      await world.fill(slot, "same");
    }),
  );
};

/** The faults of a mixed run. A fault that is listed twice is twice as frequent. */
export const allFaults: readonly Fault[] = [
  weather,
  weather,
  cut,
  cut,
  deaf,
  partition,
  pause,
  pause,
  stalls,
  clockJump,
  clockDrift,
  clockDrift,
  crash,
  crash,
  quickRestart,
  leave,
  leave,
  killedInLeave,
  metaUpdates,
  metaUpdates,
  userMessages,
  massRestart,
];

/** Faults that leave the members' metadata as it is. */
export const plainFaults: readonly Fault[] = allFaults.filter((fault) => fault !== metaUpdates && fault !== userMessages);

/** Faults that affect all members at the same time. */
export const wholeClusterFaults: readonly Fault[] = [partition, massRestart];

/** Faults that only start and stop members. */
export const churnFaults: readonly Fault[] = [crash, quickRestart, leave, killedInLeave, metaUpdates];
/** Faults that keep the wall clocks within minutes of each other, as hook delivery assumes. */
export const faultsWithoutJumps: readonly Fault[] = plainFaults.filter((fault) => fault !== clockJump);
export const pauseFaults: readonly Fault[] = [pause, stalls];
export const clockFaults: readonly Fault[] = [clockJump, clockDrift];
export const cutFaults: readonly Fault[] = [cut, deaf];
export const crashFaults: readonly Fault[] = [crash, quickRestart, massRestart];
