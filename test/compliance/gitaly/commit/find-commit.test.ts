import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/FindCommit";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("the commit of a revision, as git shows it (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    await work.commit("a", "one", "First\n\nBody with \u00e4");
    const second = await work.commit("b", "two", "Second");
    const repository = await node.publish(work);
    const { commit } = await node.call(method, { repository, revision: Buffer.from("main") });
    const [tree, parent, subject] = (await work.git("log", "-1", "--format=%T%n%P%n%s")).split("\n");
    expect(commit).toMatchObject({ id: second, treeId: tree, parentIds: [parent], subject: Buffer.from(subject as string) });
    expect((await node.call(method, { repository, revision: Buffer.from("main~1") })).commit.id).toBe(parent);
  });

  test("people have the names that the default branch's mailmap gives", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one", "First");
    await work.commit(".mailmap", "Proper Name <proper@example.com> <author@example.com>\n");
    const repository = await node.publish(work);
    const { commit } = await node.call(method, { repository, revision: Buffer.from(first) });
    const [name = "", email = ""] = (await work.git("log", "-1", "--format=%aN%n%aE", first)).split("\n");
    expect(commit.author).toMatchObject({ name: Buffer.from(name), email: Buffer.from(email) });
    expect(name).toBe("Proper Name");
  });

  test("another default branch has another mailmap", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one", "First");
    await work.git("checkout", "-q", "-b", "other");
    await work.commit(".mailmap", "Other Name <author@example.com>\n");
    const repository = await node.publish(work);
    const nameOf = async () => String((await node.call(method, { repository, revision: Buffer.from(first) })).commit.author.name);
    const head = async (ref: string) =>
      await node.call("gitaly.RepositoryService/WriteRef", { repository, ref: Buffer.from("HEAD"), revision: Buffer.from(ref) });
    await head("refs/heads/main");
    expect(await nameOf()).toBe(await work.git("log", "-1", "--format=%an", first));
    await head("refs/heads/other");
    expect(await nameOf()).toBe(await work.git("log", "-1", "--format=%aN", first));
  });

  test("an unknown revision gives an empty response, a bad one and an unknown repository are errors", async () => {
    const repository = await node.create();
    expect((await node.call(method, { repository, revision: Buffer.from("main") })).commit).toBeNull();
    const bad = await node.failure(method, { repository, revision: Buffer.from("-x") });
    expect(bad).toMatchObject({ code: status.INVALID_ARGUMENT, message: "revision can't start with '-'" });
    const missing = { ...repository, relativePath: "none.git" };
    expect(await node.failure(method, { repository: missing, revision: Buffer.from("x") })).toMatchObject({
      code: status.NOT_FOUND,
    });
  });
});
