import { randomUUID } from "node:crypto";
import { ScratchCluster } from "../../support/cluster/scratch-cluster.ts";
import { startPermissiveGitlab } from "../../support/hooks/stub-gitlab.ts";
import { startEarlierNode } from "../earlier-node.ts";
import { type Figure, pairwise, timed } from "../figures.ts";
import { ApiServer } from "../forge/api-server.ts";
import { compareRows, serverBaseline } from "../forge/compare.ts";
import type { ForgeOptions } from "../forge/forge.ts";
import { pageRow } from "../forge/read-rows.ts";
import type { Trial } from "../forge/row.ts";
import type { Samples } from "../forge/samples.ts";
import { load, prepareSource } from "../forge/setup.ts";
import { pushOf } from "../forge/transfer-rows.ts";
import { type SlowStore, startSlowStore } from "../slow-store.ts";
import { roundTripFigure } from "./round-trips.ts";

export interface ForgeLatencyOptions extends Pick<ForgeOptions, "repo" | "peer"> {
  /** A built checkout whose node is the peer, on a store with the same latency. */
  readonly before?: string | undefined;
  readonly trials: number;
  readonly warmUpPages: number;
  /** The rounds of pushes that count. One more precedes them. */
  readonly rounds: number;
  readonly pushesPerRound: number;
}

interface Scene {
  readonly ours: ApiServer;
  readonly other: ApiServer;
  readonly peerName: string;
  readonly store: SlowStore;
  readonly samples: Samples;
}

const pushClients = 16;

/** A node under GitLab's hooks on the store with latency, beside a peer or else a node on a directory store. */
export async function* forgeFigures(options: ForgeLatencyOptions): AsyncGenerator<Figure> {
  const { repo, peer, before } = options;
  const [secret, relativePath] = [randomUUID(), `bench/${randomUUID()}.git`];
  await using gitlab = await startPermissiveGitlab(secret);
  await using store = await startSlowStore();
  const env = { GITALY_AUTH_TOKEN: secret, GITALY_GITLAB_URL: gitlab.url, GITALY_GITLAB_SECRET: secret };
  await using slow = new ScratchCluster({ ...env, GITALY_OBJECT_STORAGE_URL: store.url });
  await using otherStore = before === undefined ? undefined : await startSlowStore();
  await using local = new ScratchCluster(env);
  const { samples, bundle } = await prepareSource(slow.root, repo);
  using ours = new ApiServer((await slow.start("node")).facts.grpc, secret, relativePath);
  const startOther = () =>
    before && otherStore
      ? local.adopt(startEarlierNode(before, `${local.root}/earlier`, { ...env, GITALY_OBJECT_STORAGE_URL: otherStore.url }))
      : local.start("node");
  using other = new ApiServer(peer?.address ?? (await startOther()).facts.grpc, peer?.token ?? secret, relativePath);
  await Promise.all([load(ours, bundle), load(other, bundle)]);
  try {
    yield* measure({ ours, other, peerName: peer ? "peer" : before ? "earlier build" : "directory store", store, samples }, options);
  } finally {
    await other.call("RepositoryService/RemoveRepository", {});
  }
}

async function* measure(scene: Scene, { trials, warmUpPages, rounds, pushesPerRound }: ForgeLatencyOptions): AsyncGenerator<Figure> {
  const { ours, other, peerName, store, samples } = scene;
  const page = { ...pageRow(samples), count: 2 * trials, warmUp: warmUpPages };
  for await (const figure of compareRows([page], ours, serverBaseline(other))) {
    if (figure.name === page.name) yield { ...figure, peerName, aim: "<= 0.8" };
  }
  const count = (name: string, aim: string, next: () => Trial | Promise<Trial>) =>
    roundTripFigure({ name, aim }, store, trials, async () => {
      const trial = await next();
      return () => send(trial, ours);
    });
  yield await count("30 warm reads at an owner", "0", page.next);
  yield await count("push under GitLab's hooks", "2", () => pushOf(samples));
  yield await count("WriteRef", "1", () => {
    const request = { ref: Buffer.from(`refs/keep-around/${randomUUID()}`), revision: Buffer.from(samples.commit()) };
    return { send: (server) => server.call("RepositoryService/WriteRef", request), git: [] };
  });
  const pushes = Array.from({ length: rounds + 1 }, () => Array.from({ length: pushesPerRound }, () => pushOf(samples)));
  const rateOf = (server: ApiServer) => (round: number) => pushRate(pushes[round] ?? [], server);
  const rates = await pairwise(rounds, rateOf(ours), rateOf(other));
  yield { name: `pushes under GitLab's hooks, ${pushClients} clients`, unit: "/s", ...rates, peerName, aim: ">= 3" };
}

/** Each client sends its next push when it has the response to the last. */
async function pushRate(pushes: readonly Trial[], server: ApiServer): Promise<number> {
  const left = pushes.values();
  const client = async () => {
    for (const push of left) await send(push, server);
  };
  return (1000 * pushes.length) / (await timed(() => Promise.all(Array.from({ length: pushClients }, client))));
}

/** Errors: if a push fails. */
async function send(trial: Trial, server: ApiServer): Promise<void> {
  const decode = await trial.send(server);
  trial.compared?.(decode());
}
