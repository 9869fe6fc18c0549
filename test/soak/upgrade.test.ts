import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hash } from "bcrypt";
import { describe, expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { formatOf } from "../../src/storage/index.ts";
import { until } from "../support/base/until.ts";
import { nodeClient } from "../support/client/node-client.ts";
import { type RestartLog, runRestartClient } from "../support/client/restart-clients.ts";
import { LeasedRepository, leaseStatus } from "../support/cluster/leased-repository.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";
import { type Build, currentBuild, releaseBuild, releases } from "../support/releases/builds.ts";
import { advertisedRefs } from "../support/releases/fixture.ts";
import { commitFile, workTree } from "../support/releases/scenario.ts";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { startS3Front } from "../support/storage/s3-front.ts";

/** The last release without branch protection, token revocation and read leases. */
const unprotected = releases[1];
/** The releases that have all three. */
const protecting = releases.slice(2);

async function startNodes(cluster: ScratchCluster, build: Build, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    const peers = cluster.nodes.slice(0, 1).flatMap(({ facts }) => ["--join-addr", `http://${facts.grpc}`]);
    await cluster.adopt(
      build.serve(join(cluster.root, `n${i}`), ["--node-name", `n${i}`, ...(await reserveListeners()), ...peers], cluster.env),
    );
  }
  await cluster.settled();
}

/** Drains a node and starts `build` on its data directory and addresses. */
async function replace(cluster: ScratchCluster, i: number, build: Build, env: Record<string, string> = {}): Promise<void> {
  const { facts, dataDir, stop } = cluster.nodes[i] as ClusterNode;
  expect(await stop()).toBe(0);
  const node = build.serve(dataDir, ["--listen-addr", facts.grpc, "--http-addr", facts.http, "--gossip-addr", facts.gossip], {
    ...cluster.env,
    ...env,
  });
  // Listed before it is ready, so that the cluster kills it if it never is.
  cluster.nodes[i] = { ...node, facts };
  await node.ready();
  await cluster.settled();
}

/** The owners of each repository, according to each node. */
function ownersByNode({ nodes }: ScratchCluster, paths: readonly string[]): Promise<string[][]> {
  const ownersOf = async ({ facts }: ClusterNode, path: string) => {
    const { owners } = await currentBuild.json<{ owners: { name: string }[] }>(["route", path, "--addr", `http://${facts.grpc}`]);
    return owners.map(({ name }) => name).join();
  };
  return Promise.all(nodes.map((node) => Promise.all(paths.map((path) => ownersOf(node, path)))));
}

test.each(releases.slice(1))("a rolling upgrade from $commit keeps one ring, fails no request and loses no push", async ({ commit }) => {
  await using cluster = new ScratchCluster();
  await startNodes(cluster, await releaseBuild(commit), 3);
  const addresses = cluster.nodes.map(({ facts }) => facts.grpc);
  const paths = Array.from({ length: 4 }, (_, i) => `group/project-${i}.git`);
  await using client = new GitalyClient({ addresses });
  for (const relativePath of paths) await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
  const [owners] = await ownersByNode(cluster, paths);
  const versions = async () => new Set((await client.cluster.listMembers({})).members.map(({ version }) => version));
  const [oldVersion] = await versions();

  const log: RestartLog = { troubles: [], counts: { push: 0, clone: 0, read: 0 } };
  let isOver = false;
  const running = Array.from({ length: 8 }, (_, number) =>
    runRestartClient({ number, addresses, relativePath: paths[number % paths.length] as string, maxPauseMs: 500 }, log, () => isOver),
  );
  const serveAWhile = (goal = log.counts.read + 40) => until("more pushes were read back", () => log.counts.read >= goal, 120_000);
  try {
    for (let i = 0; i < 3; i++) {
      await serveAWhile();
      await replace(cluster, i, currentBuild);
      await expect.poll(() => ownersByNode(cluster, paths), { timeout: 60_000 }).toEqual([owners, owners, owners]);
      expect((await versions()).has(oldVersion as string)).toBe(i < 2);
    }
    await serveAWhile();
  } finally {
    isOver = true;
    await Promise.all(running);
  }
  expect(log.troubles).toEqual([]);

  // Each acknowledged push added one commit.
  let commits = 0;
  for (const [i, path] of paths.entries()) {
    const clone = join(cluster.root, `clone-${i}`);
    await git(
      "-c",
      "fetch.fsckObjects=true",
      "clone",
      "--quiet",
      "--mirror",
      cluster.url(cluster.nodes[i % 3] as ClusterNode, path),
      clone,
    );
    for (const branch of (await git("-C", clone, "for-each-ref", "--format=%(refname)")).trim().split("\n")) {
      commits += Number(await git("-C", clone, "rev-list", "--count", branch));
    }
  }
  expect(commits).toBe(log.counts.push);
});

