import { neverAborted, systemClock } from "../../src/base/index.ts";
import { Reconciler } from "../../src/catalog/index.ts";
import { migrate } from "../../src/catalog/migrate.ts";
import { createLoadBalancer } from "../../src/db/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { createRepositorySource } from "../../src/repository/index.ts";
import { changedRepositories, RepositoryScan } from "../../src/storage/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { dayMs, hourMs, SweepScene } from "../support/maintenance/sweep-scene.ts";
import { localPack, push } from "../support/storage/scratch-storage.ts";
import type { Figure } from "./figures.ts";

const nodeCount = 3;
const settlingDays = 3;

/** The database's clock cannot be set, so its timestamps move back instead. */
const passAnHour = `UPDATE gitaly.reconciliation SET ${["held_until", "started_at", "finished_at", "covered_until", "full_pass_at"]
  .map((column) => `${column} = ${column} - interval '1 hour'`)
  .join(", ")}`;

/** Counts the store requests of three idle nodes on virtual time: with change marks for one full pass, and without them for a day. */
export async function benchIdle({ repositories }: { readonly repositories: number }): Promise<Figure[]> {
  await using postgres = await startPostgresCluster({ replicas: 0 });
  await using dir = await tempDir();
  const scene = new SweepScene();
  const parts = { ...scene.parts, metrics: noMetrics, store: scene.openStore() };
  await using database = await createLoadBalancer({ primary: postgres.primary.url }, { ...parts, clock: systemClock });
  await migrate(database, neverAborted);
  let areComplete = true;
  const nodes = Array.from({ length: nodeCount }, (_, at) =>
    scene.startNode({ isMine: (id) => Number.parseInt(id.slice(-2), 16) % nodeCount === at, areMarksComplete: () => areComplete }),
  );
  const writer = scene.startNode();
  const packs = [await localPack(dir.path, "pack")];
  for (let at = 0; at < repositories; at++) await push(writer.storage, await writer.create(`r${at}.git`), ["main 1 2"], { packs });
  const source = createRepositorySource(new RepositoryScan(parts));
  const changes = { areComplete: () => areComplete, since: (ageMs: number) => changedRepositories(ageMs, parts, neverAborted) };
  const intervals = { intervalMs: hourMs, fullPassIntervalMs: 30 * dayMs, maxPerSecond: Number.POSITIVE_INFINITY };
  await using reconciler = new Reconciler({ node: "n", clusterId: "c", ...intervals }, { ...parts, database, source, changes });

  const run = async (days: number) => {
    const counts = { collection: 0, catalog: 0 };
    scene.requests.length = 0;
    for (let hour = 1; hour <= 24 * days; hour++) {
      scene.pass(hourMs);
      await database.query(passAnHour, [], { signal: neverAborted });
      await reconciler.compareIfDue(neverAborted);
      counts.catalog += scene.requests.splice(0).length / days / repositories;
      if (hour % 24 === 0) for (const { sweep } of nodes) await sweep.sweep(neverAborted);
      counts.collection += scene.requests.splice(0).length / days / repositories;
    }
    return { ...counts, total: counts.collection + counts.catalog };
  };
  await run(settlingDays);
  const marked = await run(30);
  areComplete = false;
  const unmarked = await run(1);
  return (["collection", "catalog", "total"] as const).map((job) => ({
    name: `${job}, per repository and day`,
    unit: "requests",
    ours: marked[job],
    peer: unmarked[job],
    peerName: "without change marks",
    ratio: marked[job] / unmarked[job],
    aim: job === "total" ? "< 0.5" : "",
  }));
}
