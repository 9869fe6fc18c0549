import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindAllTags";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createRefRepo("sha256");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const list = async (more: object = {}): Promise<Message[]> =>
    (await node.messages(method, { repository, ...more })).flatMap(({ tags }) => tags);
  const names = async (more: object) => (await list(more)).map(({ name }) => name.toString());

  test.each([
    ["REFNAME", "refname"],
    ["CREATORDATE", "creatordate"],
    ["VERSION_REFNAME", "version:refname"],
  ])("all tags by %s in both directions, as git sorts them", async (key, field) => {
    for (const [direction, sign] of [["ASCENDING", ""] as const, ["DESCENDING", "-"] as const]) {
      const expected = await listRefsWithGit(work, ["refname:lstrip=2", "objectname"], `--sort=${sign}${field}`, "refs/tags");
      const listed = await list({ sortBy: { key, direction } });
      expect(listed.map(({ name, id }) => [name.toString(), id])).toEqual(expected);
    }
  });

  test("each tag comes with its commit, if it leads to one", async () => {
    for (const { name, targetCommit } of await list()) {
      const { code, stdout } = await work.tryGit("rev-parse", `refs/tags/${name}^{commit}`);
      expect([name.toString(), targetCommit?.id]).toEqual([name.toString(), code === 0 ? stdout.trim() : undefined]);
    }
  });

  test("pages", async () => {
    const all = await names({});
    expect(await names({ paginationParams: { limit: 2 } })).toEqual(all.slice(0, 2));
    const pageToken = `refs/tags/${all[1]}`;
    expect(await names({ paginationParams: { limit: 3, pageToken } })).toEqual(all.slice(2, 5));
    const message = expect.stringContaining("could not find page token");
    const failure = node.failure(method, { repository, paginationParams: { pageToken } });
    expect(await failure).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    const unknownOrder = await node.failure(method, { repository, sortBy: { key: 77 } });
    expect(unknownOrder).toMatchObject({ code: status.INVALID_ARGUMENT, message: "unsupported sorting key: 77" });
  });
});
