import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { type Logger, silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { type ServicesNode, startServicesNode } from "../../support/grpc/services-node.ts";
import { writeHook } from "../../support/hooks/hook-scenes.ts";
import { named, plain } from "../../support/repository/repository-scenes.ts";
import { type StandaloneNode, startStandaloneNode } from "../../support/repository/standalone-node.ts";

let dir: Awaited<ReturnType<typeof tempDir>>;
let standalone: StandaloneNode;
let cluster: [ServicesNode, ServicesNode];
const warnings: unknown[] = [];
const logger: Logger = { ...silentLogger, child: () => logger, warn: (_message, fields) => void warnings.push(fields) };
const at = (...names: string[]) => join(dir.path, ...names);
const clusterHooksOf = (path: string) => at("hooks", "repositories", path, "custom_hooks");

beforeAll(async () => {
  dir = await tempDir();
  await mkdir(at("standalone"));
  standalone = await startStandaloneNode(at("standalone"), { logger });
  const hooks = { customHooksDir: at("hooks") };
  cluster = [await startServicesNode(dir.path, "n1", { hooks }), await startServicesNode(dir.path, "n2", { hooks })];
});

afterAll(async () => {
  for (const part of [standalone, ...cluster, dir]) await part[Symbol.asyncDispose]();
});

const recipes = (out: string) => `set -e
mirror=${out}/$(basename "$PWD")
[ -d $mirror ] || (unset GIT_DIR; git init -q --bare $mirror)
git push -q --mirror $mirror
git --work-tree=${out}/www checkout -q -f main
rm -rf ${out}/fresh
git clone -q . ${out}/fresh
[ -d ${out}/pulled ] || git clone -q . ${out}/pulled
cd ${out}/pulled
unset GIT_DIR
git pull -q --ff-only`;

test("mirror, checkout, clone and pull give what they give under stock git, whichever node receives a push", async () => {
  await using work = await TempRepo.create();
  await work.git("init", "-q", "--bare", "-b", "main", at("app.git"));
  await standalone.repositories.create(named("app.git"), plain, neverAborted);
  await cluster[0].deps.repositories().create(named("app.git"), plain, neverAborted);
  const servers = [
    { out: at("out-stock"), hooks: at("app.git", "hooks"), urls: [dir.path] },
    { out: at("out-standalone"), hooks: join(standalone.root, "app.git", "custom_hooks"), urls: [standalone.url] },
    { out: at("out-cluster"), hooks: clusterHooksOf("app.git"), urls: cluster.map(({ url }) => url) },
  ];
  for (const { out, hooks } of servers) {
    await writeHook(hooks, "post-receive", recipes(out));
    await mkdir(join(out, "www"), { recursive: true });
    await writeFile(join(out, "www", "upload"), "untracked");
  }
  const filesIn = async (path: string) => (await readdir(path, { recursive: true })).filter((name) => !name.startsWith(".git")).sort();
  const resultsIn = async (out: string) => ({
    www: await filesIn(join(out, "www")),
    fresh: await filesIn(join(out, "fresh")),
    pulled: await filesIn(join(out, "pulled")),
    mirror: await work.git("ls-remote", "--refs", join(out, "app.git")),
  });
  let pushes = 0;
  const push = async (www: readonly string[], ...refspecs: string[]) => {
    const results: object[] = [];
    for (const { out, urls } of servers) {
      const { stderr } = await work.tryGit("push", "-q", `${urls[pushes % urls.length]}/app.git`, ...refspecs);
      results.push({ stderr, ...(await resultsIn(out)) });
    }
    pushes++;
    expect(results[0]).toMatchObject({ stderr: "", www });
    expect(results).toEqual(servers.map(() => results[0]));
  };

  await work.commit("a", "one\n");
  await push(["a", "upload"], "main", "main:topic", "main:refs/tags/v1");
  await work.git("mv", "a", "b");
  await work.commit("c", "two\n");
  await push(["b", "c", "upload"], "main");
  await work.git("rm", "-q", "c");
  await work.commit("d", "three\n");
  await push(["b", "d", "upload"], "main", ":topic");

  // A clone must not borrow objects from a cache.
  expect(await filesIn(at("out-cluster", "fresh", ".git", "objects", "info"))).toEqual([]);
  await work.git("-C", at("out-cluster", "pulled"), "fsck");
});

test("a pull in a clone fails visibly unless the script unsets GIT_DIR, and changes neither repository", async () => {
  await using work = await TempRepo.create();
  const first = await work.commit("a", "one\n");
  await work.git("clone", "-q", ".", at("clone"));
  await work.commit("a", "two\n");
  await standalone.repositories.create(named("pull.git"), plain, neverAborted);
  await cluster[0].deps.repositories().create(named("pull.git"), plain, neverAborted);
  for (const [{ url }, hooks] of [
    [standalone, join(standalone.root, "pull.git", "custom_hooks")],
    [cluster[0], clusterHooksOf("pull.git")],
  ] as const) {
    await writeHook(hooks, "post-receive", `cd ${at("clone")}; git pull || echo failed; git reset --hard ${first} || echo failed`);
    const { stderr } = await work.tryGit("push", "-q", `${url}/pull.git`, "main");
    expect(stderr.match(/failed/g)).toHaveLength(2);
    expect(await work.git("ls-remote", `${url}/pull.git`, "main")).not.toContain(first);
    expect(await work.git("-C", at("clone"), "status", "--porcelain")).toBe("");
  }
});

test("a standalone node logs once that a hook in git's own directory does not run", async () => {
  await standalone.repositories.create(named("stock.git"), plain, neverAborted);
  await using work = await TempRepo.create();
  await work.commit("a", "one\n");
  await work.git("push", "-q", `${standalone.url}/stock.git`, "main");
  await writeHook(join(standalone.root, "stock.git", "hooks"), "pre-receive", "exit 1");
  for (const branch of ["one", "two"]) await work.git("push", "-q", `${standalone.url}/stock.git`, `main:${branch}`);
  expect(warnings).toEqual([{ ...named("stock.git"), files: [join(standalone.root, "stock.git", "hooks", "pre-receive")] }]);
});

test("in a cluster, a script's ref update fails instead of getting lost, and a push to the URL works", async () => {
  const [{ url, deps }] = cluster;
  await deps.repositories().create(named("tags.git"), plain, neverAborted);
  const script = `grep -q heads || exit 0; git tag lost main; git push -q ${url}/tags.git main:refs/tags/kept`;
  await writeHook(clusterHooksOf("tags.git"), "post-receive", script);
  await using work = await TempRepo.create();
  await work.commit("a", "one\n");
  const { stderr } = await work.tryGit("push", "-q", `${url}/tags.git`, "main");
  expect(stderr).toContain("refs/tags/lost: a hook in a cluster cannot update refs");
  expect((await work.git("ls-remote", "--tags", `${url}/tags.git`)).match(/refs.*/g)).toEqual(["refs/tags/kept"]);
});

test("in a cluster, a recreated repository has nothing of its predecessor, and a removed copy is made again", async () => {
  const [{ url, deps, cacheDir }] = cluster;
  const repositories = deps.repositories();
  await mkdir(at("again"));
  await writeHook(clusterHooksOf("again.git"), "post-receive", `echo "[$(git ls-files)]"; git --work-tree=${at("again")} checkout -q -f`);
  await using work = await TempRepo.create();
  await work.commit("a", "one\n");
  const indexAtPushOf = async (branch: string) => (await work.tryGit("push", "-q", `${url}/again.git`, `main:${branch}`)).stderr.trim();
  await repositories.create(named("again.git"), plain, neverAborted);
  expect(await indexAtPushOf("main")).toBe("remote: []");
  await rm(join(cacheDir, "tmp", "hooks"), { recursive: true });
  expect(await indexAtPushOf("other")).toBe("remote: [a]");
  await repositories.remove(named("again.git"), neverAborted);
  await repositories.create(named("again.git"), plain, neverAborted);
  expect(await indexAtPushOf("main")).toBe("remote: []");
});
