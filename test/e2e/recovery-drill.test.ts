import { createHash, randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { DeleteObjectCommand, GetObjectCommand, ListObjectsV2Command, PutObjectCommand } from "@aws-sdk/client-s3";
import { expect, test } from "vitest";
import { errnoOf } from "../../src/base/index.ts";
import { encodeRepositoryPath, generationsPrefix } from "../../src/storage/records/keys.ts";
import { until } from "../support/base/until.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { gitaly, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";
import { minioMissing, startMinio } from "../support/storage/minio.ts";
import type { S3Server } from "../support/storage/s3-server.ts";

const { missing, required } = peerSuite("the recovery drill", minioMissing);
/** Limits the CPU that the pushes take. */
const pushIntervalMs = 500;

/** Pushes a new commit to a new branch of `busy.git` through each node in turn, until it is disposed. */
class Pusher implements AsyncDisposable {
  /** Lines as `git ls-remote` prints them. */
  readonly acknowledged: string[] = [];
  /** What git printed. */
  readonly failures: string[] = [];
  readonly #ended: Promise<void>;
  #isStopped = false;

  constructor(repo: TempRepo, urls: readonly string[]) {
    this.#ended = this.#run(repo, urls);
    this.#ended.catch(() => {});
  }

  /** Waits until three more pushes are acknowledged. */
  async progress(): Promise<void> {
    const wanted = this.acknowledged.length + 3;
    await until(
      "pushes are acknowledged",
      () => this.acknowledged.length >= wanted,
      60_000,
      () => this.failures.slice(-3),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await this.#ended;
  }

  async #run(repo: TempRepo, urls: readonly string[]): Promise<void> {
    for (let n = 0; !this.#isStopped; n++) {
      const commit = await repo.commit("file", String(n));
      const { code, stderr } = await repo.tryGit("push", "--quiet", urls[n % urls.length] ?? "", `main:refs/heads/b${n}`);
      if (code === 0) this.acknowledged.push(`${commit}\trefs/heads/b${n}`);
      else this.failures.push(stderr);
      await pause(pushIntervalMs);
    }
  }
}

/** The keys of the packs in a store that have this content. */
async function packsWith(digest: string, store: string, { client }: S3Server): Promise<string[]> {
  const { Contents = [] } = await client.send(new ListObjectsV2Command({ Bucket: new URL(store).hostname, Prefix: "prefix/pools/" }));
  return Contents.flatMap(({ Key = "" }) => (Key.endsWith(`.${digest}.pack`) ? [Key] : []));
}

/** Dates a repository's records a month back, with the header that MinIO's replication uses. */
async function backdateRecords(path: string, store: string, { client }: S3Server): Promise<void> {
  const Bucket = new URL(store).hostname;
  const Prefix = `prefix/${generationsPrefix(encodeRepositoryPath(path))}`;
  for (const { Key } of (await client.send(new ListObjectsV2Command({ Bucket, Prefix }))).Contents ?? []) {
    const Body = await (await client.send(new GetObjectCommand({ Bucket, Key }))).Body?.transformToByteArray();
    const put = new PutObjectCommand({ Bucket, Key, Body: Body ?? "" });
    put.middlewareStack.add(
      (next) => (args) => {
        const { headers } = args.request as { headers: Record<string, string> };
        headers["x-minio-source-mtime"] = new Date(Date.now() - 30 * 86_400_000).toISOString();
        return next(args);
      },
      { step: "build" },
    );
    await client.send(put);
  }
}

/** The caches change while they are searched. */
function unlessGone<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch (error) {
    if (errnoOf(error) !== "ENOENT") throw error;
    return fallback;
  }
}

function packsBelow(dir: string): string[] {
  return unlessGone(() => readdirSync(dir, { withFileTypes: true }), []).flatMap((entry) => {
    if (entry.isDirectory()) return packsBelow(join(dir, entry.name));
    return entry.name.endsWith(".pack") ? [join(dir, entry.name)] : [];
  });
}

/** The packs in the nodes' caches that contain these bytes, with their digests. */
function cachedPacksWith(content: Buffer, nodes: readonly ClusterNode[]): { file: string; digest: string }[] {
  const packs = nodes.flatMap(({ dataDir }) => packsBelow(join(dataDir, "cache")));
  return packs.flatMap((file) => {
    const bytes = unlessGone(() => readFileSync(file), Buffer.alloc(0));
    return bytes.includes(content) ? [{ file, digest: createHash("sha256").update(bytes).digest("hex") }] : [];
  });
}

