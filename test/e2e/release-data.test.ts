import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { SnapshotFile } from "../../src/db/discovery/snapshot-file.ts";
import { PositionTokens } from "../../src/db/sticking/position-tokens.ts";
import { openFilesystemStore } from "../../src/objectstore/index.ts";
import { listChangeMarks } from "../../src/storage/changes/change-marks.ts";
import { changedRepositories } from "../../src/storage/changes/changed-repositories.ts";
import type { Generation } from "../../src/storage/index.ts";
import { encodeRepositoryPath } from "../../src/storage/records/keys.ts";
import { layerOf } from "../../src/storage/records/labels.ts";
import { leaseStatus } from "../support/cluster/leased-repository.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { GitalyCaller } from "../support/grpc/gitaly-scene.ts";
import { poolCalls } from "../support/grpc/object-pools.ts";
import { storedHooks } from "../support/hooks/hook-archives.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { releases } from "../support/releases/builds.ts";
import { advertisedRefs, fixtureUser, libraryInputs, named, readManifest, repositoryUrl } from "../support/releases/fixture.ts";
import { OpenedFixture } from "../support/releases/open-fixture.ts";
import { commitFile } from "../support/releases/scenario.ts";
import type { ReadyFacts } from "../support/server/gitaly-process.ts";
import { newestOf } from "../support/storage/damage/scene.ts";

const openStore = (directory: string) => openFilesystemStore({ directory }, { clock: systemClock, random: systemRandom });
const packNames = ({ packs }: Generation) => packs.map(({ pack }) => pack.name);

