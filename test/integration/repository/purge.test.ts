import { randomBytes } from "node:crypto";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { writeHook } from "../../support/hooks/hook-scenes.ts";
import { downloadLfs, lfsOid, uploadLfs } from "../../support/server/model/lfs.ts";
import { repositoryAt } from "../../support/server/model/world.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

// Random bytes do not compress, so a pack holds them as they are.
const secret = randomBytes(4096);
const lfsSecret = randomBytes(32).toString("hex");

let fixture: ServerFixture;
let nodes: ServerNode[];
let client: GitalyClient;
let work: string;
let blob: string;

const clientOf = ({ server }: ServerNode) => new GitalyClient({ addresses: [server.info.grpc], deadlineMs: 100_000 });
const first = () => nodes[0] as ServerNode;
const urlOf = (path: string) => `http://${first().server.info.http}/${path}`;
const store = () => join(first().dataDir, "objects");
const caches = () => nodes.map(({ dataDir }) => join(dataDir, "cache"));
const rewrite = (path: string) => git("-C", work, "push", "-q", "--force", urlOf(path), "main~1:refs/heads/main");
const fork = (source: string, path: string) =>
  client.repository.createFork({ repository: repositoryAt(path), sourceRepository: repositoryAt(source) });
const purge = (path: string, ...args: string[]) =>
  runFakeCli(["repo", "purge", path, ...args, "--yes", "--addr", `http://${first().server.info.grpc}`], { deps: { connect: openClient } });

beforeEach(async () => {
  fixture = await ServerFixture.open();
  nodes = [await fixture.start("n1", { "node-name": "n1" }, { toml: `[hooks]\ncustom_hooks_dir = "${join(fixture.root, "hooks")}"\n` })];
  await first().server.whenReady(neverAborted);
  client = clientOf(first());
  work = join(fixture.root, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
  await writeFile(join(work, "key"), secret);
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "-q", "-m", "leak");
  blob = (await git("-C", work, "rev-parse", "HEAD:key")).trim();
  await client.repository.createRepository({ repository: repositoryAt("a.git") });
  await git("-C", work, "push", "-q", urlOf("a.git"), "main");
  await uploadLfs(urlOf("a.git"), lfsSecret);
  return async () => {
    await client.close();
    await fixture[Symbol.asyncDispose]();
  };
});

