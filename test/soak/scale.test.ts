import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { neverAborted } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const paths = Array.from({ length: 24 }, (_, i) => `team/${i}.git`);

interface Preview {
  readonly moves: readonly { readonly relative_path: string; readonly to: readonly string[] }[];
  readonly moved_repositories: number;
}

async function owners(cluster: ScratchCluster, asked: ClusterNode): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  await using client = new GitalyClient({ addresses: `grpc://${asked.facts.grpc}` });
  for (const relativePath of paths) {
    const { owners: sites } = await client.cluster.route({ repository: { storageName: "default", relativePath } });
    found.set(relativePath, sites[0]?.name ?? "");
  }
  expect(new Set(found.values()).size).toBeLessThanOrEqual(cluster.nodes.length);
  return found;
}

/** Reads and writes all the time, through a client that knows only some of the nodes at a time. Returns what was written. */
async function useAll(addresses: () => string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
  const written = new Map<string, string>();
  for (let i = 0; !signal.aborted; i++) {
    await using client = new GitalyClient({ addresses: addresses() });
    const relativePath = paths[i % paths.length] as string;
    const repository = { storageName: "default", relativePath };
    const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") });
    expect(commit?.id).toMatch(/^[0-9a-f]{40}$/);
    const name = `kept-${i}`;
    await client.cluster.setSymbolicRef({
      repository,
      symbolicRef: { name: Buffer.from(`refs/heads/${name}`), target: Buffer.from("refs/heads/main") },
    });
    written.set(name, relativePath);
    await delay(50, undefined, { signal }).catch(() => {});
  }
  return written;
}

test("a cluster grows from 3 to 6 nodes and shrinks to the 3 new ones; a preview is right, no call fails and nothing written is lost", async () => {
  await using cluster = new ScratchCluster({ GITALY_DRAIN_LINGER: "500ms" });
  const first = await cluster.start("n1", ["--node-name", "n1"]);
  for (const name of ["n2", "n3"]) await cluster.start(name, ["--node-name", name]);
  await cluster.settled();
  const old = [...cluster.nodes];
  const source = `${cluster.root}/source`;
  makeHistory(source, 5);
  await using client = new GitalyClient({ addresses: `grpc://${first.facts.grpc}` });
  for (const path of paths) {
    await client.repository.createRepository({ repository: { storageName: "default", relativePath: path } });
    await git("-C", source, "push", "--quiet", cluster.url(first, path), "HEAD:refs/heads/main");
  }

  let alive = old;
  const stop = new AbortController();
  const using = useAll(() => alive.map(({ facts }) => `grpc://${facts.grpc}`), stop.signal);
  using.catch(() => {});

  const before = await owners(cluster, first);
  const added = ["n4", "n5", "n6"];
  const preview = await cluster.json<Preview>(first, "preview", "--all", ...added.flatMap((name) => ["--add", name]));
  await Promise.all(added.map((name) => cluster.start(name, ["--node-name", name])));
  await cluster.settled();
  const after = await owners(cluster, first);
  const moved = paths.filter((path) => after.get(path) !== before.get(path)).sort();
  expect(moved.length).toBeGreaterThan(0);
  expect(preview.moves.map(({ relative_path }) => relative_path)).toEqual(moved);
  for (const { relative_path, to } of preview.moves) expect(to).toEqual([after.get(relative_path)]);

  const young = cluster.nodes.filter(({ facts }) => added.includes(facts.node));
  alive = young;
  // Calls that have begun with the old addresses end before these stop.
  for (const node of old) {
    expect(await gitaly(["drain", "--addr", `http://${node.facts.grpc}`])).toMatchObject({ code: 0 });
    expect(await node.stop("SIGCONT")).toBe(0);
  }
  await cluster.settled(young);
  stop.abort();
  const written = await using;
  expect(written.size).toBeGreaterThan(10);

  const [survivor] = young as [ClusterNode];
  await using last = new GitalyClient({ addresses: `grpc://${survivor.facts.grpc}` });
  const kept = new Set<string>();
  for (const relativePath of paths) {
    const { symbolicRefs } = await last.cluster.getRepository(
      { repository: { storageName: "default", relativePath } },
      { signal: neverAborted },
    );
    for (const { name } of symbolicRefs) kept.add(`${relativePath} ${Buffer.from(name).toString()}`);
  }
  expect([...written].filter(([name, path]) => !kept.has(`${path} refs/heads/${name}`))).toEqual([]);
}, 300_000);