// The tests of one release share its cluster and run in order: first those that read, then those that write.
describe.each(releases)("the data that $commit wrote", ({ commit }) => {
  const { list, repositories, removed, library, postgres, gossip, extras, additions } = readManifest(commit);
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

  if (extras && additions) {
    const cloneOf = async (path: string, name: string) => {
      await git("clone", "--quiet", cluster.url(path), join(cluster.dir, name));
      return join(cluster.dir, name);
    };
    const hasObject = async (path: string, oid: string) => {
      for await (const { revisions } of client.commit.checkObjectsExist(Readable.from([{ ...named(path), revisions: [Buffer.from(oid)] }])))
        return revisions[0]?.exists;
      throw new Error("CheckObjectsExist sent no response");
    };

    test("has protected branches, which refuse a force-push and a deletion", async () => {
      const work = await cloneOf(additions.protectedPath, "protected");
      const push = (refspec: string) => git("-C", work, "push", "--quiet", "origin", refspec);
      await expect(push("+main~1:refs/heads/main")).rejects.toThrow("protected branch: force-push is not allowed");
      await expect(push(":release/1")).rejects.toThrow("protected branch");
      await commitFile(work, "fast-forward");
      await push("main");
      await expect(push("+main~1:refs/heads/main")).rejects.toThrow("protected branch: force-push is not allowed");
    });

    test("has a revoked token, which every node refuses", async () => {
      const { path, token } = extras.token;
      for (const { http } of cluster.nodes) {
        expect(await advertisedRefs(repositoryUrl(http, path, token))).toContain("refs/heads/main");
        await expect(advertisedRefs(repositoryUrl(http, path, additions.revokedToken))).rejects.toThrow("Authentication failed");
      }
    });

    test("has packs in layers, of which an old and a new fork share those that they reach", async () => {
      const { source, fork, internalCommit } = additions.layers;
      await using store = await openStore(cluster.storeDir);
      const layered = await newestOf(store, source);
      expect(layered.packs.map(layerOf)).toEqual(["internal", "topics", "base"]);
      expect(await hasObject(source, internalCommit)).toBe(true);
      await cluster.command("repo", "fork", source, "forks/later.git");
      for (const path of [fork, "forks/later.git"]) {
        expect(packNames(await newestOf(store, path))).toEqual(packNames(layered).slice(1));
        expect(await hasObject(path, internalCommit)).toBe(false);
      }
    });

    test("has a purged object, which no restore brings back", async () => {
      const { path, blob, generation } = additions.purge;
      await expect(cluster.command("repo", "restore", path, "--generation", String(generation))).rejects.toThrow("no longer retained");
      expect(await hasObject(path, blob)).toBe(false);
    });

    test("has stored hooks and a link to an object pool", async () => {
      const { path, pool } = additions.attachments;
      const [node, { repository }] = [new GitalyCaller(cluster.nodes[0] as ReadyFacts), named(path)];
      expect(String(await storedHooks(node, repository))).toContain("custom_hooks/update");
      expect(await poolCalls(node).poolOf(repository)).toBe(pool);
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

describe.each(releases.filter(({ recordFormat }) => recordFormat >= 7))("the marks and store copies that $commit wrote", ({ commit }) => {
  const { repositories, removed, additions } = readManifest(commit);
  if (!additions) throw new Error(`the fixture of ${commit} lacks what 0.2.0 added`);
  let fixture: OpenedFixture;

  beforeEach(() => {
    fixture = new OpenedFixture(commit);
    fixture.unpack();
    return () => fixture[Symbol.asyncDispose]();
  });

  async function expectWhole(refsByPath: Readonly<Record<string, string>>): Promise<void> {
    await using client = new GitalyClient({ addresses: fixture.nodes.map(({ grpc }) => grpc) });
    for (const [path, refs] of Object.entries(refsByPath)) {
      expect(await advertisedRefs(fixture.url(path)), path).toBe(refs);
      expect(await client.cluster.checkRepository({ ...named(path), content: true }), path).toMatchObject({ problems: [] });
    }
  }

  test("change marks name every repository for the catalog, and its pool for the collector", async () => {
    await using store = await openStore(fixture.storeDir);
    const paths = [...repositories, ...removed].map(({ path }) => path);
    const changed = await changedRepositories(0, { store, clock: systemClock, random: systemRandom }, neverAborted);
    expect(changed?.map(({ encodedPath }) => encodedPath).sort()).toEqual(paths.map(encodeRepositoryPath).sort());
    const pools: string[] = [];
    for await (const { poolId } of listChangeMarks(store, neverAborted)) pools.push(poolId);
    for (const { path } of repositories) expect(pools, path).toContain((await newestOf(store, path)).poolId);
  });

  test("a backup can be restored", async () => {
    const restored = join(fixture.dir, "restored");
    expect(await fixture.offline(["store", "copy", join(fixture.dir, "backup"), restored])).toMatchObject({ complete: true, damaged: 0 });
    await fixture.startOn(pathToFileURL(restored).href);
    await expectWhole(additions.backup);
  });

  test("a backup can be updated, and then opened", async () => {
    const backup = join(fixture.dir, "backup");
    expect(await fixture.offline(["store", "copy", fixture.storeDir, backup])).toMatchObject({ complete: true, damaged: 0 });
    await fixture.startOn(pathToFileURL(backup).href);
    await expectWhole(Object.fromEntries(repositories.map(({ path, refs }) => [path, refs])));
  });

  test("a copy that was served opens whole, and is no target again", async () => {
    const { url } = await fixture.openBucket();
    await expect(fixture.offline(["store", "copy", fixture.storeDir, "env:BUCKET"], { BUCKET: url })).rejects.toThrow(
      "nodes serve the target, or have served it",
    );
    await fixture.startOn(url);
    await expectWhole(additions.backup);
  });

  test.each([
    { holder: "drained", outcome: "needs no revocation", revocations: 0 },
    { holder: "killed", outcome: "is revoked before the next write", revocations: 1 },
  ] as const)("the read lease of a $holder node $outcome", async ({ holder, revocations }) => {
    const { path, history } = additions.leases[holder];
    const { url, store } = await fixture.openBucket();
    const { holders, sameAs } = await newestOf(store, path);
    expect([holders.length, sameAs]).toEqual([1, expect.any(String)]);
    await fixture.startOn(url);
    expect(await fixture.command("repo", "history", path)).toMatchObject(history);

    await using client = new GitalyClient({ addresses: fixture.nodes.map(({ grpc }) => grpc) });
    await client.cluster.setDefaultBranch({ ...named(path), defaultBranch: Buffer.from("upgraded") });
    expect(await leaseStatus(client)).toMatchObject({ revocationsSent: revocations });
    expect(await store.get(`leases/${holders[0]?.id}/revoked`, 1, neverAborted)).toBeDefined();
  });
});