test.skipIf(missing !== undefined && !required)(
  "three nodes under pushes recover from a force-push, an old removal and a lost pack, and move with one node left behind",
  async () => {
    await using minio = await startMinio();
    const [OLD, NEW, BACKUP] = [await minio.createBucket(), await minio.createBucket(), await minio.createBucket()];
    const settings = { GITALY_DRAIN_LINGER: "100ms", AWS_EC2_METADATA_DISABLED: "true", ...withoutDatabase };
    await using cluster = new ScratchCluster({ ...settings, OLD, NEW, BACKUP });
    const listeners = [await reserveListeners(), await reserveListeners(), await reserveListeners()];
    const joinAll = listeners.flatMap(([, grpc]) => ["--join-addr", `http://${grpc}`]);
    const serve = (i: number, store: string) =>
      startGitaly(join(cluster.root, `n${i}`), [...(listeners[i] ?? []), ...joinAll], { ...cluster.env, GITALY_OBJECT_STORAGE_URL: store });
    const start = (i: number, store: string) => cluster.adopt(serve(i, store));
    const [a, b, forgotten] = await Promise.all([start(0, OLD), start(1, OLD), start(2, OLD)]);
    await cluster.settled();
    /** Runs the built program. Only the setup runs its commands in this process. */
    const run = async (...args: string[]) => {
      const { code, stdout, stderr } = await gitaly([...args, "--json"], cluster);
      if (code !== 0) throw new Error(`gitaly ${args.join(" ")} failed with ${code}: ${stdout}${stderr}`);
      return JSON.parse(stdout);
    };
    const runOn = ({ facts }: ClusterNode, ...args: string[]) => run(...args, "--addr", `http://${facts.grpc}`);
    const copy = (...args: string[]) => run("store", "copy", ...args);

    await using work = await TempRepo.create();
    await using busy = await TempRepo.create();
    const url = (path: string) => cluster.url(a, path);
    const refsOf = async (path: string) => (await work.git("ls-remote", "--refs", url(path))).split("\n");
    /** Creates a repository, and pushes one commit. Random content is not compressed, so it identifies the pack. */
    const create = async (path: string, ...command: string[]) => {
      const content = randomBytes(1000);
      await cluster.json(a, "repo", ...command, path);
      await work.git("checkout", "--quiet", "--orphan", path);
      const commit = await work.commit("file", content);
      await work.git("push", "--quiet", url(path), "HEAD:refs/heads/main");
      await expectClone(path, content);
      return { commit, content, packs: cachedPacksWith(content, cluster.nodes) };
    };
    let clones = 0;
    const expectClone = async (path: string, content: Buffer) => {
      const dir = join(cluster.root, `clone-${clones++}`);
      await work.git("clone", "--quiet", url(path), dir);
      expect(readFileSync(join(dir, "file"))).toEqual(content);
    };
    await cluster.json(a, "repo", "create", "busy.git");
    // As a fork, it is collected by a `repo gc` of its source, without a wait for the daily sweep.
    const removed = await create("removed.git", "fork", "busy.git");
    const [damaged, forced] = [await create("damaged.git", "create"), await create("forced.git", "create")];
    await using pusher = new Pusher(
      busy,
      [a, b, forgotten].map((node) => cluster.url(node, "busy.git")),
    );
    await pusher.progress();
    await copy("env:OLD", "env:BACKUP");

    // 1. Undo a force-push. The branch that was pushed after it stays.
    const unrelated = await work.git("commit-tree", "-m", "Unrelated", "HEAD^{tree}");
    for (const name of ["main", "later"])
      await work.git("push", "--quiet", "--force", url("forced.git"), `${unrelated}:refs/heads/${name}`);
    const history = await cluster.json<{ undo: string | null }[]>(b, "repo", "history", "forced.git");
    const [undo = "", ...others] = history.flatMap((change) => change.undo ?? []);
    expect([undo, others]).toEqual([expect.stringMatching(/^gitaly repo restore forced.git --generation \d+ --ref refs.heads.main/), []]);
    await runOn(b, ...undo.split(" ").slice(1, 8));
    expect(await refsOf("forced.git")).toEqual([`${unrelated}\trefs/heads/later`, `${forced.commit}\trefs/heads/main`]);

    // 2. Recover a repository whose files were collected after the retention.
    const packsOf = ({ packs }: typeof removed) => packsWith(packs[0]?.digest ?? "", OLD, minio);
    expect(await packsOf(removed)).toHaveLength(1);
    await cluster.json(a, "repo", "rm", "removed.git", "--yes");
    await backdateRecords("removed.git", OLD, minio);
    await cluster.json(a, "repo", "gc", "busy.git");
    expect(await packsOf(removed)).toEqual([]);
    await runOn(b, "repo", "restore", "removed.git", "--from", "env:BACKUP");
    await expectClone("removed.git", removed.content);

    // 3. Repair a pack that neither the store nor any cache has.
    const [Key] = await packsOf(damaged);
    await minio.client.send(new DeleteObjectCommand({ Bucket: new URL(OLD).hostname, Key }));
    for (const { file } of cachedPacksWith(damaged.content, cluster.nodes)) rmSync(file, { force: true });
    await expect(runOn(a, "repo", "fsck", "damaged.git", "--repair")).rejects.toThrow("failed with 1");
    expect(await runOn(a, "repo", "fsck", "damaged.git", "--repair", "--from", "env:BACKUP")).toMatchObject({ problems: [] });
    expect(await packsOf(damaged)).toContain(Key);
    await pusher.progress();
    expect(pusher.failures).toEqual([]);

    // 4. Move the store while all nodes run, and restart only two of them on the new one.
    await copy("--move", "env:OLD", "env:NEW");
    expect(await Promise.all([a.stop(), b.stop()])).toEqual([0, 0]);
    await cluster.settled(await Promise.all([start(0, NEW), start(1, NEW)]));
    await pusher.progress();
    const refused = await busy.tryGit("push", cluster.url(forgotten, "forced.git"), "main:refs/heads/lost");
    expect([refused.code === 0, refused.stderr]).toEqual([false, expect.stringContaining("the object store was moved")]);
    expect((await fetch(`http://${forgotten.facts.http}/-/ready`)).status).toBe(503);
    const status = await gitaly(["status", "--addr", `http://${forgotten.facts.grpc}`], cluster);
    expect(status.stdout).toMatch(/FAIL.*the object store was moved/);

    await copy("env:NEW", "env:BACKUP");
    await pusher[Symbol.asyncDispose]();
    await work.git("clone", "--quiet", "--mirror", url("busy.git"), join(cluster.root, "busy.git"));
    const cloned = await work.git("ls-remote", join(cluster.root, "busy.git"));
    expect(cloned.split("\n")).toEqual(expect.arrayContaining(pusher.acknowledged));
    for (const [path, { content }] of Object.entries({ removed, damaged, forced })) await expectClone(`${path}.git`, content);
  },
  300_000,
);
