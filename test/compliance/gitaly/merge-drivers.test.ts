import { expect, test } from "vitest";
import { type Files, forUsersOfEachNode, type UserScene } from "../../support/cli/user-scene.ts";
import { jane } from "../../support/grpc/operation-user.ts";

const text = (first: string, last: string) => `${first}\n2\n3\n4\n5\n6\n7\n8\n${last}\n`;
const filesWith = (paths: readonly string[], content: string): Files => Object.fromEntries(paths.map((path) => [path, content]));

/** The branches `target` and `topic` change different lines of each path. `main`, the default branch, is their base. */
async function diverge(scene: UserScene, paths: readonly string[], base: Files, onTarget: Files = {}): Promise<string> {
  const work = await scene.init("work", { ...base, ...filesWith(paths, text("1", "9")) });
  await scene.user.git(work, "checkout", "-q", "-b", "topic");
  await scene.commit(work, filesWith(paths, text("1", "theirs")));
  await scene.user.git(work, "checkout", "-q", "-b", "target", "main");
  await scene.commit(work, { ...onTarget, ...filesWith(paths, text("ours", "9")) });
  return work;
}

forUsersOfEachNode((open) => {
  test("every kind of merge has the conflicts of git merge in files that must not be blended", async () => {
    await using scene = await open();
    const binary = ['a "b" [*].lock', "a.dat", "a.gen", "a.macro", "moved.lock", "sub/a.json", "target.only"];
    const rules = "[attr]generated -merge\n*.lock -merge\n*.dat binary\n*.gen merge=binary\n*.macro generated\n*.own merge=ours\n";
    const paths = [...binary.map((path) => path.replace("moved.lock", "moved")), "a.json", "a.own"];
    const base = { ".gitattributes": rules, "sub/.gitattributes": "*.json -merge\n" };
    const work = await diverge(scene, paths, base, { ".gitattributes": `${rules}*.only -merge\n` });
    await scene.user.git(work, "mv", "moved", "moved.lock");
    await scene.commit(work, { "moved.lock": text("1", "9").replace("2", "moved") });
    const repository = await scene.publish(work);
    await scene.user.run(work, ["merge", "topic"]);
    expect((await scene.user.git(work, "diff", "--name-only", "-z", "--diff-filter=U")).split("\0")).toEqual([...binary, ""]);

    const { status, body } = await scene.post(repository, "merges", { branch: "target", source: "topic" });
    expect([status, JSON.stringify(body)]).toEqual([409, expect.stringContaining(JSON.stringify(binary.map((path) => ({ path }))))]);
    const [ours = "", theirs = ""] = (await scene.user.git(work, "rev-parse", "target", "topic")).split("\n");
    const request = { repository, user: jane, message: Buffer.from("Merge") };
    // Like Gitaly, RPCs read only the default branch's attributes.
    const conflictingFiles = binary.filter((path) => path !== "target.only").map((path) => Buffer.from(path));
    const merge = [{ ...request, branch: Buffer.from("target"), commitId: theirs }];
    expect((await scene.node.failure("gitaly.OperationService/UserMergeBranch", merge)).detail?.message).toMatchObject({
      mergeConflict: { conflictingFiles, conflictingCommitIds: [ours, theirs] },
    });
    const pick = { ...request, branchName: Buffer.from("target"), commit: { id: theirs } };
    expect((await scene.node.failure("gitaly.OperationService/UserCherryPick", pick)).detail?.message).toMatchObject({
      cherryPickConflict: { conflictingFiles },
    });
  });

  test("the JSON API takes merge=union from the target branch, and gRPC from the default branch", async () => {
    await using scene = await open();
    const work = await diverge(scene, ["a"], {}, { ".gitattributes": "log merge=union\n", log: "ours\n" });
    await scene.user.git(work, "checkout", "-q", "topic");
    await scene.commit(work, { log: "theirs\n" });
    const repository = await scene.publish(work);
    const [ourCommitOid, theirCommitOid] = (await scene.user.git(work, "rev-parse", "target", "topic")).split("\n");
    const listConflicts = () =>
      scene.node.messages("gitaly.ConflictsService/ListConflictFiles", {
        repository,
        ourCommitOid,
        theirCommitOid,
        allowTreeConflicts: true,
      });
    expect(await listConflicts()).not.toEqual([]);
    expect(await scene.post(repository, "merges", { branch: "target", source: "topic" })).toMatchObject({ status: 201 });
    expect((await scene.repo("cat", repository.relativePath, "target:log")).stdout).toBe("ours\ntheirs\n");
    await scene.user.git(work, "push", "-q", scene.node.urlOf(repository), "target:main");
    expect(await listConflicts()).toEqual([]);
  });
});
