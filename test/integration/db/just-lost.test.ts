import { expect, test } from "vitest";
import { type Clock, systemClock } from "../../../src/base/index.ts";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { type Metrics, noMetrics } from "../../../src/observability/index.ts";
import { until } from "../../support/base/until.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { readPorts } from "../../support/db/reading-servers.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

test("reads just after a replica has lost connections try another replica first", async () => {
  await using cluster = await startPostgresCluster({ replicas: 2 });
  const [first, second] = cluster.replicas as [PostgresServer, PostgresServer];
  await using front = await startTcpFront(first.port);
  // The clock stops when the connections are lost, so that the result does not depend on how busy the machine is.
  let stoodStillAtMs: number | undefined;
  const clock: Clock = { ...systemClock, monotonic: () => stoodStillAtMs ?? systemClock.monotonic() };
  const failures: string[] = [];
  const metrics: Metrics = {
    ...noMetrics,
    counter: (name) => ({
      add: (_amount, labels) => {
        if (name === "dblb_errors_total") failures.push(String(labels?.["class"]));
      },
    }),
  };
  const replicas = [`127.0.0.1:${front.port}`, second.url];
  await using lb = await createLoadBalancer(
    { ...patientDatabase, primary: cluster.primary.url, replicas, poolSize: 8 },
    { clock, metrics },
  );
  await allUsable(lb);
  const ports = () => readPorts(lb, 8);
  expect(await ports()).toEqual(new Set([first.port, second.port]));

  // Long enough to be observed on a busy machine.
  const slowRead = async () => (await lb.query<{ port: number }>("SELECT inet_server_port() AS port, pg_sleep(3)")).rows[0]?.port;
  const running = Promise.all(Array.from({ length: 8 }, slowRead));
  const sleeping = "SELECT FROM pg_stat_activity WHERE query LIKE '%sleep(3)' AND state = 'active'";
  const countOn = async (server: PostgresServer) => (await cluster.sql(server, sleeping)).length;
  await until("all of them run", async () => (await countOn(first)) + (await countOn(second)) === 8);
  front.refuse(Number.POSITIVE_INFINITY);
  stoodStillAtMs = systemClock.monotonic();
  front.cut();
  expect(new Set(await running)).toEqual(new Set([second.port]));
  expect(failures.length).toBeGreaterThan(1);
  expect(new Set(failures)).toEqual(new Set(["lost"]));
  failures.length = 0;
  expect(await ports()).toEqual(new Set([second.port]));
  expect(failures).toEqual([]);
  front.refuse(0);
  stoodStillAtMs += 249;
  expect(await ports()).toEqual(new Set([second.port]));
  stoodStillAtMs += 1;
  expect(await ports()).toEqual(new Set([first.port, second.port]));
});
