import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/CreateRepositoryFromBundle";
let made = 0;

onEachKindOfNode((node) => {
  const fresh = () => ({ storageName: "default", relativePath: `bundles/r${process.pid}-${made++}.git` });

  test.each(["sha1", "sha256"] as const)("the repository has what a clone of the bundle has (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    await work.commit("a", "1");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    await work.git("checkout", "-q", "-b", "caf\u00e9");
    await work.commit("a", "2");
    await work.git("update-ref", "refs/keep-around/x", "main");
    await work.git("bundle", "create", "-q", "the.bundle", "--all");
    await work.git("clone", "-q", "--mirror", "the.bundle", "stock");
    const repository = fresh();
    const data = await readFile(join(work.dir, "the.bundle"));
    expect(await node.call(method, [{ repository }, { data }])).toEqual({});
    expect(await work.git("ls-remote", "--symref", node.urlOf(repository))).toBe(await work.git("ls-remote", "--symref", "stock"));
    await work.git("clone", "-q", "--mirror", node.urlOf(repository), "ours");
    await work.git("--git-dir", "ours", "fsck", "--strict");
    expect(await node.failure(method, [{ repository }, { data }])).toMatchObject({ code: status.ALREADY_EXISTS });
  });

  test("a bundle that fails leaves no repository", async () => {
    const repository = fresh();
    expect(await node.failure(method, [{}])).toMatchObject({ code: status.INVALID_ARGUMENT, message: "repository not set" });
    expect(await node.failure(method, [{ repository }, { data: Buffer.from("x") }])).toMatchObject({ code: status.INVALID_ARGUMENT });
    const damaged = Buffer.from(`# v2 git bundle\n${"1".repeat(40)} refs/heads/x\n\nPACK`);
    expect(await node.failure(method, [{ repository, data: damaged }])).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await node.call("gitaly.RepositoryService/RepositoryExists", { repository })).toEqual({ exists: false });
  });
});
