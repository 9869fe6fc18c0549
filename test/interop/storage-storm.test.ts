import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { type Acknowledged, runStormClient } from "../support/client/storm-client.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { startTcpFront, type TcpFront } from "../support/network/tcp-front.ts";
import { sized } from "../support/project/soak.ts";
import { gitaly } from "../support/server/gitaly-process.ts";
import { radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";

// Clients push and fetch while nodes are killed, paused, stopped and cut off from the store.
// Four rounds have each kind of fault once; twelve have each kind on each node.
const { rounds, calmMs, clients, teams } = sized({
  ci: { rounds: 4, calmMs: 1500, clients: 8, teams: 2 },
  soak: { rounds: 12, calmMs: 5000, clients: 32, teams: 8 },
});
const outageMs = 5000;
const path = "storm/app.git";

interface Store extends AsyncDisposable {
  /** The arguments of a node, which reaches the store in its own way. */
  argsOf(node: number): readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The ways of the nodes to the store, where they can be cut. */
  readonly fronts: readonly TcpFront[];
}

const stores: Readonly<Record<string, (root: string) => Promise<Store>>> = {
  "a directory": async (root) => {
    mkdirSync(join(root, "store"));
    const args = ["--object-storage", pathToFileURL(join(root, "store")).href];
    return { argsOf: () => args, env: {}, fronts: [], [Symbol.asyncDispose]: async () => {} };
  },
  "Ceph's S3 server": async () => {
    const rados = await startRadosgw();
    const fronts = await Promise.all([0, 1, 2].map(() => startTcpFront(Number(new URL(rados.endpoint).port))));
    return {
      argsOf: (node) => {
        const url = new URL(rados.url);
        [url.username, url.password] = ["", ""];
        url.searchParams.set("endpoint", `http://127.0.0.1:${fronts[node]?.port}`);
        return ["--object-storage", url.href];
      },
      env: { AWS_ACCESS_KEY_ID: rados.accessKey, AWS_SECRET_ACCESS_KEY: rados.secretKey },
      fronts,
      [Symbol.asyncDispose]: async () => {
        for (const front of fronts) await front[Symbol.asyncDispose]();
        await rados[Symbol.asyncDispose]();
      },
    };
  },
};

// Only the way to an S3 server can be cut, so CI takes that one.
describe.each(sized({ ci: ["Ceph's S3 server"], soak: Object.keys(stores) }))("on %s", (name) => {
  test.skipIf(name !== "a directory" && radosgwMissing() !== undefined)(
    "no storm loses an acknowledged push or leaves anything that a person must remove",
    async () => {
      await using cluster = new ScratchCluster();
      await using store = await (stores[name] as (typeof stores)[string])(cluster.root);
      const start = async (index: number) => {
        const peer = cluster.nodes.find((node) => isAlive(node));
        const join = peer ? ["--join-addr", `http://${peer.facts.grpc}`] : [];
        return await cluster.start(`n${index}`, [...join, ...store.argsOf(index)], store.env);
      };
      for (const index of [0, 1, 2]) await start(index);
      await cluster.settled();
      const [entry] = cluster.nodes as [ClusterNode];
      expect((await gitaly(["repo", "create", path, "--addr", `http://${entry.facts.grpc}`])).code).toBe(0);

      const acknowledged: Acknowledged[] = [];
      let isOver = false;
      let asked = 0;
      const url = () => {
        const alive = cluster.nodes.filter(isAlive);
        return cluster.url(alive[asked++ % alive.length] ?? entry, path);
      };
      const users = Array.from({ length: clients }, (_, number) =>
        runStormClient({ number, teams, root: cluster.root, url, acknowledged }, () => isOver),
      );
      const branches = () => new Set(acknowledged.map(({ branch }) => branch)).size;
      // On a slow machine, the storm goes on until every branch has a push.
      for (let round = 0; round < rounds || (branches() < clients + teams && round < 3 * rounds); round++) {
        await delay(calmMs);
        await strike(round, cluster, store, start);
      }
      isOver = true;
      await Promise.all(users);

      // All caches are lost, and one new node must have everything.
      for (const node of cluster.nodes.splice(0)) {
        if (isAlive(node)) await node.stop(acknowledged.length % 2 === 0 ? "SIGKILL" : "SIGTERM");
        rmSync(node.dataDir, { recursive: true, force: true });
      }
      const fresh = await cluster.start("fresh", store.argsOf(0), store.env);
      const mirror = join(cluster.root, "mirror");
      await git("clone", "--quiet", "--mirror", cluster.url(fresh, path), mirror);
      expect(await runGit(["-C", mirror, "fsck", "--full", "--strict"])).toMatchObject({ code: 0 });
      const history = new Map<string, Set<string>>();
      for (const { branch, oid } of acknowledged) {
        if (!history.has(branch)) history.set(branch, new Set((await git("-C", mirror, "rev-list", branch)).split("\n")));
        expect(history.get(branch)?.has(oid), `${oid} on ${branch}`).toBe(true);
      }
      // Every client got something through, on its own branch and on a shared one.
      expect(history.size).toBe(clients + teams);
      expect(await gitaly(["repo", "fsck", path, "--content", "--addr", `http://${fresh.facts.grpc}`])).toMatchObject({ code: 0 });
      await git("-C", mirror, "push", "--quiet", cluster.url(fresh, path), "own-0:refs/heads/after");
    },
    240_000 + rounds * 30_000,
  );
});

function isAlive({ child }: ClusterNode): boolean {
  return child.exitCode === null && child.signalCode === null;
}

/** One misfortune, of each kind in turn, for one node after the other. */
async function strike(round: number, cluster: ScratchCluster, store: Store, start: (index: number) => Promise<unknown>): Promise<void> {
  const index = round % 3;
  const node = cluster.nodes.find((candidate) => isAlive(candidate) && candidate.dataDir.endsWith(`n${index}`));
  if (!node) throw new Error(`n${index} ended by itself`);
  const restart = async (signal: NodeJS.Signals) => {
    await node.stop(signal);
    cluster.nodes.splice(cluster.nodes.indexOf(node), 1);
    await start(index);
  };
  const front = store.fronts[index];
  switch (round % 4) {
    case 0:
      return await restart("SIGKILL");
    case 1:
      node.child.kill("SIGSTOP");
      await delay(outageMs);
      node.child.kill("SIGCONT");
      return;
    case 2:
      if (!front) return await restart("SIGKILL");
      front.swallow();
      await delay(outageMs);
      front.pass();
      return;
    default:
      return await restart("SIGTERM");
  }
}
