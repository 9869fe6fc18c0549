import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";

const files = ["a.bin", "b.bin", "readme.txt"];

/**
 * Runs real nodes on the empty store at `url`, with stock git and git-lfs: push, fork, garbage collection, clones from a node with an empty
 * cache, and `fsck --content`. LFS objects must travel by signed URLs, unless the store is a directory or `env` turns them off.
 */
export async function runStoreScenario(url: string, env: Readonly<Record<string, string>> = {}): Promise<void> {
  const settings = { AWS_EC2_METADATA_DISABLED: "true", GITALY_OBJECT_STORAGE_URL: url };
  await using cluster = new ScratchCluster({ ...withoutDatabase, ...settings, ...env });
  const user = new GitLfsUser(join(cluster.root, "home"), "user");
  const source = join(cluster.root, "source");
  const isSigned = !url.startsWith("file:") && env["GITALY_LFS_SIGNED_URLS"] !== "false";

  /** Runs git, and checks where git-lfs sends its requests with this method. */
  const transfer = async (node: ClusterNode, method: "GET" | "PUT", dir: string, ...args: string[]) => {
    const { code, stderr } = await user.run(dir, args, { env: { GIT_TRACE: "1" } });
    expect(code, stderr).toBe(0);
    const hosts = [...stderr.matchAll(new RegExp(`HTTP: ${method} https?://([^/]+)/\\S*[0-9a-f]{64}`, "g"))].map(([, host]) => host);
    if (isSigned) expect(hosts, stderr).not.toHaveLength(0);
    for (const host of hosts) expect(host === node.facts.http).toBe(!isSigned);
  };

  const first = await cluster.start("first");
  await cluster.json(first, "repo", "create", "group/app.git");
  await user.init(source, cluster.url(first, "group/app.git"));
  for (const name of files) await user.commit(source, name, randomBytes(100_000));
  await transfer(first, "PUT", source, "push", "--quiet", "origin", "main");
  await cluster.json(first, "repo", "fork", "group/app.git", "group/app-fork.git");

  await user.git(source, "switch", "--quiet", "--create", "dropped");
  await user.commit(source, "dropped.txt", randomBytes(300_000));
  await user.git(source, "push", "--quiet", "origin", "dropped");
  await user.git(source, "push", "--quiet", "origin", ":dropped");
  const dropped = (await user.git(source, "rev-parse", "dropped")).trim();
  await user.git(source, "switch", "--quiet", "main");
  // Without a purge, the dropped commit would stay for the retention period.
  const purged = await cluster.json<{ deleted_files: number }>(first, "repo", "purge", "group/app.git", dropped, "--yes");
  expect(purged.deleted_files).toBeGreaterThan(0);
  expect(await cluster.json(first, "repo", "gc", "group/app.git", "--now")).toMatchObject({ held_back_files: 0, unaccounted_files: 0 });
  expect(await first.stop()).toBe(0);

  cluster.nodes.length = 0;
  const cold = await cluster.start("cold");
  for (const path of ["group/app.git", "group/app-fork.git"]) {
    const clone = join(cluster.root, "clones", path);
    await transfer(cold, "GET", cluster.root, "clone", "--quiet", cluster.url(cold, path), clone);
    expect(await user.git(clone, "rev-parse", "HEAD")).toBe(await user.git(source, "rev-parse", "main"));
    await user.git(clone, "fsck", "--full", "--strict");
    for (const name of files) expect(readFileSync(join(clone, name)).equals(readFileSync(join(source, name))), name).toBe(true);
    expect(await cluster.json(cold, "repo", "fsck", path, "--content")).toMatchObject({ problems: [] });
  }
}
