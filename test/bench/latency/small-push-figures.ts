import { GitalyClient } from "../../../src/client/index.ts";
import { ScratchCluster } from "../../support/cluster/scratch-cluster.ts";
import { git } from "../../support/git/stock-git.ts";
import { workTree } from "../../support/releases/scenario.ts";
import { type Figure, pairwise } from "../figures.ts";
import { repositoryPaths, runLoad } from "../load.ts";
import { startSlowStore } from "../slow-store.ts";
import { roundTripFigure } from "./round-trips.ts";

export interface SmallPushOptions {
  readonly trials: number;
  readonly loadRounds: number;
  readonly clients: number;
  readonly seconds: number;
}

/** Pushes without hooks, on the store with latency and on a directory store. */
export async function* smallPushFigures(options: SmallPushOptions): AsyncGenerator<Figure> {
  yield await gitPushFigure(options);
  const onSlowStore = async () => {
    await using store = await startSlowStore();
    return await pushRate({ GITALY_OBJECT_STORAGE_URL: store.url }, options);
  };
  const rates = await pairwise(options.loadRounds, onSlowStore, () => pushRate({}, options));
  yield {
    name: `small pushes without hooks, ${options.clients} clients`,
    unit: "/s",
    ...rates,
    peerName: "directory store",
    aim: ">= 0.8",
  };
}

async function gitPushFigure({ trials }: SmallPushOptions): Promise<Figure> {
  await using store = await startSlowStore();
  await using cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: store.url });
  const url = `${await startWith(cluster, ["single.git"])}/single.git`;
  const dir = await workTree(`${cluster.root}/work`);
  const identity = ["-c", "user.name=Bench", "-c", "user.email=bench@example.com"];
  return await roundTripFigure({ name: "git push", aim: "2" }, store, trials, async (trial) => {
    await git("-C", dir, ...identity, "commit", "-q", "--allow-empty", "-m", `${trial}`);
    return () => git("-C", dir, "push", "-q", url, "HEAD:refs/heads/main");
  });
}

/** Starts a node with empty repositories, and returns its URL. */
async function startWith(cluster: ScratchCluster, paths: readonly string[]): Promise<string> {
  const { grpc, http } = (await cluster.start("node")).facts;
  await using client = new GitalyClient({ addresses: grpc });
  for (const relativePath of paths) await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
  return `http://${http}`;
}

/** The pushes a second that a new node with these variables takes. Errors: if a push fails or is lost. */
async function pushRate(env: Record<string, string>, { clients, seconds }: SmallPushOptions): Promise<number> {
  await using cluster = new ScratchCluster(env);
  const url = await startWith(cluster, repositoryPaths({ scenario: "branch", clients }));
  const result = await runLoad({ scenario: "branch", clients, seconds, warmUpSeconds: seconds / 2 }, { name: url, url });
  if (result.failures.length > 0) throw new AggregateError(result.failures, "pushes failed");
  return (result.times.get("push")?.length ?? 0) / result.seconds;
}
