import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { ListObjectsV2Command } from "@aws-sdk/client-s3";
import { beforeAll, describe, expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { gitaly, startCommand, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";
import { azuriteMissing, startAzurite } from "../support/storage/azurite.ts";
import { accessKey, secretKey } from "../support/storage/ceph.ts";
import { minioMissing, startMinio } from "../support/storage/minio.ts";
import { installedProgram, type S3Server } from "../support/storage/s3-server.ts";

const rclone = installedProgram("rclone", "rclone");
const { missing, required } = peerSuite("store copies", minioMissing ?? azuriteMissing ?? rclone.missing);
const env = { AWS_EC2_METADATA_DISABLED: "true" };
const copyArgs = ["store", "copy", "env:FROM", "env:TO", "--json"];
const paths = ["app.git", "fork.git"];

/** A node on the embedded store, with a repository that has an LFS object and a lock, and its fork. */
async function populate(cluster: ScratchCluster) {
  const node = await cluster.start("first");
  const user = new GitLfsUser(join(cluster.root, "home"), "user");
  const work = join(cluster.root, "work");
  await cluster.json(node, "repo", "create", "app.git");
  await user.init(work, cluster.url(node, "app.git"));
  await user.commit(work, "a.bin", randomBytes(3_000_000));
  await user.git(work, "push", "--quiet", "origin", "main");
  await user.git(work, "lfs", "lock", "a.bin");
  await cluster.json(node, "repo", "fork", "app.git", "fork.git");
  const refsOn = (on: ClusterNode) => Promise.all(paths.map((path) => user.git(work, "ls-remote", cluster.url(on, path))));
  let clones = 0;

  /** Checks a node on a copy: the repositories are whole, and the fork has the LFS object. */
  const expectIntact = async (on: ClusterNode) => {
    for (const path of paths) expect(await cluster.json(on, "repo", "fsck", path, "--content")).toMatchObject({ problems: [] });
    const clone = join(cluster.root, `clone-${clones++}`);
    await user.git(work, "clone", "--quiet", cluster.url(on, "fork.git"), clone);
    expect(readFileSync(join(clone, "a.bin")).equals(readFileSync(join(work, "a.bin")))).toBe(true);
    expect(await user.git(work, "-c", `lfs.url=${cluster.url(on, "app.git")}/info/lfs`, "lfs", "locks")).toContain("a.bin");
  };
  return { node, user, work, refsOn, expectIntact, store: join(node.dataDir, "objects") };
}

async function copy(from: string, to: string): Promise<{ copied: number }> {
  const { code, stdout, stderr } = await gitaly(copyArgs, { env: { ...env, FROM: from, TO: to } });
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

function serve(cluster: ScratchCluster, name: string, store: string) {
  return startGitaly(join(cluster.root, name), [], { ...cluster.env, GITALY_OBJECT_STORAGE_URL: store });
}

async function expectRefused(cluster: ScratchCluster, store: string, remedy: string): Promise<void> {
  await using node = serve(cluster, "refused", store);
  await expect(node.ready()).rejects.toThrow(remedy);
}

describe.skipIf(missing !== undefined && !required)("with MinIO", { concurrent: true }, () => {
  let minio: S3Server;
  beforeAll(async () => {
    minio = await startMinio();
    return async () => await minio[Symbol.asyncDispose]();
  });

  test("directory to S3 to Azure to directory, under pushes and collection and with a killed pass", async () => {
    await using azurite = await startAzurite();
    await using cluster = new ScratchCluster({ ...env, ...withoutDatabase });
    const { node, user, work, refsOn, expectIntact, store } = await populate(cluster);
    const [s3, azure, last] = [await minio.createBucket(), await azurite.createBucket(), join(cluster.root, "last")];
    const Bucket = new URL(s3).hostname;
    let pushes = 0;
    let isPushing = true;
    // A purge repacks, and deletes the replaced packs at once.
    const dropAndCollect = async () => {
      const commit = (await user.git(work, "commit-tree", "-m", `dropped ${pushes}`, "main^{tree}")).trim();
      for (const from of [commit, ""]) await user.git(work, "push", "--quiet", "--no-verify", "origin", `${from}:refs/heads/dropped`);
      const { deleted_files } = await cluster.json<{ deleted_files: number }>(node, "repo", "purge", "app.git", commit, "--yes");
      expect(deleted_files).toBeGreaterThan(0);
    };
    const pushing = (async () => {
      for (; isPushing; pushes++) {
        await user.commit(work, `${pushes}.txt`, randomBytes(10_000));
        await user.git(work, "push", "--quiet", "--no-verify", "origin", "main", `main:refs/heads/b${pushes}`);
        if (pushes % 8 === 7) await dropAndCollect();
      }
    })();
    pushing.catch(() => {});
    try {
      await until("some pushes are done", () => pushes >= 8, 60_000);
      const killed = startCommand(copyArgs, { ...env, FROM: store, TO: s3 });
      const hasRecord = async () =>
        Boolean((await minio.client.send(new ListObjectsV2Command({ Bucket, Prefix: "prefix/repos/" }))).KeyCount);
      await until("the copy has written a record", hasRecord, 60_000);
      killed.child.kill("SIGKILL");
      expect(await killed.ended).toBe("SIGKILL");
      await expectRefused(cluster, s3, "unfinished copy; let gitaly store copy finish, or run it again");
      await copy(store, s3);
      await copy(s3, azure);
    } finally {
      isPushing = false;
      await pushing;
    }
    await copy(azure, join(cluster.root, "early"));
    await expectIntact(await cluster.adopt(serve(cluster, "on-early", join(cluster.root, "early"))));

    const refs = await refsOn(node);
    expect(await node.stop()).toBe(0);
    expect((await copy(store, s3)).copied).toBeGreaterThan(0);
    await copy(s3, azure);
    await copy(azure, last);
    const moved = await cluster.adopt(serve(cluster, "on-last", last));
    expect(await refsOn(moved)).toEqual(refs);
    await expectIntact(moved);
  }, 240_000);

  test("a node moves from its embedded store to a bucket with its catalog, and rclone's copies are converted", async () => {
    await using cluster = new ScratchCluster(env);
    const { node, user, work, refsOn, expectIntact, store } = await populate(cluster);
    const refs = await refsOn(node);
    expect(await node.stop()).toBe(0);
    const bucket = await minio.createBucket();
    await copy(store, bucket);
    const moved = await cluster.adopt(serve(cluster, "first", bucket));
    expect(await refsOn(moved)).toEqual(refs);
    await user.git(work, "push", "--quiet", cluster.url(moved, "app.git"), "main:after-move");
    const rebuild = ["catalog", "rebuild", "--json", "--data-dir", moved.dataDir];
    const rebuilt = await gitaly(rebuild, { env: { ...env, GITALY_OBJECT_STORAGE_URL: bucket } });
    expect(JSON.parse(rebuilt.stdout || "{}"), rebuilt.stderr).toMatchObject({ complete: true, rows: 2, removed: 0 });
    expect(await moved.stop()).toBe(0);
    expect(moved.output.stdout + moved.output.stderr).not.toMatch(/another cluster/);

    const remote = (url: string) => `:s3:${new URL(url).hostname}/prefix`;
    const credentials = ["--s3-access-key-id", accessKey, "--s3-secret-access-key", secretKey];
    const flags = ["--config", "/dev/null", "--s3-provider", "Minio", "--s3-endpoint", minio.endpoint, ...credentials];
    const sync = (from: string, to: string) => promisify(execFile)(rclone.path, ["sync", from, to, ...flags], { env });
    const [fannedOut, flat] = [await minio.createBucket(), join(cluster.root, "flat")];
    await sync(store, remote(fannedOut));
    await sync(remote(bucket), flat);
    for (const [i, synced] of [fannedOut, flat].entries()) {
      await expectRefused(cluster, synced, "convert it with gitaly store copy THIS_STORE EMPTY_STORE");
      const converted = join(cluster.root, `converted-${i}`);
      await copy(synced, converted);
      const args = ["--object-storage", converted];
      await expectIntact(await cluster.adopt(startGitaly(join(cluster.root, `on-${i}`), args, { ...env, ...withoutDatabase })));
    }
  }, 240_000);
});
