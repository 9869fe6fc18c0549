import type { GitalyServer } from "../../../src/server/gitaly-server.ts";
import { RunningNode } from "../../../src/server/running-node.ts";
import type { SimClock } from "../base/sim-clock.ts";
import { until } from "../base/until.ts";
import { type RunningWork, runningIn } from "../tasks/step-tasks.ts";

/** As long as a pause of `until`, so that virtual time passes no faster than real time. */
const stepMs = 20;

/** The work that any of `servers` has in progress. Servers that are added later count too. */
export function workOn(servers: readonly GitalyServer[]): RunningWork {
  return () => servers.flatMap((server) => workOf(nodeOf(server)).map((work) => `${server.info.node}: ${work}`));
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

export function nodeOf(server: GitalyServer): RunningNode {
  if (server instanceof RunningNode) return server;
  throw new Error("only a node with one process can be stepped");
}

function workOf(node: RunningNode): readonly string[] {
  return [
    ...(node.isStarting ? [`its start, which waits for ${node.waitingFor()}`] : []),
    ...(node.runningRequests > 0 ? [`${node.runningRequests} requests`] : []),
    ...runningIn(node.tasks),
  ];
}
