import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/WriteRef";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  const write = (repository: RepositoryMessage, ref: string, revision: string, oldRevision = "") =>
    node.call(method, { repository, ref: bytes(ref), revision: bytes(revision), oldRevision: bytes(oldRevision) });
  const refs = async (work: TempRepo, repository: RepositoryMessage) => {
    const lines = (await work.git("ls-remote", node.urlOf(repository))).split("\n");
    return Object.fromEntries(lines.map((line) => line.split("\t").toReversed()));
  };

  test.each(["sha1", "sha256"] as const)(
    "a ref is created, moved back and forth, and deleted, as stock git then sees it (%s)",
    async (objectFormat) => {
      await using work = await TempRepo.create({ objectFormat });
      const first = await work.commit("a", "one");
      const second = await work.commit("a", "two");
      const zero = "0".repeat(first.length);
      const repository = await node.publish(work);
      await write(repository, "refs/heads/\xe4", first, zero);
      await write(repository, "refs/keep-around/x", "main~1");
      expect(await refs(work, repository)).toMatchObject({ "refs/heads/\xe4": first, "refs/keep-around/x": first });
      await write(repository, "refs/heads/\xe4", second, first);
      await write(repository, "refs/heads/\xe4", first);
      expect((await refs(work, repository))["refs/heads/\xe4"]).toBe(first);
      await write(repository, "refs/heads/\xe4", zero, first);
      await write(repository, "refs/heads/never-there", zero);
      expect(await refs(work, repository)).not.toHaveProperty("refs/heads/\xe4");
    },
  );

  test("an annotated tag is listed with the commit to which it leads", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    await work.git("tag", "-a", "-m", "x", "v1");
    const tag = await work.git("rev-parse", "v1");
    const repository = await node.publish(work);
    await write(repository, "refs/tags/copy", tag);
    expect(await refs(work, repository)).toMatchObject({ "refs/tags/copy": tag, "refs/tags/copy^{}": commit });
  });

  test("HEAD gets another branch, which need not exist", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    await work.git("branch", "other");
    const repository = await node.publish(work);
    await write(repository, "HEAD", "refs/heads/other");
    expect(await work.git("ls-remote", "--symref", node.urlOf(repository), "HEAD")).toContain("ref: refs/heads/other\tHEAD");
    await write(repository, "HEAD", "refs/heads/unborn");
    const asked = { repository, headOnly: true };
    expect((await node.call("gitaly.RefService/FindDefaultBranchName", asked)).name).toEqual(bytes("refs/heads/unborn"));
  });

  test("HEAD stays if the first branch of a repository is written, and not pushed", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    const repository = await node.create();
    await work.git("push", "-q", node.urlOf(repository), "main:refs/tags/v1");
    await write(repository, "refs/heads/dev", commit);
    const asked = { repository, headOnly: true };
    expect((await node.call("gitaly.RefService/FindDefaultBranchName", asked)).name).toEqual(bytes("refs/heads/main"));
  });

  test("an old value that is wrong, and a name that another ref needs, are conflicts", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    const repository = await node.publish(work);
    await expect(write(repository, "refs/heads/main", first, first)).rejects.toMatchObject({ code: status.ABORTED });
    await expect(write(repository, "refs/heads/main/below", first)).rejects.toMatchObject({ code: status.ABORTED });
    expect((await refs(work, repository))["refs/heads/main"]).toBe(second);
  });

  test("a revision that is missing is NOT_FOUND with its name, and bad requests are INVALID_ARGUMENT", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const repository = await node.publish(work);
    const missing = { repository, ref: bytes("refs/heads/x"), revision: bytes("refs/heads/missing"), oldRevision: Buffer.alloc(0) };
    expect(await node.failure(method, missing)).toMatchObject({
      code: status.NOT_FOUND,
      detail: { type: "gitaly.ReferenceNotFoundError", message: { referenceName: missing.revision } },
    });
    for (const [ref, revision, message] of [
      ["", first, "invalid ref: empty revision"],
      ["main", first, "ref has to be a full reference"],
      ["refs/heads/a..b", first, "ref is not a valid reference name"],
      ["refs/heads/x", "", "invalid revision: empty revision"],
      ["refs/heads/x", "--output=/x", "invalid revision: revision can't start with '-'"],
    ] as const) {
      const failure = await node.failure(method, { repository, ref: bytes(ref), revision: bytes(revision) });
      expect(failure).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