describe.each(releases)("a rollback to $commit", ({ commit, recordFormat }) => {
  /** Upgrades both nodes, pushes, and returns to the release with empty caches. */
  async function upgradeAndReturn(cluster: ScratchCluster, env: Record<string, string>, whileUpgraded = async () => {}) {
    const release = await releaseBuild(commit);
    await startNodes(cluster, release, 2);
    const node = cluster.nodes[0] as ClusterNode;
    const work = await workTree(join(cluster.root, "work"));
    const push = (path: string) => git("-C", work, "push", "--quiet", cluster.url(node, path), "main");
    await release.json(["repo", "create", "old.git", "--addr", `http://${node.facts.grpc}`]);
    await push("old.git");

    for (const i of [0, 1]) await replace(cluster, i, currentBuild, env);
    await cluster.json(node, "repo", "create", "new.git");
    // Enough pushes for a compaction.
    for (let i = 0; i < 12; i++) {
      await commitFile(work, `file-${i}`);
      for (const path of ["old.git", "new.git"]) await push(path);
    }
    const packs = async () => (await cluster.json<{ packs: number }>(node, "repo", "info", "old.git")).packs;
    await expect.poll(packs, { timeout: 120_000 }).toBeLessThan(10);
    await whileUpgraded();
    const refs = await advertisedRefs(cluster.url(node, "old.git"));

    for (const i of [0, 1]) {
      const { dataDir, stop } = cluster.nodes[i] as ClusterNode;
      await stop();
      await rm(join(dataDir, "cache"), { recursive: true });
      await replace(cluster, i, release);
    }
    return { release, node, work, push, refs };
  }

  // No record requires a later format of its readers.
  const needsPin = recordFormat < formatOf.leases;

  test(`works ${needsPin ? "with" : "without"} storage.max_record_format, also on the migrated catalog`, async () => {
    await using cluster = new ScratchCluster();
    const useNewerFormat = async () => {
      for (const args of [
        ["set", "old.git", "--symbolic-ref", "master=main"],
        ["set", "old.git", "--expires", "7d"],
        ["fork", "old.git", "fork.git"],
      ]) {
        await expect(cluster.json(cluster.nodes[0] as ClusterNode, "repo", ...args)).rejects.toThrow("storage.max_record_format is 1");
      }
    };
    const pin = needsPin ? { GITALY_STORAGE_MAX_RECORD_FORMAT: String(recordFormat) } : {};
    const { release, node, work, push, refs } = await upgradeAndReturn(cluster, pin, recordFormat === 1 ? useNewerFormat : undefined);
    await commitFile(work, "after-the-rollback");
    for (const path of ["old.git", "new.git"]) {
      expect(await advertisedRefs(cluster.url(node, path))).toBe(refs);
      await git("-c", "fetch.fsckObjects=true", "clone", "--quiet", cluster.url(node, path), join(cluster.root, path));
      await push(path);
    }
    await release.json(["repo", "create", "later.git", "--addr", `http://${node.facts.grpc}`]);
    const listed = ["later.git", "new.git", "old.git"].map((path) => ({ relative_path: path }));
    await expect
      .poll(() => release.json(["repo", "list", "--addr", `http://${node.facts.grpc}`]), { timeout: 30_000 })
      .toMatchObject(listed);
  });

  if (!needsPin) return;

  test("fails without the key", async () => {
    await using cluster = new ScratchCluster();
    const { node } = await upgradeAndReturn(cluster, {});
    // The first release takes a newer record for a damaged one.
    const refusal = recordFormat === 1 ? "returned error: 500" : "upgrade this node";
    await expect(advertisedRefs(cluster.url(node, "old.git"))).rejects.toThrow(refusal);
  });
});

/** The settings of a node that needs a password or a token. The user `ci` has the password `password`. */
async function accessEnv({ root }: ScratchCluster): Promise<Record<string, string>> {
  const users = join(root, "users");
  await writeFile(users, `ci:${await hash("password", 4)}\n`);
  return { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: users, GITALY_HTTP_TOKEN_KEYS: Buffer.alloc(32, 7).toString("base64") };
}

