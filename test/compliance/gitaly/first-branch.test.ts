import { Readable } from "node:stream";
import { expect, inject, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { forUsersOfEachNode, type UserScene } from "../../support/cli/user-scene.ts";
import type { RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { ApiClient } from "../../support/http/api-scene.ts";

type Write = (scene: UserScene, repository: RepositoryMessage, branch: string) => Promise<unknown>;

function commitByCli(scene: UserScene, { relativePath }: RepositoryMessage, branch: string) {
  scene.write(scene.path(), { file: branch });
  return scene.repo(
    "commit",
    relativePath,
    `a=${scene.path("file")}`,
    "--branch",
    branch,
    "--message",
    "m",
    "--author",
    "A <a@example.com>",
  );
}

const writes: Record<string, Write> = {
  "POST /commits": async (scene, repository, branch) => {
    const changes = [{ action: "write", path: "a", content: "a" }];
    expect(await scene.post(repository, "commits", { branch, message: "m", changes })).toMatchObject({ status: 201 });
  },
  "POST /branches": async (scene, repository, name) => {
    const work = await scene.init("work", { a: "a" });
    await scene.user.git(work, "push", "-q", scene.node.urlOf(repository), "main:refs/tags/v1");
    const api = new ApiClient(scene.node.urlOf(repository));
    expect(await api.ask("POST", "/branches", { name, target: "v1" })).toMatchObject({ status: 201 });
  },
  "repo commit": async (...args) => expect(await commitByCli(...args)).toMatchObject({ code: 0, stderr: "" }),
};

async function headOf(scene: UserScene, { relativePath }: RepositoryMessage): Promise<string> {
  return JSON.parse((await scene.repo("info", relativePath, "--json")).stdout).default_branch;
}

forUsersOfEachNode((open, kind) => {
  test.each(Object.entries(writes))("%s makes the first branch the default, and no later one", async (_, write) => {
    await using scene = await open();
    const repository = await scene.node.create();
    await write(scene, repository, "trunk");
    expect(await commitByCli(scene, repository, "main")).toMatchObject({ code: 0, stderr: "" });
    expect(await scene.user.git(scene.path(), "ls-remote", "--symref", scene.node.urlOf(repository), "HEAD")).toContain(
      "ref: refs/heads/trunk",
    );
  });

  test.each(Object.entries(writes))("%s keeps a default branch that was chosen", async (_, write) => {
    await using scene = await open();
    const repository = await scene.node.create({ defaultBranch: Buffer.from("chosen") });
    await write(scene, repository, "trunk");
    expect(await headOf(scene, repository)).toBe("chosen");
  });

  test("UserCommitFiles leaves the default branch to GitLab", async () => {
    await using scene = await open();
    const repository = await scene.node.create();
    await using client = new GitalyClient({ addresses: inject("gitalyNodes")[kind].grpc });
    const user = { glId: "user-1", name: Buffer.from("A"), email: Buffer.from("a@example.com") };
    const header = { repository, user, branchName: Buffer.from("trunk"), commitMessage: Buffer.from("m") };
    await client.operation.userCommitFiles(Readable.from([{ header }]));
    expect(await headOf(scene, repository)).toBe("main");
  });

  test("pages, the API and repo commit say that the default branch is missing", async () => {
    await using scene = await open();
    const repository = await scene.node.create({ defaultBranch: Buffer.from("<gone>") });
    const get = async (path: string) => await (await fetch(`${scene.node.urlOf(repository)}/-/${path}`)).text();
    for (const page of ["", "commits"]) expect(await get(page)).toContain("Nothing was pushed yet");
    await commitByCli(scene, repository, "trunk");
    for (const page of ["", "tree", "commits"]) {
      const html = await get(page);
      expect(html).not.toContain("Nothing was pushed");
      expect(html).toMatch(/<code>&lt;gone&gt;<\/code> does not exist.*\/-\/branches">branches<.*--default-branch BRANCH/s);
    }
    for (const path of ["blob", "raw", "api/commits/HEAD", "api/tree/HEAD", "api/raw/HEAD/a"]) {
      expect(await get(path), path).toMatch(/the default branch does not exist/i);
    }
    expect(await commitByCli(scene, repository, "trunk")).toMatchObject({ code: 0, stderr: "" });
    expect(await commitByCli(scene, repository, "other")).toMatchObject({ code: 0, stderr: expect.stringContaining("has no parent") });
  });
});
