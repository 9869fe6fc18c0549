import { expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { type RestartLog, runRestartClient } from "../support/client/restart-clients.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";

const nodes = 5;
const clients = 50;
const maxPauseMs = 4000;
const minRestarts = 15;
const repositories = 10;

test(`while ${nodes} nodes restart one after the other, no call of ${clients} clients fails and no push is lost`, async () => {
  await using cluster = new ScratchCluster();
  for (let i = 1; i <= nodes; i++) await cluster.start(`n${i}`, await reserveListeners());
  await cluster.settled();
  const addresses = cluster.nodes.map(({ facts }) => facts.grpc);
  const pathOf = (i: number) => `group/project-${i % repositories}.git`;
  {
    await using client = new GitalyClient({ addresses });
    for (let i = 0; i < repositories; i++) {
      await client.repository.createRepository({ repository: { storageName: "default", relativePath: pathOf(i) } });
    }
  }
  const log: RestartLog = { troubles: [], counts: { push: 0, clone: 0, read: 0 } };
  let restarts = 0;
  const fewestCalls = () => Math.min(...Object.values(log.counts));
  // On a slow machine, the restarts go on until the clients have made enough calls of each kind.
  const isOver = () => restarts >= minRestarts && (fewestCalls() > clients || restarts >= 4 * minRestarts);
  const running = Array.from({ length: clients }, (_, number) =>
    // Each knows two nodes. Both restart during the run.
    runRestartClient(
      {
        number,
        addresses: [number, number + 1].map((i) => addresses[i % nodes] as string),
        relativePath: pathOf(number),
        maxPauseMs,
      },
      log,
      isOver,
    ),
  );
  while (!isOver()) {
    await cluster.restart(restarts % nodes);
    restarts++;
  }
  await Promise.all(running);
  expect(log.troubles).toEqual([]);
  expect(fewestCalls()).toBeGreaterThan(clients);
}, 600_000);
