import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let node: ServerNode;
beforeAll(async () => {
  nodes = await ServerFixture.open();
  node = await nodes.start("n1");
  await node.server.whenReady(neverAborted);
});
afterAll(() => nodes[Symbol.asyncDispose]());

/** A branch name of so many bytes. Each of its parts fits into a file name. */
function branchOf(bytes: number): string {
  const parts = `refs/heads/${`${"b".repeat(199)}/`.repeat(30)}`;
  return parts.slice(0, bytes - 2).concat("xx");
}

test.each([1001, 1493, 4096])(
  "a branch whose name has %d bytes is pushed, listed, fetched, cloned and deleted by stock git",
  async (bytes) => {
    const branch = branchOf(bytes);
    expect(branch).toHaveLength(bytes);
    const repository = { storageName: "default", relativePath: `long-${bytes}.git` };
    await using client = new GitalyClient({ addresses: node.server.info.grpc });
    await client.repository.createRepository({ repository });
    const url = `http://${node.server.info.http}/${repository.relativePath}`;
    const work = join(nodes.root, `work-${bytes}`);
    await git("init", "-q", "--object-format=sha1", "-b", "main", work);
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
    await git("-C", work, "push", "-q", url, "main");
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "two");
    await git("-C", work, "push", "-q", url, `main:${branch}`);
    const tip = (await git("-C", work, "rev-parse", "main")).trim();

    // The node must write the snapshot that git reads again.
    await rm(join(node.dataDir, "cache"), { recursive: true });
    for (const version of [0, 2]) {
      const config = ["-c", `protocol.version=${version}`];
      expect(await git(...config, "ls-remote", url, branch)).toBe(`${tip}\t${branch}\n`);
      const clone = join(nodes.root, `clone-${bytes}-${version}`);
      await git(...config, "clone", "-q", url, clone);
      await git("-C", clone, ...config, "fetch", "-q", url, branch);
      expect((await git("-C", clone, "rev-parse", "FETCH_HEAD")).trim()).toBe(tip);
    }
    await git("-C", work, "push", "-q", url, `:${branch}`);
    expect(await git("ls-remote", "--heads", url)).toMatch(/^[0-9a-f]{40}\trefs\/heads\/main\n$/);
  },
);

test("a branch whose name has 4,097 bytes is refused, and the other branch of the push is accepted", async () => {
  const repository = { storageName: "default", relativePath: "longer.git" };
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  await client.repository.createRepository({ repository });
  const work = join(nodes.root, "longer");
  await git("init", "-q", "--object-format=sha1", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  const url = `http://${node.server.info.http}/longer.git`;
  const { code, stderr } = await runGit(["-C", work, "push", url, "main", `main:${branchOf(4097)}`]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/\(.*at most 4096 bytes.*\)/);
  expect(stderr).toContain("main -> main\n");
});
