import { expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { type RestartLog, runRestartClient } from "../support/restart-clients.ts";
import { ScratchCluster } from "../support/scratch-cluster.ts";

const nodes = 5;
const clients = 50;
const repositories = 10;
// GITALY_STORM_SECONDS=120 lets the restarts go on for two minutes.
const durationMs = Number(process.env["GITALY_STORM_SECONDS"] ?? 30) * 1000;

test("while five nodes restart one after the other, no call of 50 clients fails and no push is lost", async () => {
  await using cluster = new ScratchCluster();
  for (let i = 1; i <= nodes; i++) await cluster.start(`n${i}`);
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
  const endMs = performance.now() + durationMs;
  let restarts = 0;
  const isOver = () => performance.now() > endMs && restarts >= nodes;
  const running = Array.from({ length: clients }, (_, number) =>
    // Each knows two nodes. Both restart during the run.
    runRestartClient(
      {
        number,
        addresses: [number, number + 1].map((i) => addresses[i % nodes] as string),
        relativePath: pathOf(number),
        maxPauseMs: 4000,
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
  expect(Math.min(...Object.values(log.counts))).toBeGreaterThan(clients);
}, 600_000);
