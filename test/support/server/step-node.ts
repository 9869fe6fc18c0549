import type { Clock } from "../../../src/base/index.ts";
import type { GitalyServer } from "../../../src/server/gitaly-server.ts";
import { RunningNode } from "../../../src/server/running-node.ts";
import { settle } from "../base/settle.ts";
import { SimClock } from "../base/sim-clock.ts";
import { until } from "../base/until.ts";

/** As long as a pause of `until`, so that virtual time passes no faster than real time. */
const stepMs = 20;

/** Resolves when no node of `servers` has work in progress. A failure names the work that did not end. */
export async function whenIdle(servers: readonly GitalyServer[]): Promise<void> {
  const running = () => servers.flatMap((server) => workOf(nodeOf(server)).map((work) => `${server.info.node}: ${work}`));
  // One task often starts the next only in a promise reaction.
  const isIdle = () => settle().then(() => running().length === 0);
  await until("the nodes are idle", isIdle, undefined, running);
}

/** Runs a node's periodic task once, and waits for the work that it starts. */
export async function runTask(server: GitalyServer, name: string): Promise<void> {
  const { tasks } = nodeOf(server);
  const find = () => tasks.periodic.find((task) => task.name === name);
  const names = () => tasks.periodic.map((task) => task.name);
  // Some tasks start only when the database is open.
  await until(`the node has the task ${name}`, () => find() !== undefined, undefined, names);
  await find()?.runOnce();
  await whenIdle([server]);
}

/** Advances virtual time by `ms`. Time stands still while a node works, so no deadline passes because the machine is busy. */
export async function advance(clock: Clock | undefined, ms: number, servers: readonly GitalyServer[]): Promise<void> {
  if (!(clock instanceof SimClock)) throw new Error("only a node on a SimClock can be advanced");
  const endMs = clock.monotonic() + ms;
  await whenIdle(servers);
  while (clock.monotonic() < endMs) {
    await clock.advance(Math.min(clock.nextDueMs ?? endMs, endMs) - clock.monotonic());
    await whenIdle(servers);
  }
}

/** Awaits work that waits both for the platform and for virtual time, such as a node's shutdown. */
export async function whileTimePasses<T>(clocks: Iterable<SimClock>, work: Promise<T>): Promise<T> {
  let hasEnded = false;
  const end = () => {
    hasEnded = true;
  };
  work.then(end, end);
  const step = async () => {
    for (const clock of clocks) await clock.advance(stepMs);
    return hasEnded;
  };
  if ([...clocks].length > 0) await until("the work has ended", step);
  return await work;
}

function nodeOf(server: GitalyServer): RunningNode {
  if (server instanceof RunningNode) return server;
  throw new Error("only a node with one process can be stepped");
}

function workOf(node: RunningNode): readonly string[] {
  return [
    ...(node.isStarting ? [`its start, which waits for ${node.waitingFor()}`] : []),
    ...(node.runningRequests > 0 ? [`${node.runningRequests} requests`] : []),
    ...node.tasks.all.filter(({ isRunning }) => isRunning).map(({ name }) => name),
  ];
}
