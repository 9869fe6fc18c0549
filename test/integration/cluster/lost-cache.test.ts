import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { git } from "../../support/git/stock-git.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

test("clones, pushes and reads of commits work after the cache and git's private files were removed while the node runs", async () => {
  await using nodes = await ServerFixture.open();
  const { server, dataDir } = await nodes.start("n1");
  await server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: server.info.grpc });
  const work = join(nodes.root, "work");
  await git("init", "-q", "-b", "main", work);
  const commit = (message: string) => git("-C", work, "commit", "-q", "--allow-empty", "-m", message);
  const urlOf = (path: string) => `http://${server.info.http}/${path}`;
  const subjectOf = async (relativePath: string) => {
    const repository = { storageName: "default", relativePath };
    const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") });
    return commit?.subject.toString();
  };
  await commit("one");
  for (const path of ["warm.git", "cold.git"]) {
    await client.repository.createRepository({ repository: { storageName: "default", relativePath: path } });
    await git("-C", work, "push", "-q", urlOf(path), "main");
  }
  expect(await subjectOf("warm.git")).toBe("one");

  for (const lost of [["cache"], ["git"], ["cache", "git"]]) {
    // The node makes a directory again only when it needs it.
    for (const name of lost) await rm(join(dataDir, name), { recursive: true, force: name === "git" });
    await commit(`after the loss of ${lost}`);
    await git("-C", work, "push", "-q", urlOf("warm.git"), "main");
    expect(await subjectOf("warm.git")).toBe(`after the loss of ${lost}`);
    expect(await subjectOf("cold.git")).toBe("one");
    const clone = join(nodes.root, `clone-${lost}`);
    await git("clone", "-q", urlOf("cold.git"), clone);
    expect((await git("-C", clone, "log", "--format=%s")).trim()).toBe("one");
  }
  const [disk] = (await client.server.diskStatistics({})).storageStatuses;
  expect(Number(disk?.available)).toBeGreaterThan(0);
  await server.drain();
  expect(await readdir(join(dataDir, "cache/tmp"))).toEqual([]);
});

test("new objects can be drafted right after git's private files were removed", async () => {
  await using root = await tempDir();
  const dir = join(root.path, "git");
  await using program = await startGit({ tempDir: dir });
  await rm(dir, { recursive: true });
  await using draft = await program.createDraft("sha1");
  expect(await draft.add({ type: "blob", content: Buffer.alloc(0) })).toBe("e69de29bb2d1d6434b8b29ae775ad8c2e48c5391");
});
