import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { beforeAll, expect, test } from "vitest";
import { createLoadBalancer } from "../../../src/db/index.ts";
import { allUsable, patientDatabase, patientSticking } from "../../support/db/patient-database.ts";
import { type PostgresCluster, startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { replayPaused } from "../../support/db/replay-paused.ts";

let cluster: PostgresCluster;

beforeAll(async () => {
  cluster = await startPostgresCluster({ replicas: 1 });
  await cluster.sql(cluster.primary, "CREATE TABLE visits (id int)");
  await cluster.caughtUp();
  return async () => await cluster[Symbol.asyncDispose]();
});

test("a client whose session ends with its response sees its write in the next request, while replicas lag", async () => {
  await using lb = await createLoadBalancer({
    ...patientDatabase,
    primary: cluster.primary.url,
    replicas: cluster.replicas.map(({ url }) => url),
    sticking: patientSticking,
  });
  await allUsable(lb);
  const server = createServer((request, response) => {
    const client = String(request.headers["x-client"]);
    const finished = new Promise((resolve) => response.on("finish", resolve));
    // The middleware that people write: the session lasts for as long as the response.
    const work = lb.session({ stick: [["client", client]] }, async () => {
      if (request.method === "POST") await lb.query("INSERT INTO visits VALUES ($1)", [Number(client)]);
      const { rowCount } = await lb.query("SELECT FROM visits WHERE id = $1", [Number(client)]);
      response.end(String(rowCount));
      await finished;
    });
    work.catch((error: unknown) => response.destroy(error as Error));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const ask = async (method: string, client: number) =>
    await (await fetch(url, { method, headers: { "x-client": String(client) } })).text();
  try {
    const seen: string[] = [];
    await replayPaused(cluster, cluster.replicas, async () => {
      for (let client = 0; client < 100; client++) {
        await ask("POST", client);
        seen.push(await ask("GET", client));
      }
    });
    expect(seen.filter((count) => count !== "1")).toEqual([]);
  } finally {
    server.close();
  }
});
