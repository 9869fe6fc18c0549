import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/FetchBundle";
const invalid = { code: status.INVALID_ARGUMENT };

onEachKindOfNode((node) => {
  /** The messages that bring a bundle of `revisions`, cut in the middle of its header. */
  const bundleOf = async (work: TempRepo, repository: RepositoryMessage, ...revisions: string[]) => {
    await work.git("bundle", "create", "-q", "the.bundle", ...revisions);
    const bundle = await readFile(join(work.dir, "the.bundle"));
    return [{ repository, data: bundle.subarray(0, 20) }, { data: bundle.subarray(20, 60) }, { data: bundle.subarray(60) }];
  };
  const refsOf = async (work: TempRepo, repository: RepositoryMessage) =>
    (await work.git("ls-remote", "--symref", node.urlOf(repository))).replace(/^.*\^\{\}\n?/gm, "");

  test.each(["sha1", "sha256"] as const)("a repository gets the refs of a bundle, and keeps its others (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    const first = await work.commit("a", "1");
    await work.git("branch", "kept");
    const repository = await node.publish(work);
    await work.git("branch", "-D", "kept");
    // Not a descendant of what the repository has.
    await work.git("checkout", "-q", "--orphan", "other");
    await work.commit("b", "2");
    await work.git("branch", "-f", "main");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    await work.git("update-ref", "refs/keep-around/x", first);
    const second = await work.commit("b", "3");
    const [start, ...rest] = await bundleOf(work, repository, "--all");
    expect(await node.call(method, [{ ...start, updateHead: true }, ...rest])).toEqual({});
    const expected = [
      ...["ref: refs/heads/other\tHEAD", `${second}\tHEAD`, `${first}\trefs/heads/kept`],
      ...(await work.git("for-each-ref", "--format=%(objectname)%09%(refname)")).split("\n"),
    ];
    expect((await refsOf(work, repository)).trim().split("\n").sort()).toEqual(expected.sort());
    // The same again changes nothing, and is no error.
    await node.call(method, await bundleOf(work, repository, "--all"));
  });

  test("a bundle of newer commits needs the older ones", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    const repository = await node.publish(work);
    const second = await work.commit("a", "2");
    await node.call(method, await bundleOf(work, repository, "main", "^main~1"));
    expect(await refsOf(work, repository)).toContain(`${second}\trefs/heads/main`);
    const failure = await node.failure(method, await bundleOf(work, await node.create(), "main", "^main~1"));
    expect(failure).toMatchObject({ code: status.FAILED_PRECONDITION, message: expect.stringContaining("lacks a commit") });
  });

  test("nothing changes if one ref is refused", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    const repository = await node.publish(work);
    const before = await refsOf(work, repository);
    await work.git("update-ref", "refs/stash", await work.commit("a", "2"));
    const failure = await node.failure(method, await bundleOf(work, repository, "--all"));
    expect(failure).toMatchObject({ code: status.FAILED_PRECONDITION, message: expect.stringContaining("funny refname") });
    expect(await refsOf(work, repository)).toBe(before);
  });

  test("history with malformed metadata is restored, but neither pushed nor restored with a tree that endangers clients", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    const literal = async (type: string, content: string | Buffer) => {
      await writeFile(join(work.dir, "object"), content);
      return await work.git("hash-object", "-w", "--literally", "-t", type, "object");
    };
    const tree = await work.git("rev-parse", "main^{tree}");
    const withoutEmail = await literal("commit", `tree ${tree}\nauthor Ann 1 +0000\ncommitter Ann <a@b> 1 +0000\n\nold\n`);
    await work.git("update-ref", "refs/heads/main", withoutEmail);
    expect((await work.tryGit("push", node.urlOf(await node.create()), "main")).stderr).toContain("missingEmail");
    const repository = await node.create();
    await node.call(method, await bundleOf(work, repository, "main"));
    expect(await refsOf(work, repository)).toContain(`${withoutEmail}\trefs/heads/main`);
    const imported = { ...repository, relativePath: `imported/${repository.relativePath}` };
    await node.call("gitaly.RepositoryService/CreateRepositoryFromBundle", await bundleOf(work, imported, "main"));
    const { commit } = await node.call("gitaly.CommitService/FindCommit", { repository: imported, revision: Buffer.from("main") });
    expect(commit.id).toBe(withoutEmail);

    const hostile = await literal("tree", Buffer.concat([Buffer.from("40000 .git\0"), Buffer.from(tree, "hex")]));
    await work.git("update-ref", "refs/heads/hostile", await work.git("commit-tree", "-m", "hostile", hostile));
    expect((await node.failure(method, await bundleOf(work, repository, "hostile"))).code).toBe(status.FAILED_PRECONDITION);
  });

  test("errors", async () => {
    const repository = await node.create();
    expect(await node.failure(method, [{}])).toMatchObject({ ...invalid, message: "repository not set" });
    const missing = { storageName: "default", relativePath: "none.git" };
    expect(await node.failure(method, [{ repository: missing }])).toMatchObject({ code: status.NOT_FOUND });
    for (const text of [
      "",
      "no bundle\n\n",
      "# v2 git bundle\n",
      "# v3 git bundle\n@object-format=sha512\n\n",
      "# v2 git bundle\n12 refs/x\n\n",
    ]) {
      expect(await node.failure(method, [{ repository, data: Buffer.from(text) }])).toMatchObject(invalid);
    }
    const sha256 = Buffer.from(`# v3 git bundle\n@object-format=sha256\n${"1".repeat(64)} refs/heads/x\n\nPACK`);
    expect(await node.failure(method, [{ repository, data: sha256 }])).toMatchObject(invalid);
    const damaged = Buffer.from(`# v2 git bundle\n${"1".repeat(40)} refs/heads/x\n\nPACK`);
    expect(await node.failure(method, [{ repository, data: damaged }])).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
