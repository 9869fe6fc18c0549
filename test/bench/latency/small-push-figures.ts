import { GitalyClient } from "../../../src/client/index.ts";
import { workTree } from "../../support/releases/scenario.ts";
import { ScratchCluster } from "../../support/scratch-cluster.ts";
import { git } from "../../support/stock-git.ts";
import type { Figure } from "../figures.ts";
import { repositoryPaths, runLoad } from "../load.ts";
import { startSlowStore } from "../slow-store.ts";
import { roundTripFigure } from "./round-trips.ts";

export interface SmallPushOptions {
  readonly trials: number;
  readonly clients: number;
  readonly seconds: number;
}

/** Pushes without hooks, on the store with latency and on a directory store. */
export async function* smallPushFigures(options: SmallPushOptions): AsyncGenerator<Figure> {
  let ours: number;
  {
    await using store = await startSlowStore();
    await using cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: store.url });
    const url = `${await startWith(cluster, ["single.git", ...pathsOf(options)])}/single.git`;
    const dir = await workTree(`${cluster.root}/work`);
    yield await roundTripFigure({ name: "git push", aim: "2" }, store, options.trials, async (trial) => {
      await git(
        "-C",
        dir,
        "-c",
        "user.name=Bench",
        "-c",
        "user.email=bench@example.com",
        "commit",
        "-q",
        "--allow-empty",
        "-m",
        `${trial}`,
      );
      return () => git("-C", dir, "push", "-q", url, "HEAD:refs/heads/main");
    });
    ours = await pushRate(new URL(url).origin, options);
  }
  await using cluster = new ScratchCluster();
  const peer = await pushRate(await startWith(cluster, pathsOf(options)), options);
  const name = `small pushes without hooks, ${options.clients} clients`;
  yield { name, unit: "/s", ours, peer, peerName: "directory store", ratio: ours / peer, aim: ">= 0.8" };
}

function pathsOf({ clients }: SmallPushOptions): readonly string[] {
  return repositoryPaths({ scenario: "branch", clients });
}

/** Starts a node with empty repositories, and returns its URL. */
async function startWith(cluster: ScratchCluster, paths: readonly string[]): Promise<string> {
  const { grpc, http } = (await cluster.start("node")).facts;
  await using client = new GitalyClient({ addresses: grpc });
  for (const relativePath of paths) await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
  return `http://${http}`;
}

/** Errors: if a push fails or is lost. */
async function pushRate(url: string, { clients, seconds }: SmallPushOptions): Promise<number> {
  const result = await runLoad({ scenario: "branch", clients, seconds, warmUpSeconds: seconds / 2 }, { name: url, url });
  if (result.failures.length > 0) throw new AggregateError(result.failures, "pushes failed");
  return (result.times.get("push")?.length ?? 0) / result.seconds;
}
