import { beforeAll, expect, test, vi } from "vitest";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { allUsable, patientDatabase } from "../../support/db/patient-database.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

let cluster: PostgresCluster;
let logical: PostgresServer;

// Only the heartbeat is replicated, so that the replica's counter moves only if a statement writes there.
const schema = `
  CREATE TABLE heartbeat (n int);
  CREATE SCHEMA app;
  CREATE TABLE app.counter AS SELECT 0 AS n;
  CREATE FUNCTION app.count_up() RETURNS int LANGUAGE sql AS 'UPDATE app.counter SET n = n + 1 RETURNING n';
  CREATE VIEW app.counting AS SELECT app.count_up() AS n;`;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 0, others: 1 });
  [logical] = cluster.others as [PostgresServer];
  const { primary } = cluster;
  for (const server of [primary, logical]) await cluster.sql(server, schema);
  await cluster.sql(primary, "CREATE PUBLICATION p FOR TABLE heartbeat");
  const connection = `host=127.0.0.1 port=${primary.port} user=postgres dbname=postgres`;
  await cluster.sql(logical, `CREATE SUBSCRIPTION s CONNECTION '${connection}' PUBLICATION p`);
  await cluster.sql(primary, "INSERT INTO heartbeat VALUES (1)");
  return async () => await cluster[Symbol.asyncDispose]();
}, 60_000);

const withOptions = ({ url }: PostgresServer, options: string) => `${url}?options=${encodeURIComponent(options)}`;

test.each(["-c search_path=app", "-c search_path=app -c default_transaction_read_only=off"])(
  "a logical replica refuses a write hidden in a SELECT when its URL has the options %s",
  async (options) => {
    await using lb = await createLoadBalancer({
      ...patientDatabase,
      primary: withOptions(cluster.primary, options),
      replicas: [withOptions(logical, options)],
    });
    await allUsable(lb);
    const counted = async (server: PostgresServer) => (await cluster.sql(server, "SELECT n FROM app.counter"))[0]?.["n"];
    const next = Number(await counted(cluster.primary)) + 1;

    const { rows } = await lb.query("SELECT inet_server_port()::int AS port, current_setting('search_path') AS path");
    expect(rows).toEqual([{ port: logical.port, path: "app" }]);
    expect((await lb.query("SELECT n FROM counting")).rows).toEqual([{ n: next }]);
    expect(await counted(cluster.primary)).toBe(next);
    expect(await counted(logical)).toBe(0);
  },
);

test("replicas refuse writes when PGOPTIONS is set, and keep its settings", async () => {
  vi.stubEnv("PGOPTIONS", "-c search_path=app");
  try {
    await using lb = await createLoadBalancer({ ...patientDatabase, primary: cluster.primary.url, replicas: [logical.url] });
    await allUsable(lb);
    const { rows } = await lb.query("SELECT current_setting('search_path') AS path, current_setting('transaction_read_only') AS ro");
    expect(rows).toEqual([{ path: "app", ro: "on" }]);
  } finally {
    vi.unstubAllEnvs();
  }
});
