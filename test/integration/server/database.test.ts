import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const repository = (relativePath: string) => ({ storageName: "default", relativePath });

async function listed(client: GitalyClient): Promise<string[]> {
  const paths: string[] = [];
  for await (const page of client.cluster.listRepositories({ prefix: "" }))
    paths.push(...page.repositories.map(({ relativePath }) => relativePath));
  return paths;
}

test("listings and creates work while the external primary is down, and the catalog lists the new repositories once it is back", async () => {
  await using database = await startPostgresCluster({ replicas: 1 });
  await using nodes = await ServerFixture.open();
  const env = { GITALY_DATABASE_URL: database.primary.url, GITALY_DATABASE_REPLICAS: database.replicas.map(({ url }) => url).join(",") };
  const writer = await nodes.start("n1", {}, { env });
  await writer.server.whenReady(neverAborted);
  // A node that has just written reads from the primary for a while; this one has not.
  const reader = await nodes.start("n2", { "join-addr": [`http://${writer.server.info.grpc}`] }, { env });
  await reader.server.whenReady(neverAborted);
  await using writing = new GitalyClient({ addresses: `http://${writer.server.info.grpc}` });
  await using reading = new GitalyClient({ addresses: `http://${reader.server.info.grpc}` });
  // Two hops already: neither node redirects the call.
  const here = { metadata: { "gitaly-redirect-hops": "2" } };
  await writing.repository.createRepository({ repository: repository("before.git") }, here);
  await nodes.idle();
  await writer.runTask("catalog_writer");
  await database.caughtUp();
  expect(await listed(reading)).toEqual(["before.git"]);

  const role = (path: string) => fetch(`http://${reader.server.info.http}${path}`);
  expect(await role(`/primary?server=127.0.0.1:${database.primary.port}`)).toMatchObject({ status: 200 });
  expect((await role("/replica")).headers.get("gitaly-node")).toBe(reader.server.info.node);
  expect(await role("/primary?server=127.0.0.1:1")).toMatchObject({ status: 404 });

  const { servers } = await reading.cluster.databaseStatus({});
  expect(servers.map((server) => [server.role, server.inRecovery, Number(server.lagBytes)])).toEqual([
    ["primary", false, Number.NaN],
    ["replica", true, expect.any(Number)],
  ]);

  const check = async () => (await reading.cluster.status({})).checks.find(({ name }) => name === "database");
  expect(await check()).toMatchObject({ ok: true });

  await database.primary.stop();
  await until("/primary responds with 503", async () => (await role("/primary")).status === 503);
  await until("status fails", async () => (await check())?.ok === false);
  expect(await role("/replica?lag=16MB")).toMatchObject({ status: 200 });
  expect(await listed(reading)).toEqual(["before.git"]);
  await writing.repository.createRepository({ repository: repository("meanwhile.git") }, here);
  expect(await reading.repository.repositoryExists({ repository: repository("meanwhile.git") })).toEqual({ exists: true });

  await database.primary.start();
  await until("meanwhile.git is listed", async () => (await listed(reading)).includes("meanwhile.git"));

  await until("status is ok again", async () => (await check())?.ok === true);
  for (const replica of database.replicas) await database.sql(replica, "SELECT pg_promote()");
  await until("status names the replica", async () => /is a primary and configured as the replica/.test((await check())?.message ?? ""));
  expect(await check()).toMatchObject({ ok: false });
});
