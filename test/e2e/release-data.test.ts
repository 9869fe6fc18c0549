import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { systemClock, systemRandom } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { SnapshotFile } from "../../src/db/discovery/snapshot-file.ts";
import { PositionTokens } from "../../src/db/sticking/position-tokens.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { releases } from "../support/releases/builds.ts";
import { advertisedRefs, fixtureUser, libraryInputs, readManifest } from "../support/releases/fixture.ts";
import { OpenedFixture } from "../support/releases/open-fixture.ts";
import { commitFile } from "../support/releases/scenario.ts";

const named = (relativePath: string) => ({ repository: { storageName: "default", relativePath } });

// The tests of one release share its cluster and run in order: first those that read, then those that write.
describe.each(releases)("the data that $commit wrote", ({ commit }) => {
  const { list, repositories, removed, library, postgres, gossip, extras } = readManifest(commit);
  let cluster: OpenedFixture;
  let client: GitalyClient;
  let catalogDiff: unknown;

  beforeAll(async () => {
    cluster = new OpenedFixture(commit);
    await cluster.restore();
    // Before any node runs, since nodes would repair the catalog from the store without saying so.
    catalogDiff = await cluster.offline(["catalog", "rebuild", "--data-dir", cluster.founderDir]);
    await cluster.start();
    client = new GitalyClient({ addresses: cluster.nodes.map(({ grpc }) => grpc) });
    return () => client[Symbol.asyncDispose]();
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  test("has a catalog that agrees with the store", async () => {
    expect(catalogDiff).toMatchObject({ stored: list.length + removed.length, added: 0, corrected: 0, removed: 0, damaged: 0 });
    expect(await cluster.command("repo", "list")).toMatchObject(list);
  });

  test("has a database directory of the embedded PostgreSQL's major version", async () => {
    expect((await readFile(join(cluster.founderDir, "postgres", "PG_VERSION"), "utf8")).trim()).toBe(postgres);
  });

  test("lets the nodes keep their names and find each other", async () => {
    expect(cluster.nodes.map(({ node }) => node)).toEqual(Object.keys(gossip));
    const members = Object.keys(gossip).map((name) => ({ name, status: "ready" }));
    await expect.poll(() => cluster.command("members")).toMatchObject(members);
  });

  test.each(repositories)("has $path with the same refs, settings, owners and history", async ({ path, info, refs, owners, history }) => {
    expect(await advertisedRefs(cluster.url(path))).toBe(refs);
    expect(await cluster.command("repo", "info", path)).toMatchObject(info);
    await expect.poll(() => client.cluster.route(named(path))).toMatchObject({ owners: owners.map((name) => ({ name })) });
    if (history) expect(await cluster.command("repo", "history", path, "--limit", "3")).toMatchObject(history);
  });

  test("has a position token and a discovery snapshot that are still read", async () => {
    const { nowMs, secret, positions, identity, servers } = libraryInputs;
    const deps = { clock: { ...systemClock, now: () => nowMs }, random: systemRandom };
    expect(new PositionTokens({ secret }, deps).verify(library.positionToken)).toEqual({ verdict: "valid", positions });
    const file = join(cluster.dir, "snapshot.json");
    await writeFile(file, library.snapshot);
    expect(await new SnapshotFile({ file, identity, maxAgeMs: 1000 }, deps).load()).toMatchObject({ servers });
  });

  if (extras) {
    test("has a pending hook delivery, which arrives", async () => {
      await expect.poll(() => cluster.delivered).toMatchObject([extras.pendingHook]);
    });

    test("has a token that opens its repository and no other", async () => {
      const { path, token } = extras.token;
      expect(await advertisedRefs(cluster.url(path, token))).toContain("refs/heads/main");
      expect((await runGit(["ls-remote", cluster.url("empty.git", token)])).code).not.toBe(0);
    });

    test("has LFS objects, also through a fork, and a lock that its owner can release", async () => {
      const { paths, file, content, locks } = extras.lfs;
      const user = new GitLfsUser(join(cluster.dir, "home"), fixtureUser);
      const dirs = paths.map((_, i) => join(cluster.dir, `lfs-${i}`));
      for (const [i, dir] of dirs.entries()) {
        await user.git(cluster.dir, "clone", "--quiet", cluster.url(paths[i] as string), dir);
        expect(await readFile(join(dir, file), "utf8")).toBe(content);
      }
      const [work = ""] = dirs;
      expect(JSON.parse(await user.git(work, "lfs", "locks", "--json"))).toEqual(locks);
      await user.git(work, "lfs", "unlock", file);
      expect(JSON.parse(await user.git(work, "lfs", "locks", "--json"))).toEqual([]);
    });
  }

  test.each(repositories)("lets $path be cloned whole and pushed to", async ({ path, info }) => {
    const [work, url] = [join(cluster.dir, `clone-${repositories.findIndex((each) => each.path === path)}`), cluster.url(path)];
    await git("-c", "fetch.fsckObjects=true", "clone", "--quiet", url, work);
    await commitFile(work, "after-the-upgrade");
    await git("-C", work, "push", "--quiet", "origin", "HEAD:refs/heads/upgraded");
    expect(await advertisedRefs(url)).toContain(`${(await git("-C", work, "rev-parse", "HEAD")).trim()}\trefs/heads/upgraded`);
    expect(await client.cluster.checkRepository({ ...named(path), content: true })).toMatchObject({ problems: [] });
    expect(await git("-C", work, "rev-parse", "--show-object-format")).toBe(`${info.object_format}\n`);
  });

  test.each(removed)("has $path as removed, and it can be restored", async ({ path, refs }) => {
    expect((await runGit(["ls-remote", cluster.url(path)])).stderr).toContain("not found");
    await cluster.command("repo", "restore", path, "--generation", "2");
    expect(await advertisedRefs(cluster.url(path))).toBe(refs);
  });
});
