import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { createRepositorySource } from "../../../src/repository/index.ts";
import { RepositoryScan } from "../../../src/storage/index.ts";
import { until } from "../../support/base/until.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const named = (relativePath: string) => ({ storageName: "default", relativePath });

test("a listing right after the start works, and the catalog follows every kind of write without a correction", async () => {
  await using database = await startPostgresCluster({ replicas: 0 });
  await using nodes = await ServerFixture.open();
  await using work = await TempRepo.create();
  const objectStore = new MemoryObjectStore({ now: Date.now });
  const node = await nodes.start("a", {}, { objectStore, env: { GITALY_DATABASE_URL: database.primary.url } });
  await node.server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  for await (const page of client.cluster.listRepositories({ prefix: "" })) expect(page.repositories).toEqual([]);

  const sql = (text: string) => database.sql(database.primary, text);
  const source = createRepositorySource(new RepositoryScan({ store: objectStore, clock: systemClock, random: systemRandom }));
  const rowsMatchAfter = async (step: string) => {
    await node.idle();
    await node.runTask("catalog_writer");
    for (const path of ["app.git", "fork.git"]) {
      const [row] = await sql(
        `SELECT generation::int, size_bytes::int, ref_count::int, removed FROM gitaly.repositories WHERE path = '${path}'`,
      );
      const truth = await source.newest(path, neverAborted);
      const expected = truth && {
        generation: truth.generation,
        size_bytes: truth.sizeBytes,
        ref_count: truth.refCount,
        removed: truth.removed,
      };
      expect(row, `${path} after ${step}`).toEqual(expected);
    }
  };
  const [repository, fork] = [named("app.git"), named("fork.git")];
  const push = (refspec: string) => work.git("push", "-q", `http://${node.server.info.http}/app.git`, refspec);
  const pushFile = async (name: string, branch: string) => {
    await work.commit(name, `${name}\n`);
    await push(`main:refs/heads/${branch}`);
  };
  const steps: Record<string, () => Promise<unknown>> = {
    create: () => client.repository.createRepository({ repository }),
    push: () => pushFile("a", "main"),
    "second push": () => pushFile("b", "main"),
    compaction: () => client.repository.optimizeRepository({ repository, strategy: "STRATEGY_EAGER" }),
    "third push": () => pushFile("secret", "topic"),
    deletion: () => push(":refs/heads/topic"),
    collection: () => client.cluster.collectGarbage({ repository, atOnce: true }),
    "fourth push": () => pushFile("c", "topic"),
    "second deletion": () => push(":refs/heads/topic"),
    purge: async () => await client.cluster.purgeObjects({ repository, objects: [(await work.git("rev-parse", "main:secret")).trim()] }),
    fork: () => client.repository.createFork({ repository: fork, sourceRepository: repository }),
    lease: () => work.git("ls-remote", `http://${node.server.info.http}/fork.git`),
    restore: () => client.cluster.restoreRepository({ repository, generation: 1 }),
    placement: () => client.cluster.setPlacement({ repository, replicas: 2 }),
    protection: () => client.cluster.setProtection({ repository, protect: [Buffer.from("refs/heads/main")] }),
    expiry: () => client.cluster.setExpiry({ repository: fork, expiresAtMs: Date.now() + 500 }),
    "removal at expiry": () =>
      until("the fork has expired", async () => {
        await node.runTask("expiry");
        return !(await client.repository.repositoryExists({ repository: fork })).exists;
      }),
    "scheduled collection": () => node.runTask("garbage_collection"),
  };
  for (const [step, run] of Object.entries(steps)) {
    await run();
    await rowsMatchAfter(step);
  }
  await sql("UPDATE gitaly.reconciliation SET finished_at = NULL");
  await node.runTask("catalog_reconciliation");
  expect(node.log.filter((line) => line.includes("catalog differed") || line.includes("catalog has no note"))).toEqual([]);

  await sql("DELETE FROM gitaly.repositories WHERE path = 'app.git'");
  await client.cluster.checkRepository({ repository, repair: true });
  await rowsMatchAfter("a repair");
});