async function addNodes(...names: string[]): Promise<void> {
  for (const name of names) nodes.push(await fixture.start(name, { "node-name": name, "join-addr": `http://${first().server.info.grpc}` }));
  for (const node of nodes) {
    await node.server.whenReady(neverAborted);
    await using own = clientOf(node);
    await until(
      "every member is ready",
      async () => (await own.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === nodes.length,
    );
  }
}

async function warmEverywhere(...paths: string[]): Promise<void> {
  for (const node of nodes) {
    await using own = clientOf(node);
    await readAll(own.cluster.warmRepositories({ repositories: paths.map(repositoryAt) }));
  }
}

/** Whether any file below the directory contains the bytes. */
async function holds(dir: string, bytes: Buffer | string): Promise<boolean> {
  // The nodes delete directories in the background.
  for (const entry of await readdir(dir, { withFileTypes: true }).catch(() => [])) {
    const path = join(dir, entry.name);
    if (entry.isDirectory() && (await holds(path, bytes))) return true;
    if (entry.isFile() && (await readFile(path).catch(() => undefined))?.includes(bytes)) return true;
  }
  return false;
}

const placesOf = (bytes: Buffer | string) => Promise.all([store(), ...caches()].map((dir) => holds(dir, bytes)));

test("a purge erases a secret from the store and three caches, once the forks that it names are purged too", async () => {
  await addNodes("n2", "n3");
  await fork("a.git", "fork.git");
  await fork("a.git", "removed.git");
  await client.repository.removeRepository({ repository: repositoryAt("removed.git") });
  await warmEverywhere("a.git", "fork.git");
  const objects = [blob, "--lfs", lfsOid(lfsSecret)];
  expect(await purge("a.git", ...objects)).toMatchObject({ code: 1, stderr: expect.stringContaining("a ref still reaches the object") });
  expect(await placesOf(secret)).toEqual([true, true, true, true]);
  expect(await downloadLfs(urlOf("fork.git"), lfsSecret)).toBe(lfsSecret);

  await rewrite("a.git");
  const partial = await purge("a.git", ...objects);
  expect(partial.code).toBe(1);
  expect(partial.stdout).toMatch(/^fork.git still has a copy.*\nremoved.git still has a copy.*\na.git: .* incomplete\n$/);
  expect(await holds(store(), lfsSecret)).toBe(false);
  await git("clone", "-q", urlOf("fork.git"), join(fixture.root, "of-fork"));

  await rewrite("fork.git");
  expect(JSON.parse((await purge("fork.git", blob, "--json")).stdout)).toMatchObject({ complete: false, holders: ["removed.git"] });
  expect(await purge("removed.git", blob)).toMatchObject({ code: 0, stdout: expect.stringContaining("no copy is left") });
  expect(await placesOf(secret)).toEqual([false, false, false, false]);

  for (const path of ["a.git", "fork.git"]) {
    expect((await client.cluster.checkRepository({ repository: repositoryAt(path), content: true })).problems).toEqual([]);
    await git("clone", "-q", urlOf(path), join(fixture.root, path));
    expect((await runGit(["-C", join(fixture.root, path), "fetch", "-q", "origin", blob])).code).not.toBe(0);
  }
  await expect(client.cluster.restoreRepository({ repository: repositoryAt("a.git"), generation: 2 })).rejects.toMatchObject({
    code: "not_found",
  });
  expect(await purge("a.git", blob)).toMatchObject({ code: 0, stdout: expect.stringContaining(`${blob} was not in the store`) });
});

test("a purge removes the copies in which post-receive scripts ran, also those of forks", async () => {
  await writeHook(join(fixture.root, "hooks", "post-receive.d"), "log", "git log -1");
  await fork("a.git", "fork.git");
  for (const path of ["a.git", "fork.git"]) await rewrite(path);
  expect(await holds(join(first().dataDir, "cache", "tmp", "hooks"), secret)).toBe(true);
  await purge("fork.git", blob);
  expect(await purge("a.git", blob)).toMatchObject({ code: 0 });
  expect(await placesOf(secret)).toEqual([false, false]);
});

test("a purge reaches an earlier repository at the path, and names a node that is down", async () => {
  await addNodes("n2");
  await warmEverywhere("a.git");
  await client.repository.removeRepository({ repository: repositoryAt("a.git") });
  await client.repository.createRepository({ repository: repositoryAt("a.git") });
  await nodes[1]?.server.destroy();
  const { code, stdout } = await purge("a.git", blob, "--lfs", lfsOid(lfsSecret));
  expect([code, stdout]).toEqual([1, expect.stringMatching(/^the cache of node n2 was not purged: .*\na.git: .* incomplete\n$/)]);
  expect([await placesOf(secret), await holds(store(), lfsSecret)]).toEqual([[false, false, true], false]);
});

test("the purge of a fork's LFS object names the source that has it, and deletes it once that source has ended", async () => {
  await fork("a.git", "fork.git");
  const result = async () => JSON.parse((await purge("fork.git", "--lfs", lfsOid(lfsSecret), "--json")).stdout);
  expect(await result()).toMatchObject({ complete: false, holders: ["a.git"], not_found: [] });
  expect(await downloadLfs(urlOf("a.git"), lfsSecret)).toBe(lfsSecret);
  await client.repository.removeRepository({ repository: repositoryAt("a.git") });
  await purge("a.git", "1".repeat(40));
  expect(await downloadLfs(urlOf("fork.git"), lfsSecret)).toBe(lfsSecret);
  expect(await result()).toMatchObject({ complete: true });
  expect(await holds(store(), lfsSecret)).toBe(false);
});

test("a pack that nobody accounts for, and that cannot be searched, leaves the purge incomplete", async () => {
  await rewrite("a.git");
  const [pool] = await readdir(join(store(), "pools"));
  const key = `pools/${pool}/p/${"e".repeat(32)}.0.${"f".repeat(32)}.${"0".repeat(64)}.pack`;
  await writeFile(join(store(), key), "leftover");
  expect(await purge("a.git", blob)).toMatchObject({ code: 1, stdout: expect.stringContaining(`the store keeps ${key}`) });
});

test("a retained pack of a fork that has lost its index leaves the purge incomplete", async () => {
  const [pool] = await readdir(join(store(), "pools"));
  const artifacts = join(store(), "pools", `${pool}`, "p");
  const indexes = (await readdir(artifacts)).filter((name) => name.endsWith(".idx"));
  await fork("a.git", "removed.git");
  await client.repository.removeRepository({ repository: repositoryAt("removed.git") });
  await rewrite("a.git");
  await client.cluster.collectGarbage({ repository: repositoryAt("a.git"), atOnce: true });
  for (const name of indexes) await rm(join(artifacts, name));
  expect(await purge("a.git", blob)).toMatchObject({ code: 1, stdout: expect.stringContaining("cannot be searched without its index") });
});
