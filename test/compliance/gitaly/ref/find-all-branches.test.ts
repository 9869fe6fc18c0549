import { afterAll, beforeAll, expect, test } from "vitest";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindAllBranches";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createRefRepo("sha256");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const list = async (more: object = {}) => {
    const branches: Message[] = (await node.messages(method, { repository, ...more })).flatMap(({ branches }) => branches);
    return branches.map(({ name, target }) => [name.toString("latin1"), target.id]);
  };
  const withGit = (...args: string[]) => listRefsWithGit(work, ["refname", "objectname"], ...args);

  test("local and remote branches, as git lists them", async () => {
    expect(await list()).toEqual(await withGit("refs/heads", "refs/remotes"));
  });

  test("only those that are merged into the default branch, also out of a list", async () => {
    const merged = await withGit("--merged=refs/heads/main", "refs/heads", "refs/remotes");
    expect(merged).toHaveLength(3);
    expect(await list({ mergedOnly: true })).toEqual(merged);
    const mergedBranches = ["refs/heads/side", "refs/heads/old", "refs/heads/none"].map((name) => Buffer.from(name));
    expect((await list({ mergedOnly: true, mergedBranches })).map(([name]) => name)).toEqual(["refs/heads/old"]);
    expect(await node.messages(method, { repository: await node.create(), mergedOnly: true })).toEqual([]);
  });
});
