import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/DeleteRefs";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  const remove = (repository: RepositoryMessage, refs: readonly string[], except: readonly string[] = []) =>
    node.call(method, { repository, refs: refs.map(bytes), exceptWithPrefix: except.map(bytes) });
  const namesIn = async (work: TempRepo, repository: RepositoryMessage) =>
    (await work.git("ls-remote", "--refs", node.urlOf(repository)))
      .split("\n")
      .filter(Boolean)
      .map((line) => line.split("\t")[1]);
  const publish = async (work: TempRepo) => {
    await work.commit("a", "one");
    for (const ref of ["heads/dev", "heads/dev2", "keep-around/x", "tags/v1"]) await work.git("update-ref", `refs/${ref}`, "HEAD");
    return await node.publish(work);
  };

  test("the named refs go, also the one that HEAD names, and missing ones are no error", async () => {
    await using work = await TempRepo.create();
    const repository = await publish(work);
    await remove(repository, ["refs/heads/main", "refs/heads/dev", "refs/heads/dev", "refs/heads/never", "refs/tags/v1", "HEAD"]);
    expect(await namesIn(work, repository)).toEqual(["refs/heads/dev2", "refs/keep-around/x"]);
    await remove(repository, ["refs/heads/dev"]);
  });

  test("all refs go that have none of the prefixes", async () => {
    await using work = await TempRepo.create();
    const repository = await publish(work);
    await remove(repository, [], ["refs/heads/dev", "refs/keep-around/"]);
    expect(await namesIn(work, repository)).toEqual(["refs/heads/dev", "refs/heads/dev2", "refs/keep-around/x"]);
  });

  test("a symbolic ref goes, with or without a target, and its target stays", async () => {
    await using work = await TempRepo.create();
    const repository = await publish(work);
    const targets = { "refs/heads/alias": "refs/heads/dev", "refs/heads/nowhere": "refs/heads/never" };
    const lead = (name: string, target: string) =>
      node.call("gitaly_gossip.v1.ClusterService/SetSymbolicRef", {
        repository,
        symbolicRef: { name: bytes(name), target: bytes(target) },
      });
    for (const [name, target] of Object.entries(targets)) await lead(name, target);
    const before = await namesIn(work, repository);
    expect(before).toContain("refs/heads/alias");
    await remove(repository, Object.keys(targets));
    expect(await namesIn(work, repository)).toEqual(before.filter((name) => name !== "refs/heads/alias"));
    // A symbolic ref that was still there would list this one under both names.
    await work.git("push", "-q", node.urlOf(repository), "main:refs/heads/never");
    expect(await namesIn(work, repository)).not.toContain("refs/heads/nowhere");
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    for (const [refs, exceptWithPrefix, message] of [
      [["refs/heads/a"], ["refs/"], "ExceptWithPrefix and Refs are mutually exclusive"],
      [[], [], "empty ExceptWithPrefix and Refs"],
      [[], ["refs/", ""], "empty prefix for exclusion"],
      [["refs/heads/a\\b", ""], [], "empty ref"],
    ] as const) {
      const failure = await node.failure(method, { repository, refs: refs.map(bytes), exceptWithPrefix: exceptWithPrefix.map(bytes) });
      expect(failure).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
    const refs = ["refs/heads/good", "refs/heads/a\\b", "refs/heads/a b"].map(bytes);
    expect(await node.failure(method, { repository, refs })).toMatchObject({
      code: status.INVALID_ARGUMENT,
      message: "invalid references",
      detail: { type: "gitaly.DeleteRefsError", message: { invalidFormat: { refs: refs.slice(1) } } },
    });
    const missing = { ...repository, relativePath: "no/such.git" };
    expect(await node.failure(method, { repository: missing, refs: refs.slice(0, 1) })).toMatchObject({ code: status.NOT_FOUND });
  });
});
