import { setTimeout as delay } from "node:timers/promises";
import { GitalyClient } from "../../src/client/index.ts";
import { pushCommit } from "../support/client/restart-clients.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { ask } from "../support/http/http-ask.ts";
import { type Figure, timed } from "./figures.ts";
import { BranchHistory } from "./load-commits.ts";

export interface JoinOptions {
  readonly repositories: number;
  /** Clients that read random repositories all the time. */
  readonly readers: number;
  /** How long they read before the new node starts. */
  readonly beforeMs: number;
}

const repositoryAt = (i: number) => ({ storageName: "default", relativePath: `team-${i % 7}/app-${i}.git` });
const revision = Buffer.from("refs/heads/main");
/** The readers go on for this long after the new node has taken its place. */
const afterMs = 5000;

/** A fourth node joins three while clients read: how many repositories move, how many reads find them warm there, and what the readers notice. */
export async function* benchJoin({ repositories, readers, beforeMs }: JoinOptions): AsyncGenerator<Figure> {
  await using cluster = new ScratchCluster({ GITALY_STORAGE_COMPACTIONS: "0" });
  for (const name of ["n1", "n2", "n3"]) await cluster.start(name);
  await cluster.settled();
  await using client = new GitalyClient({ addresses: cluster.nodes.map(({ facts }) => facts.grpc) });
  const all = Array.from({ length: repositories }, (_, i) => i);
  await Promise.all(all.slice(0, readers).map((first) => createFrom(client, first, readers, repositories)));

  let times: number[] = [];
  let isOver = false;
  const read = async () => {
    while (!isOver) {
      const repository = repositoryAt(Math.floor(Math.random() * repositories));
      times.push(await timed(() => client.commit.findCommit({ repository, revision })));
    }
  };
  const reading = Promise.all(all.slice(0, readers).map(read));
  await delay(beforeMs);
  const before = percentile(times, 0.99);
  const owners = await ownersOf(client, all);
  times = [];
  const joined = await cluster.start("n4");
  const atReady = await cacheUse(joined);
  await cluster.settled();
  await delay(afterMs);
  isOver = true;
  await reading;
  const during = percentile(times, 0.99);
  const now = await ownersOf(client, all);
  const use = await cacheUse(joined);

  const moved = (100 * all.filter((i) => owners[i] !== now[i]).length) / repositories;
  const most = 100 * (1 / 4 + 4 * Math.sqrt((1 / 4) * (3 / 4) * (1 / repositories)));
  const [hits, misses] = [use.hits - atReady.hits, use.misses - atReady.misses];
  const none = { peer: 0, ratio: undefined };
  yield {
    ...{ name: `of ${repositories} repositories move`, unit: "%", ours: moved, ...none },
    peerName: "best",
    peer: 25,
    aim: `<= ${most.toFixed(1)}`,
  };
  yield {
    name: "requests at the new node that find them warm",
    unit: "%",
    ours: (100 * hits) / (hits + misses),
    ...none,
    peerName: "cold",
    aim: ">= 95",
  };
  yield {
    name: "p99 of reads during the change",
    unit: "ms",
    ours: during,
    peer: before,
    peerName: "before",
    ratio: during / before,
    aim: "<= 2",
  };
}

/** Creates every `step`th repository with one commit. */
async function createFrom(client: GitalyClient, first: number, step: number, end: number): Promise<void> {
  for (let i = first; i < end; i += step) {
    const repository = repositoryAt(i);
    await client.repository.createRepository({ repository });
    await pushCommit(client, repository.relativePath, "refs/heads/main", new BranchHistory().next());
  }
}

async function ownersOf(client: GitalyClient, all: readonly number[]): Promise<(string | undefined)[]> {
  const owners: (string | undefined)[] = [];
  for (const i of all) owners.push((await client.cluster.route({ repository: repositoryAt(i) })).owners?.[0]?.name);
  return owners;
}

async function cacheUse({ facts }: ClusterNode): Promise<{ readonly hits: number; readonly misses: number }> {
  const { body } = await ask(Number(facts.http.split(":").at(-1)), "/metrics");
  const total = (name: string) => Number(new RegExp(`^gitaly_cluster_cache_${name}_total (\\d+)$`, "m").exec(body)?.[1]);
  return { hits: total("hits"), misses: total("misses") };
}

function percentile(values: readonly number[], share: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? 0;
}
