import { expect, test } from "vitest";
import { SimClock } from "../../support/base/sim-clock.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { nodeOf } from "../../support/server/step-node.ts";

/** The database takes whole milliseconds only, which is what the system's clock gives. */
class WholeMsClock extends SimClock {
  override now(): number {
    return Math.floor(super.now());
  }
}

/** Advances a node that has started, and names the periodic tasks that have not succeeded in that time. */
async function notRunWithin(ms: number, node: ServerNode, clock: SimClock): Promise<string[]> {
  await node.idle();
  const startedMs = clock.now();
  await node.advance(ms);
  const { periodic } = nodeOf(node.server).tasks;
  expect(periodic.filter(({ failure }) => failure).map(({ name, failure }) => `${name}: ${failure?.message}`)).toEqual([]);
  return periodic.flatMap(({ name, lastSuccessMs = 0 }) => (lastSuccessMs > startedMs ? [] : name)).sort();
}

test("the periodic tasks of a node in a cluster run by themselves", async () => {
  await using database = await startPostgresCluster({ replicas: 0 });
  await using nodes = await ServerFixture.open();
  const clock = new WholeMsClock();
  const env = { GITALY_DATABASE_URL: database.primary.url, GITALY_STORAGE_GC_INTERVAL: "1m" };
  const node = await nodes.start("a", {}, { clock, env });
  // These wait for an event, are done after the start, or run once an hour or a day.
  expect(await notRunWithin(90_000, node, clock)).toEqual([
    "address_record",
    "cache_oversize",
    "database_start",
    "gained_repositories",
    "stale_uploads",
    "store_access_check",
  ]);
});

test("the periodic tasks of a standalone node run by themselves", async () => {
  await using nodes = await ServerFixture.open();
  const clock = new SimClock();
  const node = await nodes.start("a", {}, { clock, toml: `[[storage]]\nname = "default"\npath = "${nodes.root}"\n` });
  // The sweep runs once an hour.
  expect(await notRunWithin(90_000, node, clock)).toEqual(["storage_sweep"]);
});