test(`beside ${unprotected.commit}, protection and revocation are refused, and afterwards that release cannot push`, async () => {
  await using cluster = new ScratchCluster();
  const release = await releaseBuild(unprotected.commit);
  const env = await accessEnv(cluster);
  await startNodes(cluster, release, 2);
  await replace(cluster, 1, release, env);
  await replace(cluster, 0, currentBuild, env);
  const at = (i: number) => ["--addr", `http://${cluster.nodes[i]?.facts.grpc}`];
  await release.json(["repo", "create", "a.git", ...at(1)]);
  const { token } = await release.json<{ token: string }>(["token", "create", "a.git", ...at(1)]);
  const protect = () => currentBuild.json(["repo", "set", "a.git", "--protect", "main", ...at(0)]);
  const revoke = () => currentBuild.json(["token", "revoke", token, ...at(0)]);
  await expect(protect()).rejects.toThrow("do not enforce branch protection: n1");
  await expect(revoke()).rejects.toThrow("do not enforce token revocations: n1");

  await replace(cluster, 1, currentBuild, env);
  expect(await protect()).toMatchObject({ protected_branches: ["main"] });
  expect(await revoke()).toMatchObject({ write: false });

  await replace(cluster, 1, release, env);
  await expect(currentBuild.json(["status", ...at(0)])).rejects.toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/"token_revocations",\s+"ok": false,\s+"message": ".*accept revoked tokens.*: n1"/),
  });
  expect(await cluster.nodes[0]?.stop()).toBe(0);
  const work = await workTree(join(cluster.root, "work"));
  const url = cluster.url(cluster.nodes[1] as ClusterNode, "a.git").replace("//", "//ci:password@");
  await expect(git("-C", work, "push", url, "main")).rejects.toThrow("upgrade this node");
});

test.each(protecting)("beside $commit, a node of either version enforces the other's protection and revocation", async ({ commit }) => {
  await using cluster = new ScratchCluster({ GITALY_CLUSTER_REPLICAS: "2" });
  const builds = [currentBuild, await releaseBuild(commit)] as const;
  const env = await accessEnv(cluster);
  await startNodes(cluster, builds[1], 2);
  for (const [i, build] of builds.entries()) await replace(cluster, i, build, env);
  const work = await workTree(join(cluster.root, "work"));

  for (const [i, build] of builds.entries()) {
    const [path, own, other] = [`by-${i}.git`, cluster.nodes[i] as ClusterNode, cluster.nodes[1 - i] as ClusterNode];
    const command = <T>(...args: string[]) => build.json<T>([...args, "--addr", `http://${own.facts.grpc}`]);
    const url = (password: string) => cluster.url(other, path).replace("//", `//ci:${password}@`);
    await command("repo", "create", path);
    const { token } = await command<{ token: string }>("token", "create", path, "--write");
    await git("-C", work, "push", "--quiet", url(token), "main");

    await command("repo", "set", path, "--protect", "main");
    await expect(git("-C", work, "push", url(token), "+main~1:refs/heads/main")).rejects.toThrow("force-push is not allowed");
    await command("token", "revoke", token);
    const isRefused = async () => (await runGit(["ls-remote", url(token)])).stderr.includes("Authentication failed");
    await until("the other node refuses the token", isRefused);
  }
});

test.each([
  { commit: unprotected.commit, leases: "begin when it is complete" },
  ...protecting.map(({ commit }) => ({ commit, leases: "stay on" })),
])("during a rolling upgrade from $commit no read is stale, and read leases $leases", async ({ commit }) => {
  await using front = await startS3Front({ store: new MemoryObjectStore() });
  await using cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: front.url, GITALY_CLUSTER_REPLICAS: "3" });
  await startNodes(cluster, await releaseBuild(commit), 3);
  const repository = new LeasedRepository("upgraded.git");
  const withClients = async (work: (clients: GitalyClient[]) => Promise<void>) => {
    const clients = cluster.nodes.map(({ facts }) => nodeClient(facts.grpc));
    await work(clients).finally(() => Promise.all(clients.map((client) => client.close())));
  };
  await withClients(([first]) => repository.create(first as GitalyClient));
  for (let i = 0; i < 3; i++) {
    await replace(cluster, i, currentBuild);
    await withClients(async (clients) => {
      for (const writer of clients) {
        await repository.write(writer);
        // Often enough for a lease record.
        for (const reader of clients) for (let n = 0; n < 20; n++) expect(await repository.read(reader)).toBe(repository.head);
      }
      const { state, hits } = await leaseStatus(clients[0] as GitalyClient);
      expect([state, hits > 0]).toEqual(
        i < 2 && commit === unprotected.commit ? [expect.stringContaining("waiting until all members"), false] : ["on", true],
      );
    });
  }
});
