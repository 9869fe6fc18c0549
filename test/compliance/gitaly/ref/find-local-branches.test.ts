import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createRefs } from "../../../support/git/raw-push.ts";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindLocalBranches";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createRefRepo();
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const list = async (more: object = {}) => {
    const branches: Message[] = (await node.messages(method, { repository, ...more })).flatMap(({ localBranches }) => localBranches);
    return branches.map(({ name, targetCommit }) => [name.toString("latin1"), targetCommit.id, targetCommit.subject.toString("latin1")]);
  };
  const names = async (more: object) => (await list(more)).map(([name]) => name?.replace("refs/heads/", ""));

  test.each([
    ["NAME", "refname"],
    ["UPDATED_ASC", "committerdate"],
    ["UPDATED_DESC", "-committerdate"],
  ])("branches by %s, as git sorts them", async (sortBy, key) => {
    const expected = await listRefsWithGit(work, ["refname", "objectname", "subject"], `--sort=${key}`, "refs/heads");
    expect(expected.map(([name]) => name)).toContain("refs/heads/\xc2x");
    expect(await list({ sortBy })).toEqual(expected);
  });

  test("pages, which go on after a branch that was deleted, and exclusions", async () => {
    expect(await names({ paginationParams: { limit: 2 } })).toEqual(["main", "old"]);
    expect(await names({ paginationParams: { limit: 1, pageToken: "refs/heads/main" } })).toEqual(["old"]);
    expect(await names({ paginationParams: { limit: -1, pageToken: "refs/heads/nobody" } })).toEqual(["old", "side", "\xc2x"]);
    expect(await names({ paginationParams: { limit: 0 } })).toEqual([]);
    expect(await names({ excludePatterns: [Buffer.from("refs/heads/[mo]*")] })).toEqual(["side", "\xc2x"]);
    const code = status.INVALID_ARGUMENT;
    const noLimit = { repository, paginationParams: { pageToken: "refs/heads/main" } };
    expect(await node.failure(method, noLimit)).toMatchObject({ code, message: expect.stringContaining("could not find page token") });
    expect(await node.failure(method, { repository, excludePatterns: [Buffer.from("refs/tags/")] })).toMatchObject({ code });
    const byDate = { repository, sortBy: "UPDATED_ASC", paginationParams: { limit: 1, pageToken: "refs/heads/nobody" } };
    expect(await node.failure(method, byDate)).toMatchObject({ code });
  });

  test("an empty repository has no branches", async () => {
    expect(await node.messages(method, { repository: await node.create() })).toEqual([]);
  });

  test("a call during a push sees the branches as they were when it began", async () => {
    await using one = await TempRepo.create();
    const oid = await one.commit("a", "a", `Long\n\n${"x".repeat(9000)}`);
    const target = await node.publish(one);
    const refs = Array.from({ length: 1000 }, (_, i) => `refs/heads/topic-${i}`);
    await createRefs(node.urlOf(target), one.dir, refs, oid, [oid]);
    const other = await one.commit("a", "b");
    const push = () => one.git("push", "-q", node.urlOf(target), "main", ":topic-1", `${other}:topic-999`);
    const branches: Message[] = (await node.messagesAround(method, { repository: target }, push)).flatMap(
      ({ localBranches }) => localBranches,
    );
    expect(branches).toHaveLength(1001);
    expect(new Set(branches.map(({ targetCommit }) => targetCommit.id))).toEqual(new Set([oid]));
    expect((await list({ repository: target })).filter(([, id]) => id === other)).toHaveLength(2);
  });
});
